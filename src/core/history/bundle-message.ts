import type { BundleReport, BundlesReport } from "../message/history/bundles-report.ts";
import type { HistoryData } from "../message/history/history-data.ts";
import { isRemovalRollout } from "../message/is-removal.ts";
import type { Message, MessageRollout } from "../message/message.ts";
import { isEntryOpen } from "../pull-requests/ledger.ts";
import type { RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import type { EventType } from "../event-schema/event-types.ts";
import { isRepeatedCommit } from "./content-changes.ts";
import { getRolloutLandings, includesLanding, getRemovalReason } from "./landing-changes.ts";
import { getHistorySubject } from "./current-health.ts";
import type { BundleHistory } from "./rollout-history.ts";
import { getHistoryDetails } from "./update-rollouts.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { Version } from "../fleet/version.ts";

interface BundleContext {
  /** The message about the whole GitRepo. */
  readonly message: Message;
  /** The bundle's own history before the message; undefined if it has none yet. */
  readonly own: BundleHistory | undefined;
  readonly change: HistoryData["change"];
}

/** The message as it would be if the GitRepo had only this bundle. */
export function toBundleMessage(report: BundleReport, context: BundleContext): Message {
  const { own, change } = context;
  // A message that only repeats the GitRepo's outcome can still bring a new outcome for this bundle.
  const { isRestated: _isRestated, ...message } = context.message;
  const { names, versions, error } = report;
  const { phase, failure, clusters, waitingFor } = report.rollout;
  const { mergedMs, bundles } = getHistoryDetails(message);
  const landings = reportsOnlyChildChange(report, own) ? [] : selectLandings(names.name, context);
  const added = landings.filter((it) => getRemovalReason(it, message) === undefined && it.copiedAs === undefined);
  // A rollback, or a commit that has had its outcome, need not bring a landing. For any other commit, an empty list is
  // incomplete.
  const isRollback = message.event === "GitRepoRolledBack" || message.rolledBackFrom !== "";
  const shouldHaveLandings = !isRollback && !(own && isRepeatedCommit(message, own));
  const areLandingsMissing = shouldHaveLandings && landings.length === 0;
  const changes = message.rollout.phase === "ready" ? selectChanges(names.name, message.rollout) : undefined;
  return {
    ...message,
    event: selectEvent(report, context),
    // "first" would begin a rollout for every bundle. That is not needed, because the bundle revisions show what a new stream has
    // missed.
    relation: message.relation === "first" ? "ahead" : message.relation,
    lastDeployedCommit: own?.running?.commit,
    pullRequests: landings.filter((it) => it.number !== 0),
    alsoAffected: undefined,
    apps: getHistorySubject(names, message),
    rollout: { ...message.rollout, phase, failure, clusters, waitingFor, changed: change === "some", changes },
    forHistory: {
      change,
      // A bundle can be removed without a commit, when the GitRepo's `paths` change.
      ...(isRemovalRollout(report.rollout) && { isOtherContent: true }),
      title: "",
      author: "",
      error,
      versions,
      mergedMs,
      bundles,
      pushes: landings.filter((it) => it.number === 0),
      lastChange: added.findLast((it) => it.isShared !== true) ?? added.at(-1),
      mayLackPullRequests: message.pullRequestsPending ?? (areLandingsMissing || undefined),
    },
  };
}

/** True if the bundle of a parent folder is healthy, keeps its versions, and was changed only together with a child folder. */
export function reportsOnlyChildChange({ followsChild, versions }: BundleReport, own: BundleHistory | undefined): boolean {
  if (followsChild !== true || own?.current.state !== "deployed") return false;
  const listNumbers = (all: readonly Version[] = []) => all.map((it) => it.version).sort();
  // `versions` is undefined until Fleet's objects show them.
  return versions === undefined || isSameValue(listNumbers(versions), listNumbers(own.current.versions));
}

/** The event for this bundle. It follows the bundle's own phase, which can differ from that of the GitRepo. */
function selectEvent(report: BundleReport, { message, own, change }: BundleContext): EventType {
  const { phase, failure } = report.rollout;
  const { event } = message;
  if (phase === "ready") return event === "GitRepoRolledBack" ? event : "GitRepoReady";
  if (phase === "deploying") {
    // A wait with a `causeId` is about failing Pods. It applies only to the bundles of those Pods, which have `isUnready`.
    const isWholeGitRepoWaiting = event === "GitRepoWaiting" && message.rollout.causeId === undefined;
    return report.isUnready || isWholeGitRepoWaiting ? "GitRepoWaiting" : "GitRepoDeploying";
  }
  // An existing history shows by itself whether the failing content has run. A new history needs "GitRepoDegraded" to record
  // that.
  const beginsWithOldContent = own === undefined && change !== "some";
  const hasRun = event === "GitRepoDegraded" || failure?.isOnlyModified === true;
  return beginsWithOldContent && hasRun ? "GitRepoDegraded" : "GitRepoFailed";
}

/**
 * The message's landings that affect this bundle. While another bundle fails, each message repeats all outcomes since the
 * GitRepo's last success. Outcomes up to this bundle's last success are omitted, because its history has them.
 */
function selectLandings(name: string, { message, own, change }: BundleContext): BundlesReport["landings"] {
  const { bundles } = getHistoryDetails(message);
  const rollouts = own?.rollouts ?? [];
  const lastSuccessMs = rollouts.find((it) => it.deployedMs !== undefined)?.deployedMs ?? 0;
  const hasSucceeded = lastSuccessMs > 0;
  const isNewestIncomplete = rollouts.slice(0, 1).some((it) => it.deployedMs === undefined || it.pullRequestsPending);
  return (bundles?.landings ?? []).filter((it) => {
    if (!isEntryOpen(it.state) && it.state.ms <= lastSuccessMs) return false;
    if (it.bundles !== undefined) return it.bundles.includes(name);
    // The landing's bundles are not known. Its removal affects this bundle if one of the bundle's rollouts has added it.
    if (getRemovalReason(it, message) !== undefined)
      return rollouts.some((rollout) => includesLanding(getRolloutLandings(rollout).added, it));
    if (change === "some") return true;
    // An incomplete rollout takes the landing too, but not before the bundle's first success: a new history begins a rollout for
    // every bundle, although the newest landing has not changed them all.
    return isNewestIncomplete && hasSucceeded;
  });
}

function selectChanges(name: string, { changes }: MessageRollout): RolloutChanges | undefined {
  const select = (list: RolloutChanges["added"] = []) => list.filter((it) => it.name === name);
  const added = select(changes?.added);
  const changed = select(changes?.changed);
  const removed = select(changes?.removed);
  if (added.length + changed.length + removed.length === 0) return undefined;
  return { added, changed, removed, addedCount: added.length, changedCount: changed.length, removedCount: removed.length };
}
