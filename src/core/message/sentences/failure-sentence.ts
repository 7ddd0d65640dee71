import { errorLine } from "../errors/error-text.ts";
import type { MessageRollout } from "../message.ts";
import { listNames } from "./names.ts";
import { countReady, progress } from "./progress.ts";
import { type Sentence, causeIn, sentenceAbout } from "./sentence.ts";
import { isOnlyInLog, mayPass } from "../../fleet/errors/job-error.ts";
import { type SaidApps, appNaming, bundleCause, causeAbout } from "./cause-text.ts";
import type { Failure } from "../../verdict/rollout.ts";
import { type Terms, gitTerms } from "../../fleet/helm-op.ts";
import type { Cause } from "../../released/cause.ts";
import { clustersText } from "./app-words.ts";
import { verdictWords } from "./verdict-words.ts";
import { capitalised, lowered } from "../../text/letter-case.ts";

/** How a sentence names things. By default it speaks of a GitRepo's commits, and names Bundles. */
export interface Naming {
  readonly terms?: Terms;
  readonly apps?: SaidApps;
}

const late = "Not deployed in time";
export const stalledText = "Fleet's controller may be down";

/** Explains why a rollout failed: the clusters or the step, and the cause from Fleet's message. */
export function failureSentence(rollout: MessageRollout, { terms = gitTerms, apps }: Naming = {}): Sentence {
  const { failure, clusters } = rollout;
  if (failure === null) return { opening: `Failed; ${countReady(rollout)}` };
  const found = failureCause(failure);
  const cause = found && apps ? causeAbout(found, apps) : found;
  const unapplied = `could not apply this ${terms.commit}`;
  const ofFleet = (opening: string) => ({ opening, cause, isOpeningCause: true }) as const;
  switch (failure.kind) {
    case "cluster": {
      const named = failure.clusters.map((it) => it.cluster);
      const names = [...new Set(named.length > 0 ? named : clusters.failedNames)];
      const opening =
        failure.isDrift === true ? capitalised(driftText(rollout)) : `${clusters.failed}/${clusters.total} clusters failed`;
      const plainOpening = clusters.failed >= clusters.total ? "" : clustersText(clusters.failed, clusters.total);
      return { opening, plainOpening, names, count: clusters.failed, cause };
    }
    case "deadline":
      if (failure.isStall === true) return ofFleet(stalledText);
      if (!rollout.applied) return ofFleet(`Fleet did not apply this ${terms.commit} in time`);
      return { ...ofFleet(`${late}, ${countReady(rollout)}`), plainOpening: clusters.total === 1 ? late : undefined };
    case "job":
      if (failure.uninstalled === undefined) return ofFleet(`Fleet ${unapplied}`);
      return ofFleet(`Fleet uninstalled ${listNames(failure.uninstalled.map(appNaming(apps)), 0)}, then ${unapplied}`);
    case "accepted":
    case "bundle":
    case "repository":
      return ofFleet(`Fleet ${unapplied}`);
  }
}

/** The cause on the first cluster that gives one, or else that of the whole failure. */
export function failureCause({ kind, clusters, message }: Failure): Cause | undefined {
  return (kind === "cluster" ? clusters : []).map(bundleCause).find((it) => it !== undefined) ?? causeIn(errorLine(message));
}

/** `changed outside git on 1/40 clusters`. */
export function driftText({ clusters }: MessageRollout): string {
  return `${lowered(verdictWords.edited.label)} on ${clusters.failed}/${clusters.total} clusters`;
}

/** Describes the problem of a commit that was deployed before: the failure, or the clusters that are no longer ready. */
export function degradedSentence(rollout: MessageRollout, naming: Naming = {}): Sentence {
  if (rollout.failure === null) return sentenceAbout(progress(rollout, naming.terms), naming.apps);
  const sentence = failureSentence(rollout, naming);
  return rollout.failure.kind === "bundle" ? { ...sentence, opening: "Fleet cannot update a bundle" } : sentence;
}

/** What to do about a failed Job whose cause may pass or is hidden; "" for any other error. `message` is Fleet's. */
export function retryAdvice(message: string): string {
  if (isOnlyInLog(message))
    return "See the log of the GitRepo's Job for the cause. It may be an unquoted template in a fleet.yaml.";
  return mayPass(message) ? "Fleet does not retry automatically. To retry, use Force Update or push a commit." : "";
}
