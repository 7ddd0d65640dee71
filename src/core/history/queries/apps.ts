import { type NamedSource, getSourceKey, groupGitReposByApp } from "../../app/same-app.ts";
import { getHelmOpName, getObjectName, toHelmOpRecordName } from "../../fleet/helm-op.ts";
import type { AppName } from "../../fleet/record.ts";
import type { CurrentCommit, CurrentState, RolloutHistory, RunningCommit } from "../rollout-history.ts";
import { type LiveStatus, emptyLiveStatus } from "./live-status.ts";
import { type StageInFleet, compareStageWithFleet } from "./stage-in-fleet.ts";
import { type StageName, assignStageNames } from "./stage-names.ts";
import { sortByStageOrder } from "./stage-order.ts";
import { type OfflineCluster, listStageOfflineClusters } from "./offline-clusters.ts";

/**
 * What a team calls an app: a bundle with its targets, or the bundles of its stages (bundle-apps.ts). `buildGitRepoApps` treats
 * each GitRepo as one bundle.
 */
export interface HistoryApp {
  /** The namespace of the app's first stage. */
  readonly namespace: string;
  readonly name: string;
  /** In the order in which a change reaches them. Never empty. */
  readonly stages: readonly HistoryStage[];
  /** The worst state among its stages. */
  readonly state: StageState;
}

/** "silent": the stage was deployed, and all its clusters are offline now. */
export type StageState = CurrentState | NonNullable<StageInFleet["state"]> | "silent";

/** The live fields from `StageInFleet` are absent if the reader may not see GitRepos. */
export interface HistoryStage extends Omit<StageInFleet, "state">, StageName {
  /** The app's name, and the stage's name as a label, a GitRepo's name or a folder gives it. */
  readonly named?: AppName | undefined;
  readonly history: RolloutHistory;
  readonly state: StageState;
  /** See `OrderedMember.step`. */
  readonly step: string;
  /** Set if the process that writes the stage's history is not running. Nothing is known of the time after this. */
  readonly unseenSinceMs?: number | undefined;
  /** Absent if none of its clusters is known to be offline. */
  readonly offlineClusters?: readonly OfflineCluster[] | undefined;
  /** The stage as Fleet shows it, if offline clusters have changed `state` or `present`. */
  readonly inFleet?: Pick<HistoryStage, "state" | "present"> | undefined;
  /** Set in the result of a query for one cluster. `state` and `present` are then that cluster's. */
  readonly onCluster?: StageOnCluster | undefined;
}

/** What is known of a stage on one of its clusters. */
export interface StageOnCluster {
  readonly name: string;
  /** The commit that the cluster runs, if known. During a rollout it is the last commit that reached every cluster. */
  readonly runs: RunningCommit | CurrentCommit | undefined;
  /** How the cluster differs from its stage; "" if it does not. */
  readonly note: string;
}

const worstFirst: readonly StageState[] = [
  "failed",
  "degraded",
  "unready",
  "silent",
  "behind",
  "waiting",
  "unknown",
  "deploying",
  "deployed",
  "removed",
];

export function getWorstState(states: readonly StageState[]): StageState {
  return worstFirst.find((it) => states.includes(it)) ?? "removed";
}

/** The app with only these stages, as a list for `flatMap`; empty if there are no stages. */
export function restrictToStages(app: HistoryApp, stages: readonly HistoryStage[]): readonly HistoryApp[] {
  return stages.length === 0 ? [] : [{ ...app, stages, state: getWorstState(stages.map((it) => it.state)) }];
}

/** Unhealthy apps come first, and deleted ones last. Apps of the same state are sorted by namespace and name. */
export function sortAppsBySeverity(apps: readonly HistoryApp[]): readonly HistoryApp[] {
  return apps.toSorted(
    (one, other) =>
      worstFirst.indexOf(one.state) - worstFirst.indexOf(other.state) ||
      compareTexts(one.namespace, other.namespace) ||
      compareTexts(getObjectName(one.name), getObjectName(other.name)),
  );
}

export function buildGitRepoApps(
  histories: readonly RolloutHistory[],
  liveStatus: LiveStatus = emptyLiveStatus,
): readonly HistoryApp[] {
  const sorted = histories.toSorted(
    (one, other) =>
      compareTexts(getSourceKey(one), getSourceKey(other)) ||
      one.targetIndex - other.targetIndex ||
      compareTexts(one.target, other.target),
  );
  const members = [...Map.groupBy(sorted, getSourceKey).values()].map(toAppMember);
  const groups = applyStoredAppNames(groupGitReposByApp(members), (it) => it.app);
  return sortAppsBySeverity(groups.map((it) => buildHistoryApp(it, (history, live) => getLiveStatus(history, live, liveStatus))));
}

/**
 * The apps without their retired targets. A target is retired if its history is no longer written, while another history of its
 * GitRepo is.
 */
export function buildCurrentApps(histories: readonly RolloutHistory[], liveStatus?: LiveStatus): readonly HistoryApp[] {
  const retired = new Set(listRetiredHistories(histories));
  return buildGitRepoApps(
    histories.filter((it) => !retired.has(it)),
    liveStatus,
  );
}

