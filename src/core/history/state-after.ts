import { stageLabelsOf } from "../app/labels.ts";
import { followedBranch } from "../fleet/followed-branch.ts";
import type { Content } from "../message/history/bundles-report.ts";
import { isRemoval } from "../message/is-removal.ts";
import type { Message } from "../message/message.ts";
import { timingDefaults } from "../notification/resolving/defaults.ts";
import type { Rule } from "../notification/rule.ts";
import { withContent, withOtherContent } from "./content-after.ts";
import { type CurrentCommit, type PastRollout, type RolloutHistory, noCause } from "./rollout-history.ts";
import { detailsOf, rolloutsAfter, runningAs, versionsIn, withNewestEnded } from "./rollouts-after.ts";
import { causeOfWait } from "./present-health.ts";
import type { Version } from "../fleet/version.ts";

export interface Told {
  readonly message: Message;
  readonly rule: Pick<Rule, "target" | "targets" | "isGranted">;
  /** Identifies the writing stream. It differs between any two streams, also of two installations. */
  readonly writer: string;
}

/** The history of a GitRepo, or of one of its bundles, after a message about it; null if the message says nothing of it. */
export function stateAfter(before: RolloutHistory | null, told: Told, content: Content = {}): RolloutHistory | null {
  const message = before === null ? told.message : withOtherContent(told.message, before, content);
  const after = (isRemoval(message.rollout) ? emptied : changed)(before, { ...told, message });
  return after && withContent(withShownVersions(after, message), { before, message, content });
}

/**
 * Sets the versions to show. There are none if Fleet's Job has uninstalled the only bundle and then failed: nothing runs then,
 * although no removal has succeeded.
 */
function withShownVersions(history: RolloutHistory, { rollout: { failure, bundles } }: Message): RolloutHistory {
  const { current, running, rollouts } = history;
  const isUninstalled = bundles === 0 && failure?.uninstalled !== undefined;
  const shown = <Known extends Pick<CurrentCommit, "versions">>(it: Known) =>
    isUninstalled ? { ...it, versions: undefined } : withMovedFirst(it, rollouts);
  return { ...history, current: shown(current), running: running && shown(running) };
}

function changed(before: RolloutHistory | null, { message, rule }: Told): RolloutHistory | null {
  const { event, gitRepo, rollout, createdMs } = message;
  if (event === "GitRepoRemoved") return before && removed(before, message);
  const { gate, paths, clusters = before?.clusters } = detailsOf(message);
  const placement = {
    labels: stageLabelsOf(gitRepo),
    app: gitRepo.app,
    isPinned: gitRepo.revision !== "" || undefined,
    clusters,
  } as const;
  // An old event may not match the rollout's phase. Only the gate, the versions and the placement are news.
  if (restatesOutcome(message) && !continuesFailure(message, before?.current))
    return before?.current.commit === rollout.key.commit ? { ...withVersions(before, message), ...placement, gate } : null;
  const rollouts = rolloutsAfter(before ?? { rollouts: [] }, message);
  const current = currentOf(message, { before: before?.current, rollouts });
  return {
    namespace: gitRepo.namespace,
    gitRepo: gitRepo.name,
    target: rule.target,
    targetIndex: rule.targets.targets.findIndex((it) => it.name === rule.target),
    repo: gitRepo.repo,
    branch: followedBranch(gitRepo),
    paths,
    ...placement,
    isGranted: rule.isGranted,
    settleMs: longSettleMsOf(rule),
    // A history whose rollouts cannot be read begins again.
    knownSinceMs: before !== null && before.rollouts.length > 0 ? before.knownSinceMs : (rollouts[0]?.startedMs ?? createdMs),
    current,
    running: runningOf(before?.running, { current, rollouts }),
    gate,
    rollouts,
  };
}

/** True if the message repeats an outcome that was already reported. */
function restatesOutcome({ isRestated, event }: Message): boolean {
  return isRestated === true && event !== "GitRepoDeploying" && event !== "GitRepoWaiting";
}

/** True if the history has this commit's failure already. The failure can still get other clusters and another cause. */
function continuesFailure({ rollout }: Message, current: CurrentCommit | undefined): boolean {
  const { commit, state } = current ?? {};
  return rollout.phase === "failed" && commit === rollout.key.commit && (state === "failed" || state === "degraded");
}

/** The target's settle time; undefined unless it is longer than the default. */
function longSettleMsOf({ target, targets }: Told["rule"]): number | undefined {
  return targets.targets.find((it) => it.name === target && it.timing.settleMs > timingDefaults.settleMs)?.timing.settleMs;
}

/**
 * Updates the versions of the current commit. They can become known late, for example after an upgrade, and can change when a
 * cluster joins. A deployed rollout keeps the versions that it had.
 */
function withVersions(history: RolloutHistory, message: Message): RolloutHistory {
  const { current, running, rollouts } = history;
  const versions = versionsIn(message, current);
  const revised = <Named extends { readonly commit: string }>(it: Named) =>
    it.commit === current.commit ? { ...it, versions } : it;
  return {
    ...history,
    current: revised(current),
    running: running && revised(running),
    rollouts: rollouts.map((it, index) =>
      index === 0 && (it.versions === undefined || it.deployedMs === undefined) ? revised(it) : it,
    ),
  };
}

