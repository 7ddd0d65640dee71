import { readStageLabels } from "../app/labels.ts";
import { getTrackedRef } from "../fleet/tracked-ref.ts";
import type { DesiredContent } from "../message/history/bundles-report.ts";
import { isRemovalRollout } from "../message/is-removal.ts";
import type { Message } from "../message/message.ts";
import { timingDefaults } from "../notification/resolving/defaults.ts";
import type { Rule } from "../notification/rule.ts";
import { recordHistoryContent, markContentChange } from "./content-changes.ts";
import { type CurrentCommit, type PastRollout, type RolloutHistory, noCause } from "./rollout-history.ts";
import { getHistoryDetails, updateRollouts, toRunningCommit, getMessageVersions, endNewestRollout } from "./update-rollouts.ts";
import { describeWaitCause } from "./current-health.ts";
import type { Version } from "../fleet/version.ts";

export interface HistoryInput {
  readonly message: Message;
  readonly rule: Pick<Rule, "target" | "targets" | "isGranted">;
  /** Identifies the writing stream. It differs between any two streams, also of two installations. */
  readonly writer: string;
}

/** Applies a message to the history of a GitRepo, or of one of its bundles; null if the message has no information for it. */
export function updateHistoryState(
  before: RolloutHistory | null,
  input: HistoryInput,
  content: DesiredContent = {},
): RolloutHistory | null {
  const message = before === null ? input.message : markContentChange(input.message, before, content);
  const apply = isRemovalRollout(message.rollout) ? applyAppRemoval : applyChange;
  const after = apply(before, { ...input, message });
  return after && recordHistoryContent(setShownVersions(after, message), { before, message, content });
}

/**
 * Sets the versions to show. There are none if Fleet's Job has uninstalled the only bundle and then failed: nothing runs then,
 * although no removal has succeeded.
 */
function setShownVersions(history: RolloutHistory, { rollout: { failure, bundles } }: Message): RolloutHistory {
  const { current, running, rollouts } = history;
  const isUninstalled = bundles === 0 && failure?.uninstalled !== undefined;
  const adjust = <Item extends Pick<CurrentCommit, "versions">>(it: Item) =>
    isUninstalled ? { ...it, versions: undefined } : sortUpdatedImagesFirst(it, rollouts);
  return { ...history, current: adjust(current), running: running && adjust(running) };
}

