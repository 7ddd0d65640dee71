import { findClosestMatch } from "../core/text/suggest.ts";

export function formatNamedList(items: readonly { name: string; description: string }[]): string {
  const width = Math.max(...items.map((it) => it.name.length));
  return items.map((it) => `${it.name.padEnd(width)}  ${it.description}\n`).join("");
}

export function describeUnknownName(kind: string, name: string, names: readonly string[]): string {
  const suggestion = findClosestMatch(name, names);
  return `unknown ${kind} ${JSON.stringify(name)}.${suggestion === null ? "" : ` Did you mean ${suggestion}?`}`;
}
