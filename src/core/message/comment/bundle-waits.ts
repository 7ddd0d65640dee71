import { verdictsApart } from "../../app/health.ts";
import { splitHint } from "../../fleet/errors/read-error.ts";
import { limits } from "../../limits.ts";
import type { Reason, Rollout } from "../../verdict/rollout.ts";
import { isPodCause } from "../../verdict/reasons/pod-cause-text.ts";
import type { CommentRow } from "./comment-row.ts";
import { waitingOpening } from "./comment-words.ts";
import { reportedRollout } from "../compose.ts";
import type { MessageRollout } from "../message.ts";
import { progress } from "../sentences/progress.ts";
import { writeSentence } from "../sentences/sentence.ts";

export interface BundleWait extends Pick<CommentRow, "headline" | "workloadUrl"> {
  readonly bundle: string;
}

/** A rollout's text has room for one cause. An author must not read a neighbour's wrong tag in the place of their own. */
export function bundleWaits(rollout: Rollout): readonly BundleWait[] | undefined {
  if (!hasPodCause(rollout.waitingFor)) return undefined;
  return verdictsApart(rollout)
    .filter((it) => it.verdict.phase === "deploying")
    .sort((one, other) => Number(hasPodCause(other.verdict.waitingFor)) - Number(hasPodCause(one.verdict.waitingFor)))
    .map(({ bundle, verdict }) => ({
      bundle: bundle.facts.name,
      headline: waitingHeadline(reportedRollout(verdict)),
      workloadUrl: verdict.workloadUrl,
    }));
}

/** What a change waits for whose lines are gone. The cause of its app's rollout is the later change's. */
export const overwrittenText = "A later change has replaced this one, and is on its way";

export function waitingHeadline(rollout: MessageRollout): string {
  return waitingOpening + writeSentence(progress(rollout), limits.summaryMax);
}

function hasPodCause(reasons: readonly Reason[]): boolean {
  return reasons.some((it) => it.code === "NotReady" && isPodCause(splitHint(it.message)[0]));
}
