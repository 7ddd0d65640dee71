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
  if (rollout.failure === null || newest?.failure === undefined || newest.deployedMs !== undefined || hadFailed) return rollouts;
  const { standingSinceMs: sinceMs = Infinity, causeCommit } = rollout.failure;
  if (sinceMs >= newest.startedMs || causeCommit === newest.commit) return [{ ...newest, isHeldUp: undefined }, ...older];
  const { failure } = newest;
  const culprit = older.find((it) => it.commit === causeCommit && it.outcome !== "rolledBack");
  const markFailed = (it: PastRollout): PastRollout =>
    it !== culprit || (it.failure !== undefined && it.failure.untilMs === undefined)
      ? it
      : {
          ...it,
          outcome: it.deployedMs === undefined ? "failed" : "degraded",
          failure: { ...failure, sinceMs: Math.max(sinceMs, it.deployedMs ?? 0) },
        };
  const name = culprit && ((culprit.lastChange && formatChangeNumber(culprit.lastChange)) || shortenSha(culprit.commit));
  const cause = name === undefined ? failure.cause : `${verdictTexts.heldUp.label} by ${name}: ${failure.cause}`;
  return [{ ...newest, isHeldUp: true, failure: { ...failure, cause } }, ...older.map(markFailed)];
}
