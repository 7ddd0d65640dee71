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
 * What to do with one of a rule's additional streams for a rollout. `subject` says what the stream is about: the preview of a
 * pull request, or an application, which here is a source repository whose deployed commit is in a label of the bundles.
 * - report: reconcile the stream. The action has the rollout and the git history for the stream's pull requests.
 * - hold: report nothing now. What was reported stays.
 * - vacant: end the stream, because no bundle has the application's label any more.
 * - unreported: end the stream, because the preview's pull request is closed.
 * The last two are passed to `orphanStream` as the reason. It uses `graph` to find the commits and pull requests whose pending
 * reports it must close.
 */
export type SubjectAction = { readonly subject: string } & (
  | { readonly kind: "report"; readonly rollout: Rollout; readonly graph: CommitGraph }
  | { readonly kind: "hold" }
  | { readonly kind: "vacant" | "unreported"; readonly graph: CommitGraph }
);

/**
 * Marks the rollout as changed, so that pull requests get its outcome even if Fleet had nothing to apply. A rollout with a
 * pre-existing failure keeps its value of `changed`. The result omits two facts about the GitRepo's earlier commits: that the
 * change came from one of them (`isChangeInherited`), and which of them the clusters still run after a failure (`previous`).
 */
export function treatAsChange(evaluated: Rollout): Rollout {
  const { isChangeInherited: _isInherited, previous: _previous, ...rollout } = evaluated;
  const hasPreexistingFailure = rollout.failure?.standingSinceMs !== undefined;
  return { ...rollout, changed: rollout.changed || !hasPreexistingFailure };
}
