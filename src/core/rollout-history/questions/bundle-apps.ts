import { shortSha } from "../../message/names.ts";
import { historyOfBundle } from "../bundle-history.ts";
import type { BundleHistory, RolloutHistory } from "../rollout-history.ts";
import {
  type App,
  type Stage,
  type StagePresent,
  appOf,
  gitRepoOf,
  hasEnded,
  inTroubleOrder,
  memberOf,
  withStages,
} from "./apps.ts";
import { groupedByBundle } from "./same-bundle.ts";

const ofBundles = new WeakMap<RolloutHistory, readonly RolloutHistory[]>();

/** The histories of a GitRepo's several bundles on one target. A GitRepo that has ended has none: it is one row again. */
export function bundlesIn(whole: RolloutHistory): readonly RolloutHistory[] {
  const known = ofBundles.get(whole) ?? (hasEnded(whole) ? [] : (whole.bundles ?? [])).map((it) => historyOfBundle(it, whole));
  ofBundles.set(whole, known);
  return known;
}

/**
 * The apps that people are shown: one for each bundle, with the stages that it has in all GitRepos. `gitRepoApps` are those of
 * `appsOf`. A GitRepo of one bundle stays as it is there, unless another GitRepo has that bundle among several. So does one that a
 * label calls an app, unless `dividesLabelled`.
 */
export function bundleAppsOf(gitRepoApps: readonly App[], { dividesLabelled } = { dividesLabelled: false }): readonly App[] {
  const stages = gitRepoApps
    .flatMap((gitRepoApp) => gitRepoApp.stages.map((stage) => ({ gitRepoApp, stage })))
    .filter(({ stage: { history } }) => dividesLabelled || history.labels?.app === undefined);
  if (stages.every((it) => bundlesIn(it.stage.history).length === 0)) return gitRepoApps;
  const parts = stages.flatMap(({ gitRepoApp, stage: { history: whole } }) =>
    [whole, ...bundlesIn(whole)].flatMap((history) => (history.bundle ? { gitRepoApp, history, bundle: history.bundle } : [])),
  );
  const members = [...Map.groupBy(parts, (it) => `${gitRepoOf(it.history)} ${it.bundle.name}`)]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .flatMap(([, same]) =>
      same.slice(0, 1).map(({ gitRepoApp, bundle }) => ({ ...memberOf(same.map((it) => it.history)), gitRepoApp, bundle })),
    );
  const wholes = new Map(stages.map(({ stage }) => [stage.history, stage]));
  const apps = groupedByBundle(members)
    .filter((it) => it.members.some(({ targets }) => targets[0]?.whole !== undefined))
    .map((it) => appOf(it, (history) => presentOfBundle(history, wholes.get(history.whole ?? history) as Stage)));
  const divided = new Set(apps.flatMap((app) => app.stages.map(({ history }) => history.whole ?? history)));
  const others = gitRepoApps.flatMap((app) =>
    withStages(
      app,
      app.stages.filter((it) => !divided.has(it.history)),
    ),
  );
  return inTroubleOrder([...apps, ...others]);
}

/** Fleet's status counts whole GitRepos. Trouble that it shows, and that no bundle's history has, may be any bundle's. */
function presentOfBundle(history: RolloutHistory, stage: Stage): StagePresent {
  const { whole, current, unreadyCause } = history;
  const { state, present, trouble, unseenSinceMs } = stage;
  if (whole === undefined)
    return { ...((state === "unready" || state === "behind") && { state }), present, trouble, unseenSinceMs };
  const { total } = current.clusters;
  const known = { unseenSinceMs, present: present && present.ready === present.total ? { ready: total, total } : undefined };
  if (current.state !== "deployed") return { ...known, trouble };
  if (unreadyCause !== undefined) return { unseenSinceMs, state: "unready", trouble: unreadyCause };
  const isBehindFleet = trouble !== undefined && (state === "behind" || state === "unready");
  if (isBehindFleet && !hasUnwellBundle(whole)) return { ...known, state: "behind", trouble };
  // A Job that fails keeps every bundle from the new commit.
  if (state === "failed" && !hasUnwellBundle(whole))
    return {
      ...known,
      state: "behind",
      trouble: `${whole.gitRepo} fails at ${shortSha(whole.current.commit)}: ${whole.current.cause}`,
    };
  const isUnexplained = state === "unready" && !hasUnwellBundle(whole);
  return { ...known, trouble: isUnexplained ? `Some bundle of ${whole.gitRepo} is not ready now` : trouble };
}

const unwell = new WeakMap<RolloutHistory, boolean>();

/** True if a bundle's own row shows why the GitRepo's commit is not deployed. */
export function hasUnwellBundle(whole: RolloutHistory): boolean {
  const isUnwell = ({ current: { state, commit }, unreadyCause }: BundleHistory) =>
    commit === whole.current.commit && (unreadyCause !== undefined || (state !== "deployed" && state !== "removed"));
  if (!unwell.has(whole)) unwell.set(whole, whole.bundles?.some(isUnwell) === true);
  return unwell.get(whole) === true;
}

/** The histories of the bundles that are called so, in any letter case. `isLoose`: the last words of a name are enough. */
export function bundlesNamed(asked: string, apps: readonly App[], { isLoose } = { isLoose: false }): readonly RolloutHistory[] {
  const wanted = asked.toLowerCase().replaceAll("_", "-");
  const fits = (name = "") => name === wanted || (isLoose && name.endsWith(`-${wanted}`));
  const isCalled = ({ name, stages }: App) =>
    stages.some(
      ({ history: { bundle, whole } }) =>
        (whole !== undefined || isLoose) && [name, bundle?.name, bundle?.shortName, bundle?.releaseName].some(fits),
    );
  return apps.filter(isCalled).flatMap((app) => app.stages.map((it) => it.history));
}
