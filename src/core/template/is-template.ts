/** True if a text contains template syntax. Other texts are used as written and are not rendered. */
export function isTemplate(text: string): boolean {
  return text.includes("{{");
}
