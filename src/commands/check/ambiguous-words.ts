import { isScalar, type Node, Scalar, visit } from "yaml";
import type { PlacedDocument, Position } from "./position.ts";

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
      if (!isScalar(scalar) || scalar.type !== Scalar.PLAIN || typeof scalar.value !== "string") return;
      if (!words.test(scalar.value) || (key === "key" && scalar.value === "on")) return;
      const { line, col } = lines.linePos(scalar.range?.[0] ?? 0);
      found.push({ word: scalar.value, line, column: col });
    },
  });
  return found;
}
