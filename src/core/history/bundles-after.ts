import type { BundleNames, BundleReport, BundlesReport, Content } from "../message/history/bundles-report.ts";
import type { ForHistory } from "../message/history/for-history.ts";
import type { Message } from "../message/message.ts";
import { differenceOfStamps } from "../verdict/bundles/bundle-difference.ts";
import { readStamp } from "../verdict/bundles/stamp.ts";
import { boundedBundles } from "./bounded.ts";
import { historyOfBundle } from "./bundle-history.ts";
import { isOnlyOfChild, messageAbout } from "./bundle-message.ts";
import { hasOwnFailure, isRepeat } from "./content-after.ts";
import { withLateMoves } from "./late-moves.ts";
import { movesIn } from "./moves.ts";
import { causeOfWait, withHealthMeanwhile } from "./present-health.ts";
import type { BundleHistory, RolloutHistory } from "./rollout-history.ts";
import { detailsOf } from "./rollouts-after.ts";
import { type Told, stateAfter } from "./state-after.ts";

// In a GitRepo of several bundles, each bundle has a history of its own. That history gets the message that the GitRepo's history
// would get if the GitRepo had only this bundle.

/** A GitRepo with more bundles is shown as one app. */
export const bundlesMax = 3_000;

interface Whole {
  readonly before: RolloutHistory | null;
  readonly after: RolloutHistory;
}

export function bundlesAfter(whole: Whole, told: Told): Pick<RolloutHistory, "bundle" | "bundleCount" | "bundles"> {
  const { bundle, bundleCount, bundles } = whole.before ?? {};
  const { message } = told;
  const report = message.forHistory?.bundles;
  const reported = bundleNamesIn(report);
  const isGone = (it: BundleHistory) => !reported.has(it.bundle.name) && it.deletedMs === undefined;
  const after = (own: BundleHistory, news: Message) =>
    bundleAfter(own, { whole, told: { ...told, message: news }, names: own.bundle });
  if (report?.count === undefined) {
    const reports = new Map(report?.each.map((it) => [it.names.name, it]));
    const meanwhile = (own: BundleHistory, found = reports.get(own.bundle.name)) => ({
      ...(found === undefined ? own : withHealthMeanwhile(own, found, message)),
      isSkipped: undefined,
    });
    return {
      bundle,
      bundleCount,
      bundles: bundles?.flatMap((it) => (mayHaveDeletedBundles(message) && isGone(it) ? after(it, message) : meanwhile(it))),
    };
  }
  const { count, each, isSettled, isDivided } = report;
  if (count < 2 && (isDivided !== true || bundles === undefined))
    return { bundle: each[0]?.names, bundleCount: undefined, bundles: undefined };
  if (count > bundlesMax) return { bundle: undefined, bundleCount: count, bundles: undefined };
  const known = new Map((bundles ?? onlyBundleOf(whole.before)).map((it) => [it.bundle.name, it]));
  const isFirstReport = known.size === 0;
  // After an upgrade, bundles that have run for months wait for the settle time. That wait must not be recorded as a rollout.
  if (isFirstReport && !isSettled && whole.before?.running !== undefined) return {};
  const present = each.flatMap((it) => {
    const own = known.get(it.names.name);
    known.delete(it.names.name);
    if (it.isSkipped === true && own !== undefined) return { ...withHealthMeanwhile(own, it, message), isSkipped: true as const };
    return reportedAfter(own, it, { whole, told, isFirstReport });
  });
  const others = [...known.values()].flatMap((it) =>
    isSettled && isGone(it) ? after(it, messageAbout(removalOf(it, message), { message, own: it, change: "some" })) : it,
  );
  return { bundle: undefined, bundleCount: count, bundles: boundedBundles([...present, ...others], message.createdMs) };
}

/** The bundles that are on the target, or that Fleet is still removing from it. */
function bundleNamesIn(report: BundlesReport | undefined): ReadonlySet<string> {
  return new Set(report === undefined ? [] : [...report.each.map((it) => it.names.name), ...report.leaving]);
}

/** Deleting a GitRepo deletes its bundles. Fleet's Job can also delete some bundles before it fails. */
function mayHaveDeletedBundles({ event, forHistory, rollout }: Message): boolean {
  return event === "GitRepoRemoved" || (forHistory?.bundles !== undefined && rollout.phase === "failed");
}

