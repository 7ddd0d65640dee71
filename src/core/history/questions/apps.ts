import { type Named, gitRepoOf, groupedByApp } from "../../app/same-app.ts";
import { helmOpNameOf, objectNameOf, helmOpRecordName } from "../../fleet/helm-op.ts";
import type { AppName } from "../../fleet/record.ts";
import type { CurrentCommit, CurrentState, RolloutHistory, RunningCommit } from "../rollout-history.ts";
import { type Present, nothingPresent } from "./present.ts";
import { type StageInFleet, stageInFleet } from "./stage-in-fleet.ts";
import { type StageName, stageNamesOf } from "./stage-names.ts";
import { inStageOrder } from "./stage-order.ts";
import { type SilentCluster, silentClustersOf } from "./silent-clusters.ts";

/**
 * What a team calls an app: a bundle with its targets, or the bundles of its stages (bundle-apps.ts). `appsOf` treats each
 * GitRepo as one bundle.
 */
export interface App {
  /** The namespace of the app's first stage. */
  readonly namespace: string;
  readonly name: string;
  /** In the order in which a change passes them. Never empty. */
  readonly stages: readonly Stage[];
  /** The worst state among its stages. */
  readonly state: StageState;
}

export type StageState = CurrentState | NonNullable<StageInFleet["state"]> | "silent";

/** `present` and `trouble` are absent if the reader may not see GitRepos. */
export interface Stage extends Omit<StageInFleet, "state">, StageName {
  /** The app's name, and the stage's name as a label, a GitRepo's name or a folder gives it. */
  readonly named?: AppName | undefined;
  readonly history: RolloutHistory;
  readonly state: StageState;
  /** See `Placed.step`. */
  readonly step: string;
  /** Set if the process that writes the stage's history is not running. Nothing is known of the time after this. */
  readonly unseenSinceMs?: number | undefined;
  /** Absent if none of its clusters is known to be silent. */
  readonly silent?: readonly SilentCluster[] | undefined;
  /** The stage as Fleet shows it, if silent clusters have changed `state` or `present`. */
  readonly inFleet?: Pick<Stage, "state" | "present"> | undefined;
  /** Set in the answer about one cluster. `state` and `present` are then that cluster's. */
  readonly onCluster?: OnCluster | undefined;
}

