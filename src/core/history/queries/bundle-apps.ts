import { type BundleSource, groupBundlesByApp } from "../../app/same-bundle.ts";
import type { BundleNames } from "../../message/history/bundles-report.ts";
import { shortenSha } from "../../message/sentences/names.ts";
import { expandBundleHistory } from "../bundle-history.ts";
import type { BundleHistory, RolloutHistory } from "../rollout-history.ts";
import {
  type HistoryApp,
  type AppMember,
  type HistoryStage,
  type LiveStageStatus,
  buildHistoryApp,
  applyStoredAppNames,
  getSourceKey,
  hasHistoryEnded,
  sortAppsBySeverity,
  toAppMember,
  restrictToStages,
} from "./apps.ts";
import { listStageOfflineClusters } from "./offline-clusters.ts";

// `buildGitRepoApps` makes one app of each group of GitRepos. This file splits those by bundle: if the GitRepos shop-staging and
// shop-prod both have the bundles `web` and `db`, the app `shop` becomes the apps `web` and `db`, each with two stages. The
// `parent` of a bundle's history is the history of its GitRepo.

const bundleHistoryCache = new WeakMap<RolloutHistory, readonly RolloutHistory[]>();

/** The histories of a GitRepo's several bundles on one target. A GitRepo that has ended has none: it is one row again. */
export function listBundleHistories(parent: RolloutHistory): readonly RolloutHistory[] {
  const histories =
    bundleHistoryCache.get(parent) ??
    (hasHistoryEnded(parent) ? [] : (parent.bundles ?? [])).map((it) => expandBundleHistory(it, parent));
  bundleHistoryCache.set(parent, histories);
  return histories;
}

/**
 * The apps that users see: one for each bundle, with its stages in all GitRepos. `gitRepoApps` is the result of
 * `buildGitRepoApps`. A GitRepo of one bundle keeps its app from there, unless another GitRepo has that bundle among several. A
 * GitRepo with the label `signalman.dev/app` keeps its app too, unless `splitsLabelled`.
 */
export function buildBundleApps(
  gitRepoApps: readonly HistoryApp[],
  { splitsLabelled } = { splitsLabelled: false },
): readonly HistoryApp[] {
  const stages = gitRepoApps
    .flatMap((gitRepoApp) => gitRepoApp.stages.map((stage) => ({ gitRepoApp, stage })))
    .filter(({ stage: { history } }) => splitsLabelled || history.labels?.app === undefined);
  if (!stages.some((it) => isSplitByBundle(it.stage))) return gitRepoApps;
  const guessed = groupBundlesByApp(excludeMovedBundles(buildBundleMembers(stages)));
  const parentStages = new Map(stages.map(({ stage }) => [stage.history, stage]));
  const getParentStage = (history: RolloutHistory) => parentStages.get(history.parent ?? history) as HistoryStage;
  const needsOwnApp = (history: RolloutHistory) => history.parent !== undefined || isSplitByBundle(getParentStage(history));
  const apps = applyStoredAppNames(guessed, (it) => it.bundle.app)
    .filter((group) => group.some(({ source }) => source.targets.some(needsOwnApp)))
    .map((group) => group.map(({ source, app }) => ({ source, app: { ...app, stage: app.stage ?? source.gitRepoApp.stage } })))
    .map((group) => buildHistoryApp(group, (history) => deriveLiveStatus(history, getParentStage(history))));
  const replacedHistories = new Set(apps.flatMap((app) => app.stages.map(({ history }) => history.parent ?? history)));
  const others = gitRepoApps.flatMap((app) =>
    restrictToStages(
      app,
      app.stages.filter((it) => !replacedHistories.has(it.history)),
    ),
  );
  return sortAppsBySeverity([...apps, ...others]);
}

/** True if the GitRepo has several bundles, or its only bundle has an app name or a stage of its own. */
function isSplitByBundle({ history, named }: HistoryStage): boolean {
  const own = hasHistoryEnded(history) ? undefined : history.bundle?.app;
  return listBundleHistories(history).length > 0 || (own !== undefined && (own.name !== named?.name || own.stage !== undefined));
}

/** One bundle of one GitRepo, with the histories of its targets. */
type BundleMember = AppMember & BundleSource & { readonly bundle: BundleNames };

function buildBundleMembers(
  stages: readonly { readonly gitRepoApp: HistoryApp; readonly stage: HistoryStage }[],
): readonly BundleMember[] {
  const parts = stages.flatMap(({ gitRepoApp, stage: { history: parent, named = { name: gitRepoApp.name } } }) => {
    const hasSiblings = gitRepoApp.stages.some((it) => getSourceKey(it.history) !== getSourceKey(parent));
    const histories = [parent, ...listBundleHistories(parent)];
    return histories.flatMap((history) => (history.bundle ? { history, bundle: history.bundle, named, hasSiblings } : []));
  });
  return [...Map.groupBy(parts, (it) => `${getSourceKey(it.history)} ${it.bundle.name}`)]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, same]) => {
      const member = toAppMember(same.map((it) => it.history));
      const [{ bundle, named, hasSiblings }] = same as [(typeof parts)[number]];
      const clusters = () => member.targets.flatMap((it) => (hasHistoryEnded(it) ? [] : (it.clusters ?? [])));
      const clusterKeys = () => clusters().map((it) => it.key ?? `${member.namespace}/${it.name}`);
      return { ...member, bundle: member.bundle ?? bundle, gitRepoApp: named, hasSiblings, clusterKeys };
    });
}

