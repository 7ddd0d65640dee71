/** The message that the tests at this path print if the wording differs from their expected files. */
export function howToAccept(path: string): string {
  return `If the new words are right, run "npm run accept -- ${path}", and read the diff`;
}
