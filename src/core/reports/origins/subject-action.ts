import type { CommitGraph } from "../../state/commit-graph.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { TargetPartition } from "../../verdict/scope.ts";

export interface EvaluatedRule {
  readonly rule: Rule;
  /** All rules of the GitRepo. */
  readonly rules: readonly Rule[];
  readonly rollout: Rollout;
  readonly partition: TargetPartition;
}

export interface RuleWithStreams extends EvaluatedRule {
  /** The rule's streams about the GitRepo, by subject. */
  readonly streams: ReadonlyMap<string, StreamState>;
}

/**
 * What a rollout means for the stream of `subject`.
 *
 * - report: `rollout` is the rollout as the stream's pull requests see it, and `graph` is their git history.
 * - hold: nothing can be said now. What was said stays.
 * - vacant: the application is no longer deployed · unreported: the pull request is closed.
 */
export type SubjectAction = { readonly subject: string } & (
  | { readonly kind: "report"; readonly rollout: Rollout; readonly graph: CommitGraph }
  | { readonly kind: "hold" }
  | { readonly kind: "vacant" | "unreported"; readonly graph: CommitGraph }
);

/** The rollout for pull requests that want its outcome, even if Fleet had nothing to do for it. */
export function treatAsChange(evaluated: Rollout): Rollout {
  const { isChangeInherited: _isInherited, previous: _former, ...rollout } = evaluated;
  return { ...rollout, changed: rollout.changed || rollout.failure?.standingSinceMs === undefined };
}
