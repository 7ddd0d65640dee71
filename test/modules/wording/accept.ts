/** What the tests at this path say if they find other words than their files have. */
export function howToAccept(path: string): string {
  return `If the new words are right, run "npm run accept -- ${path}", and read the diff`;
}
