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
  const { isRestated: _isRestated, ...message } = context.message;
  const { names, versions, error } = report;
  const { phase, failure, clusters, waitingFor } = report.rollout;
  const { mergedMs, bundles } = getHistoryDetails(message);
  const landings = reportsOnlyChildChange(report, own) ? [] : selectLandings(names.name, context);
  const added = landings.filter((it) => getRemovalReason(it, message) === undefined && it.copiedAs === undefined);
  const isRollback = message.event === "GitRepoRolledBack" || message.rolledBackFrom !== "";
  const shouldHaveLandings = !isRollback && !(own && isRepeatedCommit(message, own));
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
      mayLackPullRequests: message.pullRequestsPending ?? ((landings.length === 0 && shouldHaveLandings) || undefined),
    },
  };
}

/** True if the bundle of a parent folder is healthy, and only the files of its child folder have changed. */
export function reportsOnlyChildChange({ followsChild, versions }: BundleReport, own: BundleHistory | undefined): boolean {
  if (followsChild !== true || own?.current.state !== "deployed") return false;
  const listNumbers = (all: readonly Version[] = []) => all.map((it) => it.version).sort();
  return versions === undefined || isSameValue(listNumbers(versions), listNumbers(own.current.versions));
}

function selectEvent(
  { rollout: { phase, failure }, isUnready }: BundleReport,
  { message: { event, rollout }, own, change }: BundleContext,
): EventType {
  if (phase === "ready") return event === "GitRepoRolledBack" ? event : "GitRepoReady";
  if (phase === "deploying")
    return isUnready || (event === "GitRepoWaiting" && rollout.causeId === undefined) ? "GitRepoWaiting" : "GitRepoDeploying";
  const hasRun = event === "GitRepoDegraded" || failure?.isOnlyModified === true;
  return own === undefined && change !== "some" && hasRun ? "GitRepoDegraded" : "GitRepoFailed";
}

/**
 * The message's landings that affect this bundle. While another bundle fails, each message repeats all outcomes since the
 * GitRepo's last success. Outcomes up to this bundle's last success are omitted, because its history has them.
 */
function selectLandings(name: string, { message, own, change }: BundleContext): BundlesReport["landings"] {
  const { bundles } = getHistoryDetails(message);
  const rollouts = own?.rollouts ?? [];
  const ranMs = rollouts.find((it) => it.deployedMs !== undefined)?.deployedMs ?? 0;
  const isChanging =
    change === "some" || rollouts.slice(0, 1).some((it) => it.deployedMs === undefined || it.pullRequestsPending);
  return (bundles?.landings ?? []).filter((it) => {
    if (!isEntryOpen(it.state) && it.state.ms <= ranMs) return false;
    if (it.bundles !== undefined) return it.bundles.includes(name);
    if (getRemovalReason(it, message) !== undefined)
      return rollouts.some((rollout) => includesLanding(getRolloutLandings(rollout).added, it));
    // When a history begins, every bundle is new to it, but the newest landing has not changed them all.
    return isChanging && (change === "some" || ranMs > 0);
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
