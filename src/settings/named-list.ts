import { nearest } from "../core/text/suggest.ts";

export function formatList(items: readonly { name: string; description: string }[]): string {
  const width = Math.max(...items.map((it) => it.name.length));
  return items.map((it) => `${it.name.padEnd(width)}  ${it.description}\n`).join("");
}

export function describeUnknownName(kind: string, asked: string, names: readonly string[]): string {
  const meant = nearest(asked, names);
  return `unknown ${kind} ${JSON.stringify(asked)}.${meant === null ? "" : ` Did you mean ${meant}?`}`;
}