function applyChange(before: RolloutHistory | null, { message, rule }: HistoryInput): RolloutHistory | null {
  const { event, gitRepo, rollout, createdMs } = message;
  if (event === "GitRepoRemoved") return before && markRemoved(before, message);
  const { gate, paths, clusters = before?.clusters } = getHistoryDetails(message);
  const placement = {
    labels: readStageLabels(gitRepo),
    app: gitRepo.app,
    isPinned: gitRepo.revision !== "" || undefined,
    clusters,
  } as const;
  // A repeated event may no longer match the rollout's phase, so it updates only the gate, the versions and the placement.
  if (restatesOutcome(message) && !continuesFailure(message, before?.current))
    return before?.current.commit === rollout.key.commit ? { ...updateVersions(before, message), ...placement, gate } : null;
  const rollouts = updateRollouts(before ?? { rollouts: [] }, message);
  const current = buildCurrentCommit(message, { before: before?.current, rollouts });
  return {
    namespace: gitRepo.namespace,
    gitRepo: gitRepo.name,
    target: rule.target,
    targetIndex: rule.targets.targets.findIndex((it) => it.name === rule.target),
    repo: gitRepo.repo,
    branch: getTrackedRef(gitRepo),
    paths,
    ...placement,
    isGranted: rule.isGranted,
    settleMs: getLongSettleMs(rule),
    // A history whose rollouts cannot be read begins again.
    knownSinceMs: before !== null && before.rollouts.length > 0 ? before.knownSinceMs : (rollouts[0]?.startedMs ?? createdMs),
    current,
    running: buildRunningCommit(before?.running, { current, rollouts }),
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
function getLongSettleMs({ target, targets }: HistoryInput["rule"]): number | undefined {
  return targets.targets.find((it) => it.name === target && it.timing.settleMs > timingDefaults.settleMs)?.timing.settleMs;
}

/**
 * Updates the versions of the current commit. They can become known late, for example after an upgrade, and can change when a
 * cluster joins. A deployed rollout keeps the versions that it had.
 */
function updateVersions(history: RolloutHistory, message: Message): RolloutHistory {
  const { current, running, rollouts } = history;
  const versions = getMessageVersions(message, current);
  const revise = <Item extends { readonly commit: string }>(it: Item) =>
    it.commit === current.commit ? { ...it, versions } : it;
  return {
    ...history,
    current: revise(current),
    running: running && revise(running),
    rollouts: rollouts.map((it, index) =>
      index === 0 && (it.versions === undefined || it.deployedMs === undefined) ? revise(it) : it,
    ),
  };
}

interface CurrentSources {
  /** The current commit before the message. */
  readonly before: CurrentCommit | undefined;
  /** The rollouts after the message. */
  readonly rollouts: readonly PastRollout[];
}

function buildCurrentCommit(message: Message, { before, rollouts }: CurrentSources): CurrentCommit {
  const { event, rollout, createdMs } = message;
  const facts = getCommitFacts(message, { before, rollouts });
  const { outcome, startedMs = createdMs, deployedMs = createdMs, failure } = rollouts[0] ?? {};
  if (rollout.phase === "ready") return { ...facts, state: "deployed", sinceMs: failure?.untilMs ?? deployedMs, cause: "" };
  if (rollout.phase === "failed") {
    const { sinceMs = createdMs, cause = "", causeFields } = failure ?? {};
    return { ...facts, state: outcome === "degraded" ? outcome : "failed", sinceMs, cause, causeFields };
  }
  if (before !== undefined && isStaleProgress(message, before)) return before;
  const isWaiting = event === "GitRepoWaiting";
  const sinceMs = outcome === "deploying" ? startedMs : Math.min(rollout.startedMs, createdMs);
  const cause = isWaiting ? describeWaitCause(rollout, message.apps) : noCause;
  return { ...facts, state: isWaiting ? "waiting" : "deploying", sinceMs, ...cause };
}

/** What describes the message's commit in any state. The history supplies a title or versions that are missing in the message. */
function getCommitFacts(
  message: Message,
  { before, rollouts }: CurrentSources,
): Omit<CurrentCommit, "state" | "sinceMs" | "cause"> {
  const { commit } = message.rollout.key;
  const { total, ready, failed, offline } = message.rollout.clusters;
  const isSame = before?.commit === commit;
  const title =
    getHistoryDetails(message).title || (isSame ? before.title : (rollouts.find((it) => it.commit === commit)?.title ?? ""));
  const versions = getMessageVersions(message, isSame || getHistoryDetails(message).change === "none" ? before : undefined);
  return { commit, title, versions, lastChange: rollouts[0]?.lastChange, clusters: { total, ready, failed, offline } };
}

/**
 * True if the history already has a later state of this commit than the progress message. After a crash, a stream may report the
 * start of a rollout that already has its outcome. A wait for failing Pods (`causeId`) may still replace an earlier wait.
 */
function isStaleProgress({ event, rollout }: Message, { commit, state }: CurrentCommit): boolean {
  const updatesWaitCause = event === "GitRepoWaiting" && state === "waiting" && rollout.causeId !== undefined;
  return commit === rollout.key.commit && state !== "removed" && state !== "deploying" && !updatesWaitCause;
}

function buildRunningCommit(
  before: RolloutHistory["running"],
  { current, rollouts }: Pick<RolloutHistory, "current" | "rollouts">,
): RolloutHistory["running"] {
  const ran = rollouts.find((it) => (it.deployedMs ?? it.removedMs) !== undefined);
  if (ran?.deployedMs === undefined || ran.removedMs !== undefined) return before;
  if (current.state === "deployed") return toRunningCommit(current, ran.deployedMs);
  // `before` may be a later commit that changed nothing, and so has no rollout.
  return toRunningCommit(ran.deployedMs === before?.sinceMs ? before : ran, ran.deployedMs);
}

/** A rollout that removes the app from the target is deployed and removed at the same time. */
function applyAppRemoval(before: RolloutHistory | null, input: HistoryInput): RolloutHistory | null {
  if (before?.current.state === "removed") return before;
  const after = applyChange(before, input);
  return after && markRemoved({ ...after, deletedMs: after.rollouts[0]?.deployedMs }, input.message);
}

function markRemoved(before: RolloutHistory, message: Message): RolloutHistory {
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
    rollouts: endNewestRollout(before.rollouts, message).map((it, index) => (index === 0 ? { ...it, removedMs: deletedMs } : it)),
  };
}

/** Lists first the images that were updated by the last rollout that updated any, and sets their `isMoved` for scripts. */
export function sortUpdatedImagesFirst<Item extends { readonly versions?: readonly Version[] | undefined }>(
  item: Item,
  rollouts: readonly Pick<PastRollout, "changes">[],
): Item {
  const all = item.versions?.map(({ isMoved: _isMoved, ...it }) => it) ?? [];
  const images = all.filter((it) => it.kind === "image");
  if (new Set(images.map((it) => it.name)).size < 2) return item;
  const replacements = rollouts.map(({ changes }) => changes?.changed.flatMap((it) => it.images ?? []).filter((it) => it.before));
  const last = replacements.find((it) => it?.length) ?? [];
  const updated = images.filter(({ name, version }) => last.some((it) => it.name === name && it.after === version));
  const versions = [
    ...all.filter((it) => it.kind !== "image"),
    ...updated.map((it) => ({ ...it, isMoved: true })),
    ...images.filter((it) => !updated.includes(it)),
  ];
  return { ...item, versions };
}
