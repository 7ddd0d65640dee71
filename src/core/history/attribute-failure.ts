import type { Message } from "../message/message.ts";
import { shortenSha } from "../message/sentences/names.ts";
import { formatChangeNumber } from "./display-texts.ts";
import type { PastRollout } from "./rollout-history.ts";
import { verdictTexts } from "../message/sentences/verdict-labels.ts";

/**
 * Records a failure that began before the newest rollout on the rollout that caused it, as pull request comments do. The newest
 * rollout is then only blocked, unless it `hadFailed` itself.
 */
export function attributePreexistingFailure(
  rollouts: readonly PastRollout[],
  { rollout }: Message,
  { hadFailed }: { readonly hadFailed: boolean },
): readonly PastRollout[] {
  const [newest, ...older] = rollouts;
  if (rollout.failure === null || newest?.failure === undefined) return rollouts;
  // A rollout that has already run, or has failed by itself, is not blocked.
  if (newest.deployedMs !== undefined || hadFailed) return rollouts;
  // Only a pre-existing failure has `standingSinceMs`.
  const { standingSinceMs: sinceMs = Infinity, causeCommit } = rollout.failure;
  const isFailureOfNewest = sinceMs >= newest.startedMs || causeCommit === newest.commit;
  if (isFailureOfNewest) return [{ ...newest, isHeldUp: undefined }, ...older];
  const { failure } = newest;
  const culprit = older.find((it) => it.commit === causeCommit && it.outcome !== "rolledBack");
  const markFailed = (it: PastRollout): PastRollout => {
    const hasOpenFailure = it.failure !== undefined && it.failure.untilMs === undefined;
    if (it !== culprit || hasOpenFailure) return it;
    const outcome = it.deployedMs === undefined ? "failed" : "degraded";
    return { ...it, outcome, failure: { ...failure, sinceMs: Math.max(sinceMs, it.deployedMs ?? 0) } };
  };
  const cause =
    culprit === undefined ? failure.cause : `${verdictTexts.heldUp.label} by ${formatCulprit(culprit)}: ${failure.cause}`;
  return [{ ...newest, isHeldUp: true, failure: { ...failure, cause } }, ...older.map(markFailed)];
}

/** `#12` for a pull request, and otherwise the short SHA. */
function formatCulprit({ lastChange, commit }: PastRollout): string {
  return (lastChange && formatChangeNumber(lastChange)) || shortenSha(commit);
}
