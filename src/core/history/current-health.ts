import { limits } from "../limits.ts";
import type { BundleNames, BundleReport, FailureVerdict } from "../message/history/bundles-report.ts";
import { buildDegradedSentence, buildFailureSentence } from "../message/sentences/failure-sentence.ts";
import type { Message, MessageRollout } from "../message/message.ts";
import { applyAppNamesToSentence } from "../message/sentences/sentence.ts";
import type { NamedApps } from "../verdict/bundles/named-apps.ts";
import { parseBundleRevision } from "../verdict/bundles/bundle-revision.ts";
import { type BundleHistory, type PastRollout, type RolloutHistory, type StoredCause, noCause } from "./rollout-history.ts";
import { buildProgressSentence } from "../message/sentences/progress.ts";
import { buildCauseLine } from "../message/sentences/cause-first.ts";
import { verdictTexts } from "../message/sentences/verdict-labels.ts";

// An app's health can change without a rollout: its failure gets another cause, or it fails while Fleet cannot apply a commit.

type HealthFields = Pick<RolloutHistory, "current" | "running" | "rollouts">;

/** The app that a history is about. The texts of the history's causes omit this app's name. */
export function getHistorySubject({ name: bundle, shortName, app }: BundleNames, { commit }: Message): NamedApps {
  return { commit, listed: [{ name: app?.name ?? shortName, bundle }] };
}

export function describeWaitCause(rollout: MessageRollout, apps: NamedApps | undefined): StoredCause {
  return buildCauseLine(applyAppNamesToSentence(buildProgressSentence(rollout), apps), limits.summaryMax);
}

/** `hasRun`: the failing content was deployed before. */
export function describeFailureCause(
  verdict: MessageRollout,
  { apps, hasRun }: { apps: NamedApps | undefined; hasRun: boolean },
): StoredCause {
  const sentence = (hasRun ? buildDegradedSentence : buildFailureSentence)(verdict, { apps });
  const { isDrift, isOnlyModified } = verdict.failure ?? {};
  const prefix = isDrift === true || (hasRun && isOnlyModified === true) ? `${verdictTexts.edited.label}: ` : "";
  // The cause is shown next to a count of ready clusters, so its own count needs a label.
  const isCounted = verdict.failure?.kind === "cluster" && Boolean(sentence.plainPrefix);
  const counted = isCounted ? { ...sentence, plainPrefix: `${sentence.plainPrefix} ${prefix ? "changed" : "failed"}` } : sentence;
  const { cause, causeFields } = buildCauseLine(counted, limits.summaryMax - prefix.length);
  return { cause: prefix + cause, causeFields };
}

/** Updates only the health in a bundle's history, while Fleet has not written the Bundle for its new commit. */
export function updateBundleHealth(own: BundleHistory, report: BundleReport, message: Message): BundleHistory {
  const { failed, runsWellMeanwhile, revision, clusters } = report;
  // A Job can write some Bundles before it fails. The health of such a newer revision does not apply to the stored revision.
  // `stamp` holds the stored revision.
  if (own.deletedMs !== undefined || own.stamp === undefined || parseBundleRevision(own.stamp).revision !== revision) return own;
  if (failed !== undefined) return { ...own, ...applyFailure(own, failed, message), clusters, unreadyCause: undefined };
  const hasFailed = own.current.state === "failed" || own.current.state === "degraded";
  if (!runsWellMeanwhile) return own;
  return { ...own, ...(hasFailed && { ...applyRecovery(own, message.createdMs), clusters: undefined }), unreadyCause: undefined };
}

function applyFailure(
  own: BundleHistory,
  { verdict, error }: NonNullable<BundleReport["failed"]>,
  message: Message,
): HealthFields {
  const [newest, ...older] = own.rollouts;
  if (newest === undefined) return own;
  const { createdMs } = message;
  const sinceMs = newest.failure !== undefined && newest.failure.untilMs === undefined ? newest.failure.sinceMs : createdMs;
  const cause = describeBundleFailure(verdict, own.bundle, message);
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
function describeBundleFailure({ failure, clusters }: FailureVerdict, names: BundleNames, message: Message): StoredCause {
  return describeFailureCause(
    { ...message.rollout, failure, clusters, applied: true },
    { apps: getHistorySubject(names, message), hasRun: true },
  );
}

function applyRecovery({ current, rollouts }: HealthFields, nowMs: number): HealthFields {
  const { commit, title, versions, lastChange, groups, clusters } = current;
  const recoveredRollouts = rollouts.map((it, index): PastRollout => {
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
    running: { commit, title, versions, lastChange, groups, sinceMs: recoveredRollouts[0]?.deployedMs ?? nowMs },
    rollouts: recoveredRollouts,
  };
}

/**
 * Puts the failure of a GitRepo's only bundle before the GitRepo's own cause, while Fleet cannot apply a commit. Such a bundle
 * has no history of its own, so its failure would otherwise be hidden.
 */
export function addSingleBundleFailure(history: RolloutHistory, message: Message): RolloutHistory {
  const { current, bundles, bundleCount } = history;
  const { count, bundles: reports = [] } = message.forHistory?.bundles ?? {};
  const isSingleBundle = count === undefined && bundles === undefined && bundleCount === undefined && reports.length === 1;
  const only = isSingleBundle ? reports[0] : undefined;
  if (only?.failed === undefined || message.rollout.phase !== "failed" || current.state !== "failed") return history;
  const own = describeBundleFailure(only.failed.verdict, only.names, message);
  return { ...history, current: { ...current, cause: `${own.cause}. ${history.rollouts[0]?.failure?.cause ?? ""}` } };
}
