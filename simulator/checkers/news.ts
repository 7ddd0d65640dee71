import { type FleetTree, type Release, releaseOn } from "../world/fleet-content.ts";
import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { receivers } from "../simulation/simulated-notification.ts";
import type { Hook } from "../simulation/ledger.ts";
import type { RepositoryTruth } from "../simulation/repository-truth.ts";
import { finalStates } from "./final-state.ts";
import { repositoryWith } from "./repository-with.ts";
import type { Checker, Violation } from "./violation.ts";

/** The maximum age of the data behind a message, as in truth.ts. */
const knownLateMs = 26_500;

/** A message about a GitRepo itself, or about one bundle on one cluster. */
interface ToldNews {
  readonly hook: Hook;
  readonly type: string;
  readonly timestampMs: number;
  readonly gitRepo: string;
  readonly uid: string;
  readonly commit: string;
  /** "" if the message is about the GitRepo itself. */
  readonly cluster: string;
  readonly path: string;
}

/**
 * Checks that each message about a bundle on a cluster was true, and that the last one is still true at the end. Every existing
 * GitRepo must have been announced once, and not reported as removed.
 */
export const news: Checker<SimulatedWorld> = (world) => {
  const told = world.ledger.of("hook").flatMap((hook) => (hook.receiver === receivers.news ? [toldNews(hook)] : []));
  if (told.length === 0 && !world.hasNews) return [];
  // If the destination is gone at the end, its last messages may be out of date.
  const isThere = world.notification.forms.now("news").isThere;
  return [...lies(world, told), ...(isThere ? [...announcements(world, told), ...lastWords(world, told)] : [])];
};

function toldNews(hook: Hook): ToldNews {
  const { type, timestamp, data } = JSON.parse(hook.body) as {
    type: string;
    timestamp: string;
    data: {
      gitRepo: { name: string; uid: string };
      commit: string;
      cluster: { name: string } | null;
      bundle: { name: string } | null;
    };
  };
  const { gitRepo, commit, cluster, bundle } = data;
  return {
    hook,
    type,
    timestampMs: Date.parse(timestamp),
    gitRepo: gitRepo.name,
    uid: gitRepo.uid,
    commit,
    cluster: cluster?.name ?? "",
    path: bundle?.name.slice(gitRepo.name.length + 1) ?? "",
  };
}

function lies(world: SimulatedWorld, told: readonly ToldNews[]): Violation[] {
  return told.flatMap((it): Violation[] => {
    const isLie = it.path !== "" && !wasSo(world, it);
    const text = `${it.hook.stream} was told ${it.type} of ${it.commit}: the cluster denies it`;
    return isLie ? [{ promise: "news", ms: it.hook.ms, text }] : [];
  });
}

function wasSo(world: SimulatedWorld, { hook, type, timestampMs, gitRepo, commit, cluster, path }: ToldNews): boolean {
  const { absences } = world.find(gitRepo);
  const repository = repositoryWith(world.find(gitRepo), commit);
  const fromMs = Math.min(hook.sinceMs, timestampMs) - knownLateMs - world.skewMs;
  const absence = absences.find((it) => it.fromMs <= hook.ms && hook.ms < it.toMs);
  const span = [Math.min(fromMs, (absence?.fromMs ?? Infinity) - knownLateMs), hook.ms] as const;
  const content = releaseOf(repository.commit(commit).tree, path);
  const wanted = `${path}=${content?.manifest}`;
  // A bundle that fails immediately appears healthy to its agent for some seconds (fleet-facts §1.2, W8). If the watch is cut in
  // that time, the settle time can end before the failure is observed.
  const seemsWell = content?.outcome.kind === "unhealthyLate" ? [wanted, `${wanted} ill`] : [wanted];
  return world.truth.heldOn({ gitRepo, cluster: targeted(world).indexOf(cluster), span }, (bundles) => {
    if (type === "BundleDeployed") return bundles.some((it) => seemsWell.includes(it));
    // The product cannot detect changes that an offline agent has not reported.
    if (bundles[0] === "offline") return true;
    if (type === "BundleDrifted") return bundles.some((it) => it.startsWith(`${path}=`) && it.endsWith(" changed"));
    return !bundles.includes(wanted) || laterFails(repository, { commit, path });
  });
}

/** If a Job cloned a later commit than its own, that content fails under the earlier commit's SHA (src/core/verdict/README.md#failed). */
function laterFails({ commits }: RepositoryTruth, { commit, path }: { commit: string; path: string }): boolean {
  const later = [...commits.values()].filter((it) => it.sha !== commit && it.contains.has(commit));
  return later.some(({ tree }) => (releaseOf(tree, path)?.outcome.kind ?? "ok") !== "ok");
}

/** Worlds with bundle events have no targets, so their clusters have no labels. */
function releaseOf(tree: FleetTree, path: string): Release | undefined {
  const content = tree.get(path);
  return content && releaseOn(content, {});
}

/** The clusters in the order that the truth timeline uses. Every GitRepo targets all clusters. */
function targeted(world: SimulatedWorld): readonly string[] {
  return world.fleet.clusterNames.toSorted((one, other) => (one < other ? -1 : 1));
}

function announcements(world: SimulatedWorld, told: readonly ToldNews[]): Violation[] {
  const ms = world.nowMs;
  return finalStates(world).flatMap(({ gitRepo: { name }, uid }): Violation[] => {
    const of = (type: string) => new Set(told.filter((it) => it.uid === uid && it.type === type).map(({ hook }) => hook.id)).size;
    const [added, removed] = [of("GitRepoAdded"), of("GitRepoRemoved")];
    if (added === 1 && removed === 0) return [];
    return [
      { promise: "news", ms, text: `${name} is there; it was announced ${added} times, and told to be gone ${removed} times` },
    ];
  });
}

function lastWords(world: SimulatedWorld, told: readonly ToldNews[]): Violation[] {
  return finalStates(world).flatMap(({ gitRepo: { name, repository }, uid, commit }): Violation[] => {
    const { tree } = repository.commit(commit);
    // If the Job fails, the bundles are still those of an earlier commit.
    if ([...tree.values()].some(({ outcome }) => outcome.kind === "jobFails")) return [];
    return [...tree].flatMap(([path, content]) =>
      targeted(world).flatMap((cluster, index): Violation[] => {
        const where = { gitRepo: name, cluster: index, span: [world.nowMs, world.nowMs] as const };
        const isWell = world.truth.heldOn(where, (bundles) => bundles.includes(`${path}=${releaseOn(content, {}).manifest}`));
        const ours = told.filter((it) => it.uid === uid && it.path === path && it.cluster === cluster && it.hook.isTaken);
        // A receiver drops a late message unless its sequence is greater than the last one (docs/reference/guarantees-in-detail.md).
        const [last] = ours.toSorted((one, other) => other.hook.sequence - one.hook.sequence);
        const isRight = isWell
          ? last === undefined || last.type === "BundleDeployed"
          : last !== undefined && last.type !== "BundleDeployed";
        // A cluster that the rollout has not reached still runs what its last message was about.
        if (isRight || world.fleet.isHeldBack(cluster, name)) return [];
        const text = `${path} of ${name} on ${cluster} is ${isWell ? "well" : "not well"}; the last word is ${last?.type ?? "nothing"}`;
        return [{ promise: "news", ms: world.nowMs, text }];
      }),
    );
  });
}
