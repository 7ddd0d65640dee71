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
 * What to do with the stream of `subject` for a rollout.
 * - report: reconcile it. The action has the rollout and the git history for the stream's pull requests.
 * - hold: nothing can be reported now. What was reported stays.
 * - vacant: the application is no longer deployed.
 * - unreported: the pull request is closed.
 */
export type SubjectAction = { readonly subject: string } & (
  | { readonly kind: "report"; readonly rollout: Rollout; readonly graph: CommitGraph }
  | { readonly kind: "hold" }
  | { readonly kind: "vacant" | "unreported"; readonly graph: CommitGraph }
);

/**
 * Marks the rollout as changed, so that pull requests get its outcome even if Fleet had nothing to apply. A rollout with a
 * pre-existing failure keeps its value of `changed`.
 */
export function treatAsChange(evaluated: Rollout): Rollout {
  const { isChangeInherited: _isInherited, previous: _previous, ...rollout } = evaluated;
  return { ...rollout, changed: rollout.changed || rollout.failure?.standingSinceMs === undefined };
}