/** Excludes a removed bundle whose app runs as another bundle after its folder was moved. Both would compete for one name. */
function excludeMovedBundles(members: readonly BundleMember[]): readonly BundleMember[] {
  const toKey = (it: BundleMember) => `${getSourceKey(it)} ${it.bundle.shortName} ${it.bundle.releaseNamespace}`;
  const isGone = (it: BundleMember) => it.targets.every((one) => hasHistoryEnded(one) || one.current.clusters.total === 0);
  const running = new Set(members.filter((it) => !isGone(it)).map(toKey));
  return members.filter((it) => !isGone(it) || !running.has(toKey(it)));
}

/** The live status of a bundle, derived from the stage of its GitRepo. */
function deriveLiveStatus(history: RolloutHistory, parent: HistoryStage): LiveStageStatus {
  const lastCheckins = new Map(parent.offlineClusters?.map((it) => [it.key, it.lastSeenMs]));
  return {
    ...getBundleLiveStatus(history, { ...parent, ...parent.inFleet }),
    applyError: parent.applyError,
    offlineClusters: listStageOfflineClusters(history, lastCheckins),
  };
}

/**
 * What Fleet's live status means for one bundle. That status is about the whole GitRepo, so a problem that no bundle's history
 * explains may belong to any bundle.
 */
function getBundleLiveStatus(history: RolloutHistory, stage: HistoryStage): LiveStageStatus {
  const { parent, current, unreadyCause } = history;
  const { state, present, problem, unseenSinceMs } = stage;
  // The bundle is its GitRepo's only one, so the GitRepo's status applies to it.
  if (parent === undefined)
    return { ...((state === "unready" || state === "behind") && { state }), present, problem, unseenSinceMs };
  const { total } = current.clusters;
  // Fleet's count applies to one bundle only if all clusters are ready. Otherwise any bundle may be the one that is not ready.
  const base = { unseenSinceMs, present: present && present.ready === present.total ? { ready: total, total } : undefined };
  if (current.state !== "deployed") return { ...base, problem };
  if (unreadyCause !== undefined) return { unseenSinceMs, state: "unready", problem: unreadyCause };
  // This bundle's history shows no problem. What remains is whether a problem of the GitRepo may concern it anyway.
  const failure = {
    problem: `${parent.gitRepo} failed at ${shortenSha(parent.current.commit)}: ${parent.current.cause}`,
    isProblemOfParent: true,
  } as const;
  // Fleet's Job has failed without writing this Bundle, so the bundle still runs an older commit.
  if (state === "failed" && history.isSkipped === true) return { ...base, state: "behind", ...failure };
  const hasGitRepoProblem = state === "failed" || state === "unready" || (state === "behind" && problem !== undefined);
  // The GitRepo has no such problem, or the history of another bundle explains it.
  if (!hasGitRepoProblem || hasUnhealthyBundle(parent)) return { ...base, problem };
  // No bundle's history has the error of a Job that has written no Bundle, or that fails for a new folder.
  if (state === "failed") return { ...base, ...(current.commit !== parent.current.commit && { state: "behind" }), ...failure };
  // Fleet's live status contradicts the histories, either with a description of the problem or only with its counts.
  if (problem !== undefined) return { ...base, state: "behind", problem };
  return { ...base, problem: `At least one bundle of ${parent.gitRepo} is not ready` };
}

const unhealthyCache = new WeakMap<RolloutHistory, boolean>();

/** True if the history of some bundle shows why the GitRepo's commit is not deployed. */
export function hasUnhealthyBundle(parent: RolloutHistory): boolean {
  const isUnhealthy = ({ current: { state, commit }, unreadyCause, isSkipped }: BundleHistory) =>
    isSkipped === true ||
    (commit === parent.current.commit && (unreadyCause !== undefined || (state !== "deployed" && state !== "removed")));
  if (!unhealthyCache.has(parent)) unhealthyCache.set(parent, parent.bundles?.some(isUnhealthy) === true);
  return unhealthyCache.get(parent) === true;
}

/** The histories of the bundles whose name is `query`, ignoring case. With `isLoose`, the last words of a name are enough. */
export function findBundlesByName(
  query: string,
  apps: readonly HistoryApp[],
  { isLoose } = { isLoose: false },
): readonly RolloutHistory[] {
  const wanted = query.toLowerCase().replaceAll("_", "-");
  const matches = (name = "") => name === wanted || (isLoose && name.endsWith(`-${wanted}`));
  const hasName = ({ name, stages }: HistoryApp) =>
    stages.some(
      ({ history: { bundle, parent } }) =>
        (parent !== undefined || isLoose) && [name, bundle?.name, bundle?.shortName, bundle?.releaseName].some(matches),
    );
  return apps.filter(hasName).flatMap((app) => app.stages.map((it) => it.history));
}
