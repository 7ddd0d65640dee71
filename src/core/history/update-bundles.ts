import type { BundleNames, BundleReport, BundlesReport, DesiredContent } from "../message/history/bundles-report.ts";
import type { HistoryData } from "../message/history/history-data.ts";
import type { Message } from "../message/message.ts";
import { compareBundleRevisions } from "../verdict/bundles/bundle-difference.ts";
import { parseBundleRevision } from "../verdict/bundles/bundle-revision.ts";
import { trimBundleHistories } from "./trim-history.ts";
import { expandBundleHistory } from "./bundle-history.ts";
import { reportsOnlyChildChange, toBundleMessage } from "./bundle-message.ts";
import { hasNewFailure, isRepeatedCommit } from "./content-changes.ts";
import { addLateLandings } from "./late-landings.ts";
import { getRolloutLandings } from "./landing-changes.ts";
import { describeWaitCause, updateBundleHealth } from "./current-health.ts";
import type { BundleHistory, RolloutHistory } from "./rollout-history.ts";
import { getHistoryDetails } from "./update-rollouts.ts";
import { type HistoryInput, updateHistoryState } from "./update-state.ts";

// In a GitRepo of several bundles, each bundle has a history of its own. That history gets the message that the GitRepo's history
// would get if the GitRepo had only this bundle. In this file, `own` is a bundle's history, and `parent` is its GitRepo's.

/** A GitRepo with more bundles is shown as one app. */
export const bundlesMax = 3_000;

interface ParentHistory {
  readonly before: RolloutHistory | null;
  readonly after: RolloutHistory;
}

/** The bundle fields of a history after a message: `bundle` for a GitRepo of one bundle, and the other two for several. */
export function updateBundleHistories(
  parent: ParentHistory,
  input: HistoryInput,
): Pick<RolloutHistory, "bundle" | "bundleCount" | "bundles"> {
  const { bundle, bundleCount, bundles } = parent.before ?? {};
  const { message } = input;
  const report = message.forHistory?.bundles;
  // The count is absent until Fleet has written the Bundles of the commit.
  if (report?.count === undefined)
    return { bundle, bundleCount, bundles: bundles && updateExistingBundles(bundles, parent, input) };
  const { count, bundles: reports, isSettled, isDivided } = report;
  // A GitRepo that once had several bundles (`isDivided`) keeps their histories, even if only one bundle is left.
  if (count < 2 && (isDivided !== true || bundles === undefined))
    return { bundle: reports[0]?.names, bundleCount: undefined, bundles: undefined };
  if (count > bundlesMax) return { bundle: undefined, bundleCount: count, bundles: undefined };
  const unvisited = new Map((bundles ?? convertSingleBundle(parent.before)).map((it) => [it.bundle.name, it]));
  const isFirstReport = unvisited.size === 0;
  // The GitRepo has run before, but has no bundle histories yet, as after an upgrade of Signalman. Its bundles count as deploying
  // until the settle time has passed. So their histories begin only then, or that wait would be recorded as a rollout.
  if (isFirstReport && !isSettled && parent.before?.running !== undefined) return {};
  const reported = reports.flatMap((it) => {
    const own = unvisited.get(it.names.name);
    unvisited.delete(it.names.name);
    if (it.isSkipped === true && own !== undefined) return { ...updateBundleHealth(own, it, message), isSkipped: true as const };
    return applyBundleReport(own, it, { parent, input, isFirstReport });
  });
  const reportedNames = collectBundleNames(report);
  const unreported = [...unvisited.values()].flatMap((own) => {
    if (!isSettled || !isNewlyDeleted(own, reportedNames)) return own;
    const removal = toBundleMessage(createRemovalReport(own, message), { message, own, change: "some" });
    return updateBundleHistory(own, { parent, input: { ...input, message: removal }, names: own.bundle });
  });
  const kept = trimBundleHistories([...reported, ...unreported], message.createdMs);
  return { bundle: undefined, bundleCount: count, bundles: kept };
}