interface CurrentSources {
  /** The current commit before the message. */
  readonly before: CurrentCommit | undefined;
  /** The rollouts after the message. */
  readonly rollouts: readonly PastRollout[];
}

function currentOf(message: Message, { before, rollouts }: CurrentSources): CurrentCommit {
  const { event, rollout, createdMs } = message;
  const known = commitFactsOf(message, { before, rollouts });
  const { outcome, startedMs = createdMs, deployedMs = createdMs, failure } = rollouts[0] ?? {};
  if (rollout.phase === "ready") return { ...known, state: "deployed", sinceMs: failure?.untilMs ?? deployedMs, cause: "" };
  if (rollout.phase === "failed") {
    const { sinceMs = createdMs, cause = "", causeFields } = failure ?? {};
    return { ...known, state: outcome === "degraded" ? outcome : "failed", sinceMs, cause, causeFields };
  }
  if (before !== undefined && isStaleProgress(message, before)) return before;
  const isWaiting = event === "GitRepoWaiting";
  const sinceMs = outcome === "deploying" ? startedMs : Math.min(rollout.startedMs, createdMs);
  const cause = isWaiting ? causeOfWait(rollout, message.apps) : noCause;
  return { ...known, state: isWaiting ? "waiting" : "deploying", sinceMs, ...cause };
}

/** What describes the message's commit in any state. The history supplies a title or versions that the message lacks. */
function commitFactsOf(
  message: Message,
  { before, rollouts }: CurrentSources,
): Omit<CurrentCommit, "state" | "sinceMs" | "cause"> {
  const { commit } = message.rollout.key;
  const { total, ready, failed, offline } = message.rollout.clusters;
  const isSame = before?.commit === commit;
  const title = detailsOf(message).title || (isSame ? before.title : (rollouts.find((it) => it.commit === commit)?.title ?? ""));
  const versions = versionsIn(message, isSame || detailsOf(message).change === "none" ? before : undefined);
  return { commit, title, versions, lastChange: rollouts[0]?.lastChange, clusters: { total, ready, failed, offline } };
}

/** True if the history is past this progress message. After a crash, a stream may begin a rollout again that has its outcome. */
function isStaleProgress({ event, rollout }: Message, { commit, state }: CurrentCommit): boolean {
  const hasNewCause = event === "GitRepoWaiting" && state === "waiting" && rollout.causeId !== undefined;
  return commit === rollout.key.commit && state !== "removed" && state !== "deploying" && !hasNewCause;
}

function runningOf(
  before: RolloutHistory["running"],
  { current, rollouts }: Pick<RolloutHistory, "current" | "rollouts">,
): RolloutHistory["running"] {
  const ran = rollouts.find((it) => (it.deployedMs ?? it.removedMs) !== undefined);
  if (ran?.deployedMs === undefined || ran.removedMs !== undefined) return before;
  return runningAs(current.state === "deployed" ? current : ran.deployedMs === before?.sinceMs ? before : ran, ran.deployedMs);
}

/** A rollout that takes the app off the target is deployed and removed in the same moment. */
function emptied(before: RolloutHistory | null, told: Told): RolloutHistory | null {
  if (before?.current.state === "removed") return before;
  const after = changed(before, told);
  return after && removed({ ...after, deletedMs: after.rollouts[0]?.deployedMs }, told.message);
}

function removed(before: RolloutHistory, message: Message): RolloutHistory {
  const { deletedMs = message.createdMs } = before;
  const clusters = { total: 0, ready: 0, failed: 0, offline: 0 };
  return {
    ...before,
    current: {
      ...before.current,
      state: "removed",
      versions: undefined,
      groups: undefined,
      sinceMs: deletedMs,
      clusters,
      ...noCause,
    },
    running: undefined,
    gate: undefined,
    deletedMs,
    rollouts: withNewestEnded(before.rollouts, message).map((it, index) => (index === 0 ? { ...it, removedMs: deletedMs } : it)),
  };
}

/** Lists first the images that were updated by the last rollout that updated any, and sets their `isMoved` for scripts. */
export function withMovedFirst<Known extends { readonly versions?: readonly Version[] | undefined }>(
  known: Known,
  rollouts: readonly Pick<PastRollout, "changes">[],
): Known {
  const all = known.versions?.map(({ isMoved: _isMoved, ...it }) => it) ?? [];
  const images = all.filter((it) => it.kind === "image");
  if (new Set(images.map((it) => it.name)).size < 2) return known;
  const replacements = rollouts.map(({ changes }) => changes?.changed.flatMap((it) => it.images ?? []).filter((it) => it.before));
  const last = replacements.find((it) => it?.length) ?? [];
  const moved = images.filter(({ name, version }) => last.some((it) => it.name === name && it.after === version));
  const versions = [
    ...all.filter((it) => it.kind !== "image"),
    ...moved.map((it) => ({ ...it, isMoved: true })),
    ...images.filter((it) => !moved.includes(it)),
  ];
  return { ...known, versions };
}