/** The histories of retired targets, such as that of all clusters together before they had stages. */
export function listRetiredHistories(histories: readonly RolloutHistory[]): readonly RolloutHistory[] {
  const isWritten = (history: RolloutHistory) => history.current.state !== "unknown";
  const written = new Set(histories.filter(isWritten).map(getSourceKey));
  return histories.filter((it) => !isWritten(it) && written.has(getSourceKey(it)));
}

/** The retired histories of all clusters together, for the GitRepos that these histories are about. */
export function listRetiredAllClusterHistories(
  histories: readonly RolloutHistory[],
  retired: readonly RolloutHistory[],
): readonly RolloutHistory[] {
  const gitRepos = new Set(histories.map(getSourceKey));
  return retired.filter((it) => it.target === "" && gitRepos.has(getSourceKey(it)));
}

export { getSourceKey };

/** True if nothing runs on the stage, or it is unknown what does. */
export function hasHistoryEnded({ current }: RolloutHistory): boolean {
  return current.state === "removed" || current.state === "unknown";
}

export type AppMember = ReturnType<typeof toAppMember>;

/**
 * A GitRepo with the histories of its targets. A live history describes it, since an ended one may have old labels or folders.
 */
export function toAppMember(targets: readonly RolloutHistory[]) {
  const shown = targets.reduce((one, other) => (hasHistoryEnded(one) && !hasHistoryEnded(other) ? other : one));
  const { namespace, gitRepo, repo, branch, paths, isPinned, isGranted, labels, app, bundle } = shown;
  const isDivided = shown.parent !== undefined || shown.bundleCount !== undefined;
  const hasGate = targets.some((it) => it.gate !== undefined);
  return { namespace, gitRepo, repo, branch, paths, isPinned, isGranted, labels, app, isDivided, hasGate, targets, bundle };
}

/** The live information about a stage, in addition to its history. */
export type LiveStageStatus = StageInFleet & Pick<HistoryStage, "unseenSinceMs" | "offlineClusters">;

function getLiveStatus(
  history: RolloutHistory,
  live: readonly RolloutHistory[],
  { counts, stoppedWriters, offlineClusters }: LiveStatus,
): LiveStageStatus {
  const writer = stoppedWriters.find((it) => it.lease === history.lease);
  const fleet = counts.get(getSourceKey(history));
  return {
    ...(fleet && compareStageWithFleet(history, live, fleet)),
    offlineClusters: listStageOfflineClusters(history, offlineClusters),
    ...(writer !== undefined && { unseenSinceMs: writer.lastSeenMs ?? history.current.sinceMs }),
  };
}

/**
 * Replaces each guessed app name by the stored name, if there is one. A guessed group is split if its members' names then differ,
 * so that readers show the same apps as the messages.
 */
export function applyStoredAppNames<Source>(
  guessed: readonly (readonly NamedSource<Source>[])[],
  getStoredName: (source: Source) => AppName | undefined,
): readonly (readonly NamedSource<Source>[])[] {
  return guessed.flatMap((group) => {
    const named = group.map(({ source, app }) => ({ source, app: getStoredName(source) ?? app }));
    return [...Map.groupBy(named, (it) => it.app.name.toLowerCase()).values()];
  });
}

export function buildHistoryApp(
  named: readonly NamedSource<AppMember>[],
  getStatus: (history: RolloutHistory, live: readonly RolloutHistory[]) => LiveStageStatus,
): HistoryApp {
  const members = named.map(({ source, app }) => ({ ...source, app }));
  const names = assignStageNames(
    members.flatMap(({ targets, app }) => targets.map((history) => ({ history, stage: app.stage }))),
  );
  const stages = sortByStageOrder(members).flatMap(({ member, step }) => {
    const live = member.targets.filter((it) => !hasHistoryEnded(it));
    return member.targets.map((history) =>
      applyOfflineClusters({
        name: "",
        ...names.get(history),
        named: member.app,
        history,
        state: history.current.state,
        step,
        ...(!hasHistoryEnded(history) && getStatus(history, live)),
      }),
    );
  });
  const { name = "" } = members[0]?.app ?? {};
  // An app of only HelmOps is named `helmop/NAME`, unless a label gives its name.
  const isOfHelmOps = members.every((it) => getHelmOpName(it.gitRepo) !== null && it.labels?.app === undefined);
  const state = getWorstState(stages.map((it) => it.state));
  return { namespace: stages[0]?.history.namespace ?? "", name: isOfHelmOps ? toHelmOpRecordName(name) : name, stages, state };
}

/**
 * Does not count an offline cluster as ready. If all are offline, it is unknown whether what was deployed still runs. `total` is
 * the number of clusters that the stage is about.
 */
export function applyOfflineClusters(
  { offlineClusters = [], ...stage }: HistoryStage,
  total = stage.history.current.clusters.total,
): HistoryStage {
  if (offlineClusters.length === 0) return stage;
  const { state, present } = stage;
  return {
    ...stage,
    state: state === "deployed" && offlineClusters.length >= total ? "silent" : state,
    present: present && { ...present, ready: Math.max(0, Math.min(present.ready, present.total - offlineClusters.length)) },
    offlineClusters,
    inFleet: { state, present },
  };
}

/** `localeCompare` would load collation data, and sort differently on each machine. */
function compareTexts(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}
