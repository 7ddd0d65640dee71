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

// In a GitRepo of several bundles, each bundle has its own history, which the same code updates as a GitRepo's history
// (update-bundles.ts). This file narrows a message to one bundle for that. If a commit breaks `web` while `db` stays healthy,
// the message is GitRepoFailed. It stays so for `web`, and becomes GitRepoReady for `db`, each with only its own landings.

interface BundleContext {
  /** The message about the whole GitRepo. */
  readonly message: Message;
  /** The bundle's own history before the message; undefined if it has none yet. */
  readonly own: BundleHistory | undefined;
  /** Whether the commit changed this bundle; undefined until Fleet's objects show that. */
  readonly change: HistoryData["change"];
}

/** The message as it would be if the GitRepo had only this bundle. */
export function toBundleMessage(report: BundleReport, context: BundleContext): Message {
  const { own, change } = context;
  // `isRestated` means that the GitRepo's event was reported before. This bundle's event may be new all the same.
  const { isRestated: _isRestated, ...message } = context.message;
  const { names } = report;
  const { phase, failure, clusters, waitingFor } = report.rollout;
  const landings = reportsOnlyChildChange(report, own) ? [] : selectLandings(names.name, context);
  const changes = message.rollout.phase === "ready" ? selectChanges(names.name, message.rollout) : undefined;
  return {
    ...message,
    event: selectEvent(report, context),
    // A new stream's first message has the relation "first", for which `beginsRollout` assumes that any new commit is a change.
    // For a bundle, `change` already answers that: `detectBundleChange` has compared it with the revision in its history.
    relation: message.relation === "first" ? "ahead" : message.relation,
    lastDeployedCommit: own?.running?.commit,
    pullRequests: landings.filter((it) => !isPush(it)),
    alsoAffected: undefined,
    apps: getHistorySubject(names, message),
    rollout: { ...message.rollout, phase, failure, clusters, waitingFor, changed: change === "some", changes },
    forHistory: buildHistoryData(report, landings, context),
  };
}

/** The commit's title and author may be about another bundle, so they stay empty. Readers show `lastChange` instead. */
function buildHistoryData(report: BundleReport, landings: readonly Landing[], context: BundleContext): HistoryData {
  const { message, change } = context;
  const { mergedMs, bundles } = getHistoryDetails(message);
  const areLandingsMissing = shouldHaveLandings(context) && landings.length === 0;
  return {
    change,
    // A change of the GitRepo's `paths` removes a bundle without a new commit. This flag begins a rollout for that too.
    ...(isRemovalRollout(report.rollout) && { isOtherContent: true }),
    title: "",
    author: "",
    error: report.error,
    versions: report.versions,
    mergedMs,
    bundles,
    pushes: landings.filter(isPush),
    lastChange: findLastChange(landings, message),
    mayLackPullRequests: message.pullRequestsPending ?? (areLandingsMissing || undefined),
  };
}

type Landing = BundlesReport["landings"][number];

function isPush({ number }: Landing): boolean {
  return number === 0;
}

/** A rollout needs a landing to explain it, unless it is a rollback, or the history already has an outcome of its commit. */
function shouldHaveLandings({ message, own }: BundleContext): boolean {
  if (message.event === "GitRepoRolledBack" || message.rolledBackFrom !== "") return false;
  return own === undefined || !isRepeatedCommit(message, own);
}

/**
 * The newest landing that is neither removed nor present only as a cherry-picked copy. A landing with `isShared` is the second
 * choice, because another landing alone may have changed the bundle.
 */
function findLastChange(landings: readonly Landing[], message: Message): Landing | undefined {
  const added = landings.filter((it) => getRemovalReason(it, message) === undefined && it.copiedAs === undefined);
  return added.findLast((it) => it.isShared !== true) ?? added.at(-1);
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
  // For a rollout in the history, `applyOutcome` stores "degraded" instead of "failed" if the rollout has `deployedMs`.
  if (own !== undefined || change === "some") return "GitRepoFailed";
  // The history begins with content that is older than this commit. If that content has run, "GitRepoDegraded" makes
  // `createRollout` set `deployedMs` on the first rollout.
  const hasRun = event === "GitRepoDegraded" || failure?.isOnlyModified === true;
  return hasRun ? "GitRepoDegraded" : "GitRepoFailed";
}

/** The message's landings that affect the bundle `name`. */
function selectLandings(name: string, context: BundleContext): readonly Landing[] {
  const { message, own } = context;
  const landings = getHistoryDetails(message).bundles?.landings ?? [];
  const lastSuccessMs = own?.rollouts.find((it) => it.deployedMs !== undefined)?.deployedMs ?? 0;
  return landings.filter((it) => {
    // While `web` fails, each message repeats the landings since the GitRepo's last success. The history of `db` already has
    // those that ended before its own last success.
    if (!isEntryOpen(it.state) && it.state.ms <= lastSuccessMs) return false;
    if (it.bundles !== undefined) return it.bundles.includes(name);
    return takesUnmatchedLanding(it, context, { hasSucceeded: lastSuccessMs > 0 });
  });
}

/** Whether a landing is listed for this bundle, if it is not known which bundles the landing has changed. */
function takesUnmatchedLanding(
  landing: Landing,
  { message, own, change }: BundleContext,
  { hasSucceeded }: { readonly hasSucceeded: boolean },
): boolean {
  const rollouts = own?.rollouts ?? [];
  // The landing is being removed, as by a revert. That concerns only a bundle whose rollouts have added it.
  if (getRemovalReason(landing, message) !== undefined)
    return rollouts.some((it) => includesLanding(getRolloutLandings(it).added, landing));
  // The commit has changed the bundle, and this landing may be the cause.
  if (change === "some") return true;
  // Every history begins with a rollout, even if its bundle has not changed. Until the first success, it proves no change.
  if (!hasSucceeded) return false;
  // An earlier commit has changed the bundle, and its rollout is not deployed yet or still waits for its list of landings.
  const [newest] = rollouts;
  return newest !== undefined && (newest.deployedMs === undefined || newest.pullRequestsPending === true);
}

function selectChanges(name: string, { changes }: MessageRollout): RolloutChanges | undefined {
  const select = (list: RolloutChanges["added"] = []) => list.filter((it) => it.name === name);
  const added = select(changes?.added);
  const changed = select(changes?.changed);
  const removed = select(changes?.removed);
  if (added.length + changed.length + removed.length === 0) return undefined;
  return { added, changed, removed, addedCount: added.length, changedCount: changed.length, removedCount: removed.length };
}
