import { isWebhook } from "../../destination/kinds.ts";
import type { Rule } from "../rule.ts";
import { isHistoryRule } from "./context-conflicts.ts";

/**
 * Gives the board's address to the rules of one GitRepo. A target without a history is not on the board, and gets no link. A
 * webhook links to an app with all its stages, so any history of the GitRepo is enough for it.
 */
export function addBoardUrl(rules: readonly Rule[], boardUrl: string): readonly Rule[] {
  if (boardUrl === "") return rules;
  const shown = new Set(rules.filter((it) => isHistoryRule(it) && !it.suspended).map((it) => it.target));
  const isShown = ({ config, target }: Rule) => (isWebhook(config) ? shown.size > 0 : shown.has(target));
  return rules.map((rule) => (isShown(rule) ? { ...rule, boardUrl } : rule));
}
