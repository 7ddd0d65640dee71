import { bundleErrorLine, errorLine } from "../errors/error-text.ts";
import type { MessageRollout } from "../message.ts";
import { listNames } from "./names.ts";
import { countReady, progress } from "./progress.ts";
import type { Sentence } from "./sentence.ts";
import { mayPass } from "../../fleet/errors/job-error.ts";

/** Explains why a rollout failed: the clusters or the step, and the cause from Fleet's message. */
export function failureSentence(rollout: MessageRollout): Sentence {
  const { failure, clusters } = rollout;
  if (failure === null) return { opening: `Failed; ${countReady(rollout)}` };
  const reason = errorLine(failure.message);
  switch (failure.kind) {
    case "cluster": {
      const named = failure.clusters.map((it) => it.cluster);
      const names = [...new Set(named.length > 0 ? named : clusters.failedNames)];
      const own = failure.clusters.map(bundleErrorLine).find((it) => it !== "");
      return {
        opening:
          failure.isDrift === true ? `Deployed, ${driftText(rollout)}` : `${clusters.failed}/${clusters.total} clusters failed`,
        names,
        count: clusters.failed,
        reason: own ?? reason,
      };
    }
    case "deadline":
      return rollout.applied
        ? { opening: `Not deployed in time, ${countReady(rollout)}`, reason }
        : { opening: "Fleet did not apply this commit in time", reason };
    case "job":
      if (failure.uninstalled === undefined) return { opening: "Fleet could not apply this commit", reason };
      return { opening: `Fleet uninstalled ${listNames(failure.uninstalled, 0)}, then could not apply this commit`, reason };
    case "accepted":
    case "bundle":
    case "repository":
      return { opening: "Fleet could not apply this commit", reason };
  }
}

/** `then changed on 1/40 clusters`. */
export function driftText({ clusters }: MessageRollout): string {
  return `then changed on ${clusters.failed}/${clusters.total} clusters`;
}

/** Describes the problem of a commit that was deployed before: the failure, or the clusters that are no longer ready. */
export function degradedSentence(rollout: MessageRollout): Sentence {
  if (rollout.failure?.kind === "bundle")
    return { opening: "Fleet cannot update a bundle", reason: errorLine(rollout.failure.message) };
  return rollout.failure === null ? progress(rollout) : failureSentence(rollout);
}

/** What to do about a failed Job whose cause may pass; "" for any other error. `message` is Fleet's. */
export function retryAdvice(message: string): string {
  return mayPass(message) ? "Fleet does not try again by itself. Force Update or any commit does." : "";
}
