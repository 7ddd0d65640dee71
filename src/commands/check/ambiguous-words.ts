import { type Node, Scalar, visit } from "yaml";
import { type SourceDocument, type FilePosition, toFilePosition } from "./position.ts";

/** Words that are booleans in YAML 1.1, and so for kubectl, but strings in YAML 1.2 and for Signalman. */
const yaml11Booleans = /^(y|n|yes|no|on|off)$/i;

export interface AmbiguousWord extends FilePosition {
  readonly word: string;
}

/** Finds unquoted words that kubectl reads as booleans. The key `on` works either way (legacy-events.ts). */
export function findAmbiguousWords(node: Node, { lines }: SourceDocument): readonly AmbiguousWord[] {
  const found: AmbiguousWord[] = [];
  visit(node, {
    Scalar(key, scalar) {
      if (scalar.type !== Scalar.PLAIN || typeof scalar.value !== "string") return;
      if (!yaml11Booleans.test(scalar.value) || (key === "key" && scalar.value === "on")) return;
      found.push({ word: scalar.value, ...toFilePosition(scalar.range?.[0] ?? 0, lines) });
    },
  });
  return found;
}
