import { summarizeError } from "../errors/error-text.ts";
import type { MessageRollout } from "../message.ts";
import { formatNameList } from "./names.ts";
import { formatReadyCount, buildProgressSentence } from "./progress.ts";
import { type Sentence, parseOptionalCause, applyAppNamesToSentence } from "./sentence.ts";
import { isErrorOnlyInJobLog, isRetryableJobError } from "../../fleet/errors/job-error.ts";
import { type MentionedApps, createAppNameLookup, parseBundleCause, applyAppNamesToCause } from "./cause-text.ts";
import type { Failure } from "../../verdict/failures/failure.ts";
import { type SourceTerms, gitTerms } from "../../fleet/helm-op.ts";
import type { Cause } from "../../released/cause.ts";
import { formatClusterCount } from "./app-text.ts";
import { verdictTexts } from "./verdict-labels.ts";
import { capitalize, uncapitalize } from "../../text/letter-case.ts";

/** The terms and names that a sentence uses. By default it refers to a GitRepo's commits, and uses Bundle names. */
export interface SentenceNaming {
  readonly terms?: SourceTerms;
  readonly apps?: MentionedApps;
}

const notInTimeText = "Not deployed in time";
export const stalledText = "Fleet's controller may be down";

/** Explains why a rollout failed: the clusters or the step, and the cause from Fleet's message. */
export function buildFailureSentence(rollout: MessageRollout, { terms = gitTerms, apps }: SentenceNaming = {}): Sentence {
  const { failure, clusters } = rollout;
  if (failure === null) return { prefix: `Failed; ${formatReadyCount(rollout)}` };
  const found = getFailureCause(failure);
  const cause = found && apps ? applyAppNamesToCause(found, apps) : found;
  const unapplied = `could not apply this ${terms.commit}`;
  const fleetSentence = (prefix: string) => ({ prefix, cause, isPrefixCause: true }) as const;
  switch (failure.kind) {
    case "cluster": {
      const named = failure.clusters.map((it) => it.cluster);
      const names = [...new Set(named.length > 0 ? named : clusters.failedNames)];
      const prefix =
        failure.isDrift === true ? capitalize(formatDrift(rollout)) : `${clusters.failed}/${clusters.total} clusters failed`;
      const plainPrefix = clusters.failed >= clusters.total ? "" : formatClusterCount(clusters.failed, clusters.total);
      return { prefix, plainPrefix, names, count: clusters.failed, cause };
    }
    case "deadline":
      if (failure.isStall === true) return fleetSentence(stalledText);
      if (!rollout.applied) return fleetSentence(`Fleet did not apply this ${terms.commit} in time`);
      return {
        ...fleetSentence(`${notInTimeText}, ${formatReadyCount(rollout)}`),
        plainPrefix: clusters.total === 1 ? notInTimeText : undefined,
      };
    case "job":
      if (failure.uninstalled === undefined) return fleetSentence(`Fleet ${unapplied}`);
      return fleetSentence(
        `Fleet uninstalled ${formatNameList(failure.uninstalled.map(createAppNameLookup(apps)), 0)}, then ${unapplied}`,
      );
    case "accepted":
    case "bundle":
    case "repository":
      return fleetSentence(`Fleet ${unapplied}`);
  }
}

/** The cause on the first cluster that gives one, or else that of the whole failure. */
export function getFailureCause({ kind, clusters, message }: Failure): Cause | undefined {
  return (
    (kind === "cluster" ? clusters : []).map(parseBundleCause).find((it) => it !== undefined) ??
    parseOptionalCause(summarizeError(message))
  );
}

/** `changed outside git on 1/40 clusters`. */
export function formatDrift({ clusters }: MessageRollout): string {
  return `${uncapitalize(verdictTexts.edited.label)} on ${clusters.failed}/${clusters.total} clusters`;
}

/** Describes the problem of a commit that was deployed before: the failure, or the clusters that are no longer ready. */
export function buildDegradedSentence(rollout: MessageRollout, naming: SentenceNaming = {}): Sentence {
  if (rollout.failure === null) return applyAppNamesToSentence(buildProgressSentence(rollout, naming.terms), naming.apps);
  const sentence = buildFailureSentence(rollout, naming);
  return rollout.failure.kind === "bundle" ? { ...sentence, prefix: "Fleet cannot update a bundle" } : sentence;
}

/** What to do about a failed Job whose cause may be transient or is hidden; "" for any other error. `message` is Fleet's. */
export function getRetryAdvice(message: string): string {
  if (isErrorOnlyInJobLog(message))
    return "See the log of the GitRepo's Job for the cause. It may be an unquoted template in a fleet.yaml.";
  return isRetryableJobError(message) ? "Fleet does not retry automatically. To retry, use Force Update or push a commit." : "";
}