/** Updates the health of each bundle, or records that it was deleted. */
function updateExistingBundles(
  bundles: readonly BundleHistory[],
  parent: ParentHistory,
  input: HistoryInput,
): readonly BundleHistory[] {
  const { message } = input;
  const report = message.forHistory?.bundles;
  const reportedNames = collectBundleNames(report);
  const reportsByName = new Map(report?.bundles.map((it) => [it.names.name, it]));
  return bundles.flatMap((own) => {
    if (mayHaveDeletedBundles(message) && isNewlyDeleted(own, reportedNames))
      return updateBundleHistory(own, { parent, input, names: own.bundle });
    const ownReport = reportsByName.get(own.bundle.name);
    return { ...(ownReport === undefined ? own : updateBundleHealth(own, ownReport, message)), isSkipped: undefined };
  });
}

function isNewlyDeleted({ bundle, deletedMs }: BundleHistory, reportedNames: ReadonlySet<string>): boolean {
  return deletedMs === undefined && !reportedNames.has(bundle.name);
}

/** The bundles that are on the target, or that Fleet is still removing from it. */
function collectBundleNames(report: BundlesReport | undefined): ReadonlySet<string> {
  return new Set(report === undefined ? [] : [...report.bundles.map((it) => it.names.name), ...report.leaving]);
}

/** Deleting a GitRepo deletes its bundles. Fleet's Job can also delete some bundles before it fails. */
function mayHaveDeletedBundles({ event, forHistory, rollout }: Message): boolean {
  return event === "GitRepoRemoved" || (forHistory?.bundles !== undefined && rollout.phase === "failed");
}

/** The bundle's history after its report, as a list for `flatMap`; empty if the bundle still has no history. */
function applyBundleReport(
  own: BundleHistory | undefined,
  report: BundleReport,
  { parent, input, isFirstReport }: { parent: ParentHistory; input: HistoryInput; isFirstReport: boolean },
): readonly BundleHistory[] {
  const { names, rollout, isUnready, clusters } = report;
  const change =
    own === undefined && isFirstReport
      ? detectFirstChange(report, input.message)
      : detectBundleChange(report, own, input.message);
  const message = toBundleMessage(report, { message: input.message, own, change });
  // A bundle without a history gets its first rollout as soon as it has a cluster.
  const awaitsOutcome = own === undefined ? rollout.clusters.total > 0 : ["deploying", "waiting"].includes(own.current.state);
  // Every commit makes every bundle wait for Fleet. For a bundle that the commit does not change, that wait is not a rollout.
  const isUnaffected = rollout.phase === "deploying" && change !== "some" && !awaitsOutcome;
  const unreadyCause = isUnready ? describeWaitCause(message.rollout, message.apps).cause : undefined;
  if (isUnaffected) return own === undefined ? [] : [{ ...own, bundle: names, unreadyCause, isSkipped: undefined }];
  const completed = own === undefined && change !== "some" ? addEarlierChange(message, names.name, parent.before) : message;
  return updateBundleHistory(own, { parent, input: { ...input, message: completed }, names }, report).map((it) => ({
    ...it,
    clusters,
    unreadyCause,
  }));
}

/** Applies a message to a bundle's history as if it were a GitRepo's. Returns a list, like `applyBundleReport`. */
function updateBundleHistory(
  own: BundleHistory | undefined,
  { parent, input, names }: { parent: ParentHistory; input: HistoryInput; names: BundleNames },
  content?: DesiredContent,
): readonly BundleHistory[] {
  const after = updateHistoryState(
    own === undefined ? null : addLateLandings(expandBundleHistory(own, parent.after), input.message),
    input,
    content,
  );
  const kept = after === null ? own : { ...toBundleHistory(after, names), clusters: own?.clusters };
  return kept === undefined ? [] : [kept];
}

