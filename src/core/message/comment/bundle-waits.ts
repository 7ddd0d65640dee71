import { listBundleVerdicts } from "../../app/health.ts";
import { splitKubectlHint } from "../../fleet/errors/read-error.ts";
import type { Reason, Rollout } from "../../verdict/rollout.ts";
import { isPodCause } from "../../released/pod-cause.ts";
import { type CommentRow, toWaitingDetail } from "./comment-row.ts";
import { toMessageRollout } from "../compose.ts";
import { buildProgressSentence } from "../sentences/progress.ts";

export interface BundleWait extends Pick<CommentRow, "detail" | "workloadUrl"> {
  readonly bundle: string;
}

/**
 * What each deploying bundle is waiting for; undefined unless Pods show a cause. The text for the whole rollout has only one
 * cause, so an author could see another app's wrong image tag there and miss the failure of their own app.
 */
export function listBundleWaits(rollout: Rollout): readonly BundleWait[] | undefined {
  if (!hasPodCause(rollout.waitingFor)) return undefined;
  return listBundleVerdicts(rollout)
    .filter((it) => it.verdict.phase === "deploying")
    .sort((one, other) => Number(hasPodCause(other.verdict.waitingFor)) - Number(hasPodCause(one.verdict.waitingFor)))
    .map(({ bundle, verdict }) => ({
      bundle: bundle.facts.name,
      detail: toWaitingDetail(buildProgressSentence(toMessageRollout(verdict))),
      workloadUrl: verdict.workloadUrl,
    }));
}

/**
 * The waiting text for a change whose lines were overwritten. The rollout's cause is omitted, because it belongs to the later
 * change.
 */
export const overwrittenText = "A later change overwrote this one and is deploying";

function hasPodCause(reasons: readonly Reason[]): boolean {
  return reasons.some((it) => it.code === "NotReady" && isPodCause(splitKubectlHint(it.message)[0]));
}
