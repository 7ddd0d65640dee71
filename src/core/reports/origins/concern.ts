import type { Knowledge } from "../../state/knowledge.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { Division } from "../../verdict/scope.ts";

export interface JudgedRule {
  readonly rule: Rule;
  /** All rules of the GitRepo. */
  readonly rules: readonly Rule[];
  readonly rollout: Rollout;
  readonly division: Division;
}

export interface FollowingRule extends JudgedRule {
  /** The rule's streams about the GitRepo, by subject. */
  readonly streams: ReadonlyMap<string, StreamState>;
}

/**
 * What a rollout means for the stream of `subject`.
 *
 * - report: `rollout` is the rollout as the stream's pull requests see it, and `knowledge` is their git history.
 * - hold: nothing can be said now. What was said stays.
 * - vacant: the application is no longer deployed · unreported: the pull request is closed.
 */
export type Concern = { readonly subject: string } & (
  | { readonly kind: "report"; readonly rollout: Rollout; readonly knowledge: Knowledge }
  | { readonly kind: "hold" }
  | { readonly kind: "vacant" | "unreported"; readonly knowledge: Knowledge }
);

/** The rollout for pull requests that want its outcome, even if Fleet had nothing to do for it. */
export function asChange(judged: Rollout): Rollout {
  const { isChangeInherited: _isInherited, former: _former, ...rollout } = judged;
  return { ...rollout, changed: rollout.changed || rollout.failure?.standingSinceMs === undefined };
}