/**
 * Converts a GitRepo's history into the history of its only bundle, when a second bundle is added. The rollout in progress is
 * omitted, because it may affect only the new bundle.
 */
function convertSingleBundle(history: RolloutHistory | null): readonly BundleHistory[] {
  if (history?.bundle === undefined) return [];
  const own = toBundleHistory(history, history.bundle);
  const { current, running, rollouts } = own;
  if (running === undefined || rollouts[0]?.outcome !== "deploying" || rollouts[1]?.deployedMs === undefined) return [own];
  return [{ ...own, current: { ...current, ...running, state: "deployed" }, rollouts: rollouts.slice(1) }];
}

function toBundleHistory(history: RolloutHistory, bundle: BundleNames): BundleHistory {
  const { stamp, hasOwnValues, knownSinceMs, current, running, deletedMs, rollouts } = history;
  return { bundle, stamp, hasOwnValues, knownSinceMs, current, running, deletedMs, rollouts };
}

/**
 * Whether the commit changed the bundle; undefined until Fleet shows that. `markContentChange` finds changes without a commit.
 */
function detectBundleChange(report: BundleReport, own: BundleHistory | undefined, message: Message): HistoryData["change"] {
  const { stamp, rollout } = report;
  if (stamp === undefined) return undefined;
  // The bundle is new, or has returned after its deletion.
  if (own?.stamp === undefined || own.deletedMs !== undefined) return "some";
  if (isRepeatedCommit(message, own) || reportsOnlyChildChange(report, own)) return "none";
  // A new revision with the same content still counts as a change if the commit is blamed for a failure.
  const isRevised = parseBundleRevision(stamp).revision !== parseBundleRevision(own.stamp).revision;
  return compareBundleRevisions(own.stamp, stamp) !== "none" || (isRevised && hasNewFailure(rollout)) ? "some" : "none";
}

/** Whether the commit changed a bundle that has no history yet. There is no revision to compare with, so the landings decide. */
function detectFirstChange({ names }: BundleReport, { forHistory, isRestated, relation }: Message): HistoryData["change"] {
  const isMatched = forHistory?.bundles?.landings.some((it) => it.bundles?.includes(names.name));
  return isMatched === true && isRestated !== true && relation !== "first" ? "some" : "none";
}

/**
 * Sets `lastChange` for a bundle that ran before its own history began. The newest of the GitRepo's rollouts that changed the
 * bundle supplies it, if that rollout was deployed and had only one landing: of several, any might have been the cause.
 */
function addEarlierChange(message: Message, name: string, parent: RolloutHistory | null): Message {
  for (const rollout of parent?.rollouts ?? []) {
    // A rollout without `changes` may have changed any bundle, so its count is Infinity.
    const { added = [], changed = [], addedCount = Infinity, changedCount = 0 } = rollout.changes ?? {};
    const [lastChange, ...others] = getRolloutLandings(rollout).added;
    const isNamed = [...added, ...changed].some((it) => it.name === name);
    const hasNoOtherLanding = others.length === 0 && rollout.mayLackPullRequests !== true;
    if (isNamed && hasNoOtherLanding && rollout.deployedMs !== undefined)
      return {
        ...message,
        forHistory: { ...getHistoryDetails(message), lastChange: lastChange && { ...lastChange, headSha: "" } },
      };
    const mayHaveChangedBundle = isNamed || added.length + changed.length < addedCount + changedCount;
    if (mayHaveChangedBundle) break;
  }
  return message;
}

/** A removal is reported as a success on no clusters, which is what `isRemovalRollout` tests for. */
function createRemovalReport({ bundle }: BundleHistory, { rollout }: Message): BundleReport {
  const clusters = { ...rollout.clusters, total: 0, ready: 0, failed: 0, offline: 0 };
  const ready = { phase: "ready", failure: null, clusters, waitingFor: [] } as const;
  return { names: bundle, versions: [], rollout: ready, error: "", isUnready: false, clusters: undefined };
}
