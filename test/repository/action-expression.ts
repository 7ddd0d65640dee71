/** Evaluates an input's default as a runner does, for expressions of property paths, `&&` and `||`. */
export function evaluateDefault(text: string, github: object): string {
  const read = (path: string) =>
    path.split(".").reduce<unknown>((value, key) => (value as Record<string, unknown> | undefined)?.[key], { github });
  return text.replace(/\$\{\{ (.+) \}\}/, (_, expression: string) => {
    const alternatives = expression.split(" || ").map((it) => it.split(" && ").map(read));
    return (alternatives.find((it) => it.every(Boolean))?.at(-1) as string | undefined) ?? "";
  });
}
