import { type BundleSource, groupedByBundle } from "../../app/same-bundle.ts";
import type { BundleNames } from "../../message/history/bundles-report.ts";
import { shortSha } from "../../message/sentences/names.ts";
import { historyOfBundle } from "../bundle-history.ts";
import type { BundleHistory, RolloutHistory } from "../rollout-history.ts";
import {
  type App,
  type Member,
  type Stage,
  type StagePresent,
  appOf,
  asStored,
  gitRepoOf,
  hasEnded,
  inTroubleOrder,
  memberOf,
  withStages,
} from "./apps.ts";
import { silentClustersOf } from "./silent-clusters.ts";

const ofBundles = new WeakMap<RolloutHistory, readonly RolloutHistory[]>();

/** The histories of a GitRepo's several bundles on one target. A GitRepo that has ended has none: it is one row again. */
export function bundlesIn(whole: RolloutHistory): readonly RolloutHistory[] {
  const known = ofBundles.get(whole) ?? (hasEnded(whole) ? [] : (whole.bundles ?? [])).map((it) => historyOfBundle(it, whole));
  ofBundles.set(whole, known);
  return known;
}

/**
 * The apps that people are shown: one for each bundle, with its stages in all GitRepos. `gitRepoApps` is the result of `appsOf`.
 * A GitRepo of one bundle keeps its app from there, unless another GitRepo has that bundle among several. A GitRepo with the
 * label `signalman.dev/app` keeps its app too, unless `dividesLabelled`.
 */
export function bundleAppsOf(gitRepoApps: readonly App[], { dividesLabelled } = { dividesLabelled: false }): readonly App[] {
  const stages = gitRepoApps
    .flatMap((gitRepoApp) => gitRepoApp.stages.map((stage) => ({ gitRepoApp, stage })))
    .filter(({ stage: { history } }) => dividesLabelled || history.labels?.app === undefined);
  if (!stages.some((it) => isOfBundles(it.stage))) return gitRepoApps;
  const guessed = groupedByBundle(withoutMoved(bundleMembersOf(stages)));
  const wholes = new Map(stages.map(({ stage }) => [stage.history, stage]));
  const wholeOf = (history: RolloutHistory) => wholes.get(history.whole ?? history) as Stage;
  const apps = asStored(guessed, (it) => it.bundle.app)
    .filter((same) => same.some(({ source }) => source.targets.some((it) => it.whole !== undefined || isOfBundles(wholeOf(it)))))
    .map((same) => same.map(({ source, app }) => ({ source, app: { ...app, stage: app.stage ?? source.gitRepoApp.stage } })))
    .map((same) =>
      appOf(same, (history) => {
        const whole = wholeOf(history);
        const silent = silentClustersOf(history, new Map(whole.silent?.map((it) => [it.key, it.lastSeenMs])));
        return { ...presentOfBundle(history, { ...whole, ...whole.inFleet }), applyError: whole.applyError, silent };
      }),
    );
  const divided = new Set(apps.flatMap((app) => app.stages.map(({ history }) => history.whole ?? history)));
  const others = gitRepoApps.flatMap((app) =>
    withStages(
      app,
      app.stages.filter((it) => !divided.has(it.history)),
    ),
  );
  return inTroubleOrder([...apps, ...others]);
}

/** True if the GitRepo has several bundles, or its only bundle has an app name or a stage of its own. */
function isOfBundles({ history, named }: Stage): boolean {
  const own = hasEnded(history) ? undefined : history.bundle?.app;
  return bundlesIn(history).length > 0 || (own !== undefined && (own.name !== named?.name || own.stage !== undefined));
}

/** One bundle of one GitRepo, with the histories of its targets. */
type BundleMember = Member & BundleSource & { readonly bundle: BundleNames };

function bundleMembersOf(stages: readonly { readonly gitRepoApp: App; readonly stage: Stage }[]): readonly BundleMember[] {
  const parts = stages.flatMap(({ gitRepoApp, stage: { history: whole, named = { name: gitRepoApp.name } } }) => {
    const hasSiblings = gitRepoApp.stages.some((it) => gitRepoOf(it.history) !== gitRepoOf(whole));
    const histories = [whole, ...bundlesIn(whole)];
    return histories.flatMap((history) => (history.bundle ? { history, bundle: history.bundle, named, hasSiblings } : []));
  });
  return [...Map.groupBy(parts, (it) => `${gitRepoOf(it.history)} ${it.bundle.name}`)]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, same]) => {
      const member = memberOf(same.map((it) => it.history));
      const [{ bundle, named, hasSiblings }] = same as [(typeof parts)[number]];
      const clusters = () => member.targets.flatMap((it) => (hasEnded(it) ? [] : (it.clusters ?? [])));
      const clusterKeys = () => clusters().map((it) => it.key ?? `${member.namespace}/${it.name}`);
      return { ...member, bundle: member.bundle ?? bundle, gitRepoApp: named, hasSiblings, clusterKeys };
    });
}

/** Leaves out a removed bundle whose app runs as another bundle after a move of its folder. Both would compete for one name. */
function withoutMoved(members: readonly BundleMember[]): readonly BundleMember[] {
  const keyOf = (it: BundleMember) => `${gitRepoOf(it)} ${it.bundle.shortName} ${it.bundle.releaseNamespace}`;
  const isGone = (it: BundleMember) => it.targets.every((one) => hasEnded(one) || one.current.clusters.total === 0);
  const running = new Set(members.filter((it) => !isGone(it)).map(keyOf));
  return members.filter((it) => !isGone(it) || !running.has(keyOf(it)));
}

/**
 * What Fleet's present status means for one bundle. That status is about the whole GitRepo, so trouble that no bundle's history
 * explains may belong to any bundle.
 */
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
  if (isBehindFleet && !hasUnhealthyBundle(whole)) return { ...known, state: "behind", trouble };
  const text = `${whole.gitRepo} failed at ${shortSha(whole.current.commit)}: ${whole.current.cause}`;
  const failure = { trouble: text, isTroubleOfWhole: true } as const;
  if (state === "failed" && history.isSkipped === true) return { ...known, state: "behind", ...failure };
  // No bundle's history has the error of a Job that has written no Bundle, or that fails for a new folder.
  if (state === "failed" && !hasUnhealthyBundle(whole))
    return { ...known, ...(current.commit !== whole.current.commit && { state: "behind" }), ...failure };
  const isUnexplained = state === "unready" && !hasUnhealthyBundle(whole);
  return { ...known, trouble: isUnexplained ? `At least one bundle of ${whole.gitRepo} is not ready` : trouble };
}

const unhealthy = new WeakMap<RolloutHistory, boolean>();

/** True if the history of some bundle shows why the GitRepo's commit is not deployed. */
export function hasUnhealthyBundle(whole: RolloutHistory): boolean {
  const isUnhealthy = ({ current: { state, commit }, unreadyCause, isSkipped }: BundleHistory) =>
    isSkipped === true ||
    (commit === whole.current.commit && (unreadyCause !== undefined || (state !== "deployed" && state !== "removed")));
  if (!unhealthy.has(whole)) unhealthy.set(whole, whole.bundles?.some(isUnhealthy) === true);
  return unhealthy.get(whole) === true;
}

/** The histories of the bundles with the `asked` name, in any letter case. `isLoose`: the last words of a name are enough. */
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