function reportedAfter(
  own: BundleHistory | undefined,
  report: BundleReport,
  { whole, told, isFirstReport }: { whole: Whole; told: Told; isFirstReport: boolean },
): readonly BundleHistory[] {
  const { names, rollout, isUnready, clusters } = report;
  const change =
    own === undefined && isFirstReport ? changeInFirstReport(report, told.message) : changeOf(report, own, told.message);
  const message = messageAbout(report, { message: told.message, own, change });
  const isOpen = own === undefined ? rollout.clusters.total > 0 : ["deploying", "waiting"].includes(own.current.state);
  // Every commit makes every bundle wait for Fleet. That wait is no rollout of a bundle which the commit does not change.
  const isLeftAlone = rollout.phase === "deploying" && change !== "some" && !isOpen;
  const unreadyCause = isUnready ? causeOfWait(message.rollout, message.apps).cause : undefined;
  if (isLeftAlone) return own === undefined ? [] : [{ ...own, bundle: names, unreadyCause, isSkipped: undefined }];
  const found = own === undefined && change !== "some" ? withFormerChange(message, names.name, whole.before) : message;
  return bundleAfter(own, { whole, told: { ...told, message: found }, names }, report).map((it) => ({
    ...it,
    clusters,
    unreadyCause,
  }));
}

function bundleAfter(
  own: BundleHistory | undefined,
  { whole, told, names }: { whole: Whole; told: Told; names: BundleNames },
  content?: Content,
): readonly BundleHistory[] {
  const after = stateAfter(
    own === undefined ? null : withLateMoves(historyOfBundle(own, whole.after), told.message),
    told,
    content,
  );
  const kept = after === null ? own : { ...asBundleHistory(after, names), clusters: own?.clusters };
  return kept === undefined ? [] : [kept];
}

/**
 * Turns a GitRepo's history into the history of its only bundle, when a second bundle comes. The rollout that is under way is
 * left out, because it may concern only the new bundle.
 */
function onlyBundleOf(history: RolloutHistory | null): readonly BundleHistory[] {
  if (history?.bundle === undefined) return [];
  const own = asBundleHistory(history, history.bundle);
  const { current, running, rollouts } = own;
  if (running === undefined || rollouts[0]?.outcome !== "deploying" || rollouts[1]?.deployedMs === undefined) return [own];
  return [{ ...own, current: { ...current, ...running, state: "deployed" }, rollouts: rollouts.slice(1) }];
}

function asBundleHistory(history: RolloutHistory, bundle: BundleNames): BundleHistory {
  const { stamp, hasOwnValues, knownSinceMs, current, running, deletedMs, rollouts } = history;
  return { bundle, stamp, hasOwnValues, knownSinceMs, current, running, deletedMs, rollouts };
}

/** Whether the commit changed the bundle; undefined until Fleet shows that. `withOtherContent` finds changes without a commit. */
function changeOf(report: BundleReport, own: BundleHistory | undefined, message: Message): ForHistory["change"] {
  const { stamp, rollout } = report;
  if (stamp === undefined) return undefined;
  if (own?.stamp === undefined || own.deletedMs !== undefined) return "some";
  if (isRepeat(message, own) || isOnlyOfChild(report, own)) return "none";
  const isRevised = readStamp(stamp).revision !== readStamp(own.stamp).revision;
  return differenceOfStamps(own.stamp, stamp) !== "none" || (isRevised && hasOwnFailure(rollout)) ? "some" : "none";
}

/** Whether the commit changed a bundle that has no history yet. There is no stamp to compare with, so the landings decide. */
function changeInFirstReport({ names }: BundleReport, { forHistory, isRestated, relation }: Message): ForHistory["change"] {
  const isMatched = forHistory?.bundles?.landings.some((it) => it.bundles?.includes(names.name));
  return isMatched === true && isRestated !== true && relation !== "first" ? "some" : "none";
}

/**
 * Finds the last change of a bundle that ran before its own history began, in the GitRepo's rollouts. The search ends at a
 * rollout that does not list all bundles that it changed.
 */
function withFormerChange(message: Message, name: string, whole: RolloutHistory | null): Message {
  for (const rollout of whole?.rollouts ?? []) {
    const { added = [], changed = [], addedCount = Infinity, changedCount = 0 } = rollout.changes ?? {};
    const [lastChange, ...others] = movesIn(rollout).brought;
    const isNamed = [...added, ...changed].some((it) => it.name === name);
    const isSure = isNamed && others.length === 0 && rollout.mayLackPullRequests !== true && rollout.deployedMs !== undefined;
    if (isSure)
      return { ...message, forHistory: { ...detailsOf(message), lastChange: lastChange && { ...lastChange, headSha: "" } } };
    if (isNamed || added.length + changed.length < addedCount + changedCount) break;
  }
  return message;
}

function removalOf({ bundle }: BundleHistory, { rollout }: Message): BundleReport {
  const clusters = { ...rollout.clusters, total: 0, ready: 0, failed: 0, offline: 0 };
  const ready = { phase: "ready", failure: null, clusters, waitingFor: [] } as const;
  return { names: bundle, versions: [], rollout: ready, error: "", isUnready: false, clusters: undefined };
}
