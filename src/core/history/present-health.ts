import { limits } from "../limits.ts";
import type { BundleNames, BundleReport, FailureVerdict } from "../message/history/bundles-report.ts";
import { degradedSentence, failureSentence } from "../message/sentences/failure-sentence.ts";
import type { Message, MessageRollout } from "../message/message.ts";
import { sentenceAbout } from "../message/sentences/sentence.ts";
import type { NamedApps } from "../verdict/bundles/named-apps.ts";
import { readStamp } from "../verdict/bundles/stamp.ts";
import { type BundleHistory, type PastRollout, type RolloutHistory, type StoredCause, noCause } from "./rollout-history.ts";
import { progress } from "../message/sentences/progress.ts";
import { causeFirstWithFields } from "../message/sentences/cause-first.ts";
import { verdictWords } from "../message/sentences/verdict-words.ts";

// An app's health can change without a rollout: its failure gets another cause, or it fails while Fleet cannot apply a commit.

type Kept = Pick<RolloutHistory, "current" | "running" | "rollouts">;

/** The app that a history is about. The texts of the history's causes leave out this app's name. */
export function subjectOf({ name: bundle, shortName, app }: BundleNames, { commit }: Message): NamedApps {
  return { commit, listed: [{ name: app?.name ?? shortName, bundle }] };
}

export function causeOfWait(rollout: MessageRollout, apps: NamedApps | undefined): StoredCause {
  return causeFirstWithFields(sentenceAbout(progress(rollout), apps), limits.summaryMax);
}

/** `hasRun`: the failing content was deployed before. */
export function causeOfFailure(
  verdict: MessageRollout,
  { apps, hasRun }: { apps: NamedApps | undefined; hasRun: boolean },
): StoredCause {
  const sentence = (hasRun ? degradedSentence : failureSentence)(verdict, { apps });
  const { isDrift, isOnlyModified } = verdict.failure ?? {};
  const start = isDrift === true || (hasRun && isOnlyModified === true) ? `${verdictWords.edited.label}: ` : "";
  // The cause stands beside a count of ready clusters, so its own count must say what it counts.
  const isCounted = verdict.failure?.kind === "cluster" && Boolean(sentence.plainOpening);
  const counted = isCounted
    ? { ...sentence, plainOpening: `${sentence.plainOpening} ${start ? "changed" : "failed"}` }
    : sentence;
  const { cause, causeFields } = causeFirstWithFields(counted, limits.summaryMax - start.length);
  return { cause: start + cause, causeFields };
}

/** Updates only the health in a bundle's history, while Fleet has not written the Bundle for its new commit. */
export function withHealthMeanwhile(own: BundleHistory, report: BundleReport, message: Message): BundleHistory {
  const { failed, runsWellMeanwhile, revision, clusters } = report;
  // A Job can write some Bundles before it fails. The health of such a newer revision says nothing about the stored revision.
  if (own.deletedMs !== undefined || own.stamp === undefined || readStamp(own.stamp).revision !== revision) return own;
  if (failed !== undefined) return { ...own, ...failing(own, failed, message), clusters, unreadyCause: undefined };
  const hasFailed = own.current.state === "failed" || own.current.state === "degraded";
  if (!runsWellMeanwhile) return own;
  return { ...own, ...(hasFailed && { ...recovered(own, message.createdMs), clusters: undefined }), unreadyCause: undefined };
}

function failing(own: BundleHistory, { verdict, error }: NonNullable<BundleReport["failed"]>, message: Message): Kept {
  const [newest, ...older] = own.rollouts;
  if (newest === undefined) return own;
  const { createdMs } = message;
  const sinceMs = newest.failure !== undefined && newest.failure.untilMs === undefined ? newest.failure.sinceMs : createdMs;
  const cause = ownCause(verdict, own.bundle, message);
  const state = newest.deployedMs === undefined ? "failed" : "degraded";
  const { total, ready, failed, offline } = verdict.clusters;
  return {
    running: own.running,
    current: { ...own.current, state, sinceMs, ...cause, clusters: { total, ready, failed, offline } },
    rollouts: [
      { ...newest, outcome: state, endedMs: newest.endedMs ?? createdMs, failure: { sinceMs, ...cause, error } },
      ...older,
    ],
  };
}

/** The cause of a bundle's failure. `applied` is true because the failing content was applied, although Fleet's commit is not. */
function ownCause({ failure, clusters }: FailureVerdict, names: BundleNames, message: Message): StoredCause {
  return causeOfFailure(
    { ...message.rollout, failure, clusters, applied: true },
    { apps: subjectOf(names, message), hasRun: true },
  );
}

function recovered({ current, rollouts }: Kept, nowMs: number): Kept {
  const { commit, title, versions, lastChange, groups, clusters } = current;
  const healed = rollouts.map((it, index): PastRollout => {
    const failure = it.failure && { ...it.failure, untilMs: it.failure.untilMs ?? nowMs };
    return index === 0 ? { ...it, outcome: "recovered", deployedMs: it.deployedMs ?? nowMs, failure } : { ...it, failure };
  });
  return {
    current: {
      ...current,
      state: "deployed",
      sinceMs: nowMs,
      ...noCause,
      clusters: { ...clusters, ready: clusters.total, failed: 0 },
    },
    running: { commit, title, versions, lastChange, groups, sinceMs: healed[0]?.deployedMs ?? nowMs },
    rollouts: healed,
  };
}

/**
 * Puts the failure of a GitRepo's only bundle before the GitRepo's own cause, while Fleet cannot apply a commit. Such a bundle
 * has no history of its own, so its failure would otherwise be hidden.
 */
export function withFailureOfOnlyBundle(history: RolloutHistory, message: Message): RolloutHistory {
  const { current, bundles, bundleCount } = history;
  const { count, each = [] } = message.forHistory?.bundles ?? {};
  const [only] = count === undefined && (bundles ?? bundleCount) === undefined && each.length === 1 ? each : [];
  if (only?.failed === undefined || message.rollout.phase !== "failed" || current.state !== "failed") return history;
  const own = ownCause(only.failed.verdict, only.names, message);
  return { ...history, current: { ...current, cause: `${own.cause}. ${history.rollouts[0]?.failure?.cause ?? ""}` } };
}
