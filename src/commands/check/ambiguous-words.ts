import { type Node, Scalar, visit } from "yaml";
import { type PlacedDocument, type Position, positionAt } from "./position.ts";

/** Words that are booleans in YAML 1.1, and so for kubectl, but strings in YAML 1.2 and for Signalman. */
const words = /^(y|n|yes|no|on|off)$/i;

export interface AmbiguousWord extends Position {
  readonly word: string;
}

/** Finds unquoted words that kubectl reads as booleans. The key `on` works either way (former-events.ts). */
export function ambiguousWords(node: Node, { lines }: PlacedDocument): readonly AmbiguousWord[] {
  const found: AmbiguousWord[] = [];
  visit(node, {
    Scalar(key, scalar) {
      if (scalar.type !== Scalar.PLAIN || typeof scalar.value !== "string") return;
      if (!words.test(scalar.value) || (key === "key" && scalar.value === "on")) return;
      found.push({ word: scalar.value, ...positionAt(scalar.range?.[0] ?? 0, lines) });
    },
  });
  return found;
}
