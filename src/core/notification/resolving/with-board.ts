import type { Rule } from "../rule.ts";
import { isHistory } from "./context-conflicts.ts";

/** Gives the board's address to the rules of one GitRepo. A target without a history is not on the board, and gets no link. */
export function withBoard(rules: readonly Rule[], boardUrl: string): readonly Rule[] {
  if (boardUrl === "") return rules;
  const shown = new Set(rules.filter((it) => isHistory(it) && !it.suspended).map((it) => it.target));
  return rules.map((rule) => (shown.has(rule.target) ? { ...rule, boardUrl } : rule));
}