/** What is known of a stage on one of its clusters. */
export interface OnCluster {
  readonly name: string;
  /** The commit that the cluster runs, if known. During a rollout it is the last commit that reached every cluster. */
  readonly runs: RunningCommit | CurrentCommit | undefined;
  /** How the cluster differs from its stage; "" if it does not. */
  readonly remark: string;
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

export function worstOf(states: readonly StageState[]): StageState {
  return worstFirst.find((it) => states.includes(it)) ?? "removed";
}

/** The app with only these stages, as a list for `flatMap`; empty if there are no stages. */
export function withStages(app: App, stages: readonly Stage[]): readonly App[] {
  return stages.length === 0 ? [] : [{ ...app, stages, state: worstOf(stages.map((it) => it.state)) }];
}

/** Apps in trouble come first, and deleted ones last. Apps of the same state are sorted by namespace and name. */
export function inTroubleOrder(apps: readonly App[]): readonly App[] {
  return apps.toSorted(
    (one, other) =>
      worstFirst.indexOf(one.state) - worstFirst.indexOf(other.state) ||
      compare(one.namespace, other.namespace) ||
      compare(objectNameOf(one.name), objectNameOf(other.name)),
  );
}

export function appsOf(histories: readonly RolloutHistory[], present: Present = nothingPresent): readonly App[] {
  const sorted = histories.toSorted(
    (one, other) =>
      compare(gitRepoOf(one), gitRepoOf(other)) || one.targetIndex - other.targetIndex || compare(one.target, other.target),
  );
  const members = [...Map.groupBy(sorted, gitRepoOf).values()].map(memberOf);
  const groups = asStored(groupedByApp(members), (it) => it.app);
  return inTroubleOrder(groups.map((it) => appOf(it, (history, live) => presentOf(history, live, present))));
}

/** The apps without their former targets. A former target's history is no longer written, while another of its GitRepo is. */
export function presentAppsOf(histories: readonly RolloutHistory[], present?: Present): readonly App[] {
  const former = new Set(formerAmong(histories));
  return appsOf(
    histories.filter((it) => !former.has(it)),
    present,
  );
}

/** The histories of former targets, such as that of all clusters together before they had stages. */
export function formerAmong(histories: readonly RolloutHistory[]): readonly RolloutHistory[] {
  const isKept = (history: RolloutHistory) => history.current.state !== "unknown";
  const kept = new Set(histories.filter(isKept).map(gitRepoOf));
  return histories.filter((it) => !isKept(it) && kept.has(gitRepoOf(it)));
}

/** The former histories of all clusters together, of the GitRepos that these histories are about. */
export function formerWholesOf(
  histories: readonly RolloutHistory[],
  former: readonly RolloutHistory[],
): readonly RolloutHistory[] {
  const gitRepos = new Set(histories.map(gitRepoOf));
  return former.filter((it) => it.target === "" && gitRepos.has(gitRepoOf(it)));
}

export { gitRepoOf };

/** True if nothing runs on the stage, or nobody knows what does. */
export function hasEnded({ current }: RolloutHistory): boolean {
  return current.state === "removed" || current.state === "unknown";
}

export type Member = ReturnType<typeof memberOf>;

/**
 * A GitRepo with the histories of its targets. A live history describes it, since an ended one may have old labels or folders.
 */
export function memberOf(targets: readonly RolloutHistory[]) {
  const shown = targets.reduce((one, other) => (hasEnded(one) && !hasEnded(other) ? other : one));
  const { namespace, gitRepo, repo, branch, paths, isPinned, isGranted, labels, app, bundle } = shown;
  const isDivided = shown.whole !== undefined || shown.bundleCount !== undefined;
  const hasGate = targets.some((it) => it.gate !== undefined);
  return { namespace, gitRepo, repo, branch, paths, isPinned, isGranted, labels, app, isDivided, hasGate, targets, bundle };
}

/** What a reader knows of a stage beside its history. */
export type StagePresent = StageInFleet & Pick<Stage, "unseenSinceMs" | "silent">;

function presentOf(
  history: RolloutHistory,
  live: readonly RolloutHistory[],
  { counts, silent, silentClusters }: Present,
): StagePresent {
  const writer = silent.find((it) => it.lease === history.lease);
  const fleet = counts.get(gitRepoOf(history));
  return {
    ...(fleet && stageInFleet(history, live, fleet)),
    silent: silentClustersOf(history, silentClusters),
    ...(writer !== undefined && { unseenSinceMs: writer.lastSeenMs ?? history.current.sinceMs }),
  };
}

/**
 * Replaces each guessed app name by the stored name, if there is one. A guessed group is split if its members' names then differ,
 * so that readers show the same apps as the messages.
 */
export function asStored<Source>(
  guessed: readonly (readonly Named<Source>[])[],
  storedOf: (source: Source) => AppName | undefined,
): readonly (readonly Named<Source>[])[] {
  return guessed.flatMap((group) => {
    const named = group.map(({ source, app }) => ({ source, app: storedOf(source) ?? app }));
    return [...Map.groupBy(named, (it) => it.app.name.toLowerCase()).values()];
  });
}

export function appOf(
  named: readonly Named<Member>[],
  presentOf: (history: RolloutHistory, live: readonly RolloutHistory[]) => StagePresent,
): App {
  const members = named.map(({ source, app }) => ({ ...source, app }));
  const names = stageNamesOf(members.flatMap(({ targets, app }) => targets.map((history) => ({ history, stage: app.stage }))));
  const stages = inStageOrder(members).flatMap(({ member, step }) => {
    const live = member.targets.filter((it) => !hasEnded(it));
    return member.targets.map((history) =>
      withSilence({
        name: "",
        ...names.get(history),
        named: member.app,
        history,
        state: history.current.state,
        step,
        ...(!hasEnded(history) && presentOf(history, live)),
      }),
    );
  });
  const { name = "" } = members[0]?.app ?? {};
  const isOfHelmOps = members.every((it) => helmOpNameOf(it.gitRepo) !== null && it.labels?.app === undefined);
  const state = worstOf(stages.map((it) => it.state));
  return { namespace: stages[0]?.history.namespace ?? "", name: isOfHelmOps ? helmOpRecordName(name) : name, stages, state };
}

/**
 * Does not count a silent cluster as ready. If all are silent, nobody knows whether what was deployed still runs. `total` is the
 * number of clusters that the stage is about.
 */
export function withSilence({ silent = [], ...stage }: Stage, total = stage.history.current.clusters.total): Stage {
  if (silent.length === 0) return stage;
  const { state, present } = stage;
  return {
    ...stage,
    state: state === "deployed" && silent.length >= total ? "silent" : state,
    present: present && { ...present, ready: Math.max(0, Math.min(present.ready, present.total - silent.length)) },
    silent,
    inFleet: { state, present },
  };
}

/** `localeCompare` would load collation data, and sort differently on each machine. */
function compare(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}
