import type { BundleReport, BundlesReport } from "../message/history/bundles-report.ts";
import type { ForHistory } from "../message/history/for-history.ts";
import { isRemoval } from "../message/is-removal.ts";
import type { Message, MessageRollout } from "../message/message.ts";
import { isOpen } from "../pull-requests/ledger.ts";
import type { Changes } from "../verdict/bundles/bundle-changes.ts";
import type { EventType } from "../event-schema/event-types.ts";
import { isRepeat } from "./content-after.ts";
import { movesIn, names, takenBy } from "./moves.ts";
import { subjectOf } from "./present-health.ts";
import type { BundleHistory } from "./rollout-history.ts";
import { detailsOf } from "./rollouts-after.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { Version } from "../fleet/version.ts";

interface Surroundings {
  /** The message about the whole GitRepo. */
  readonly message: Message;
  readonly own: BundleHistory | undefined;
  readonly change: ForHistory["change"];
}

/** The message as it would be if the GitRepo had only this bundle. */
export function messageAbout(report: BundleReport, surroundings: Surroundings): Message {
  const { own, change } = surroundings;
  const { isRestated: _isRestated, ...message } = surroundings.message;
  const { names, versions, error } = report;
  const { phase, failure, clusters, waitingFor } = report.rollout;
  const { mergedMs, bundles } = detailsOf(message);
  const landings = isOnlyOfChild(report, own) ? [] : landingsOf(names.name, surroundings);
  const brought = landings.filter((it) => takenBy(it, message) === undefined && it.copiedAs === undefined);
  const isBack = message.event === "GitRepoRolledBack" || message.rolledBackFrom !== "";
  const changes = message.rollout.phase === "ready" ? changesOf(names.name, message.rollout) : undefined;
  return {
    ...message,
    event: eventOf(report, surroundings),
    // "first" would begin a rollout for every bundle. That is not needed, because the stamps show what a new stream has missed.
    relation: message.relation === "first" ? "ahead" : message.relation,
    lastDeployedCommit: own?.running?.commit,
    pullRequests: landings.filter((it) => it.number !== 0),
    alsoConcerned: undefined,
    apps: subjectOf(names, message),
    rollout: { ...message.rollout, phase, failure, clusters, waitingFor, changed: change === "some", changes },
    forHistory: {
      change,
      // A bundle can leave without a commit, when the GitRepo's `paths` change.
      ...(isRemoval(report.rollout) && { isOtherContent: true }),
      title: "",
      author: "",
      error,
      versions,
      mergedMs,
      bundles,
      pushes: landings.filter((it) => it.number === 0),
      lastChange: brought.findLast((it) => it.isShared !== true) ?? brought.at(-1),
      mayLackPullRequests:
        message.pullRequestsPending ?? ((landings.length === 0 && !isBack && !(own && isRepeat(message, own))) || undefined),
    },
  };
}

/** True if a parent folder's bundle, which runs well, has only got the files of its child. */
export function isOnlyOfChild({ followsChild, versions }: BundleReport, own: BundleHistory | undefined): boolean {
  if (followsChild !== true || own?.current.state !== "deployed") return false;
  const numbersOf = (all: readonly Version[] = []) => all.map((it) => it.version).sort();
  return versions === undefined || isSameValue(numbersOf(versions), numbersOf(own.current.versions));
}

function eventOf(
  { rollout: { phase, failure }, isUnready }: BundleReport,
  { message: { event, rollout }, own, change }: Surroundings,
): EventType {
  if (phase === "ready") return event === "GitRepoRolledBack" ? event : "GitRepoReady";
  if (phase === "deploying")
    return isUnready || (event === "GitRepoWaiting" && rollout.causeId === undefined) ? "GitRepoWaiting" : "GitRepoDeploying";
  const hasRun = event === "GitRepoDegraded" || failure?.isOnlyModified === true;
  return own === undefined && change !== "some" && hasRun ? "GitRepoDegraded" : "GitRepoFailed";
}

/**
 * The message's landings that concern this bundle. While another bundle fails, each message repeats all outcomes since the
 * GitRepo's last success. Outcomes up to this bundle's last success are left out, because its history has them.
 */
function landingsOf(name: string, { message, own, change }: Surroundings): BundlesReport["landings"] {
  const { bundles } = detailsOf(message);
  const rollouts = own?.rollouts ?? [];
  const ranMs = rollouts.find((it) => it.deployedMs !== undefined)?.deployedMs ?? 0;
  const isChanging =
    change === "some" || rollouts.slice(0, 1).some((it) => it.deployedMs === undefined || it.pullRequestsPending);
  return (bundles?.landings ?? []).filter((it) => {
    if (!isOpen(it.state) && it.state.ms <= ranMs) return false;
    if (it.bundles !== undefined) return it.bundles.includes(name);
    if (takenBy(it, message) !== undefined) return rollouts.some((rollout) => names(movesIn(rollout).brought, it));
    // When a history begins, every bundle is new to it, but the newest landing has not changed them all.
    return isChanging && (change === "some" || ranMs > 0);
  });
}

function changesOf(name: string, { changes }: MessageRollout): Changes | undefined {
  const [added = [], changed = [], removed = []] = [changes?.added, changes?.changed, changes?.removed].map((list) =>
    list?.filter((it) => it.name === name),
  );
  if (added.length + changed.length + removed.length === 0) return undefined;
  return { added, changed, removed, addedCount: added.length, changedCount: changed.length, removedCount: removed.length };
}
