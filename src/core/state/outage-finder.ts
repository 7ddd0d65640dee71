import { listStreamsByName } from "../delivery/stream/state.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { getClusterKey, toObjectKey } from "../fleet/record-key.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import { mayHaveChanged, filterOrAll } from "../pull-requests/ledger.ts";
import type { Downtime, Outages } from "../pull-requests/outages.ts";
import { hasChildBundles } from "../verdict/bundles/parent-bundle.ts";
import { getDownSinceMs } from "../verdict/tracking/down-since.ts";
import { type RolloutMemory, newMemory } from "../verdict/tracking/memory.ts";
import { updateMemory } from "../verdict/tracking/track.ts";
import type { CoreState } from "./core-state.ts";
import { restoreGitRepoMemory } from "./restored-memory.ts";

interface GitRepoOutages {
  readonly all: readonly Downtime[];
  /** Those that can indicate an outage of their cluster, by the cluster's key. */
  readonly byCluster: ReadonlyMap<string, readonly Downtime[]>;
}

/**
 * Finds what is down in a namespace, for the landings of `repo`. Other namespaces are excluded, because a tenant must neither see
 * their apps nor change their reports.
 */
export function createOutageFinder(
  state: CoreState,
  { namespace, repo }: Pick<GitRepoRecord, "namespace" | "repo">,
  now: number,
): Outages {
  // `isUnchangedAppDown` is called once for each failing cluster, so the healthy GitRepos are filtered out only once.
  let unhealthy: readonly GitRepoRecord[] | undefined;
  const isUnhealthy = (it: GitRepoRecord) =>
    it.namespace === namespace && !it.deleting && getGitRepoOutages(state, it.uid, now).byCluster.size > 0;
  return {
    listDowntimes: (uid) => getGitRepoOutages(state, uid, now).all,
    isUnchangedAppDown: ({ commit, cluster, fromMs, untilMs }) => {
      unhealthy ??= [...state.inventory.gitRepos()].filter(isUnhealthy);
      return unhealthy.some((gitRepo) => {
        const onCluster = getGitRepoOutages(state, gitRepo.uid, now).byCluster.get(cluster) ?? [];
        const concurrent = onCluster.filter(({ sinceMs }) => sinceMs >= fromMs && sinceMs <= untilMs);
        return concurrent.some(({ bundle }) => !mayHaveTouched(state, { repo, commit }, { gitRepo, bundle }));
      });
    },
  };
}

/**
 * The ledgers of the bundle's own GitRepo record what a landing has changed. Without a ledger, any landing of its repository may
 * have changed the bundle.
 */
function mayHaveTouched(
  { delivery }: CoreState,
  { repo, commit }: { readonly repo: string; readonly commit: string },
  { gitRepo, bundle }: { readonly gitRepo: GitRepoRecord; readonly bundle: string },
): boolean {
  const ledgers = listStreamsByName(delivery, toObjectKey(gitRepo.namespace, gitRepo.name))
    // An orphan is a stream that has lost its rule or its GitRepo. `orphanedFor` is "" for all other streams.
    .filter((it) => it.orphanedFor === "" && it.ledger.bundles !== undefined)
    .map((it) => it.ledger);
  if (ledgers.length === 0) return parseRepositoryKey(gitRepo.repo) === parseRepositoryKey(repo);
  const entries = ledgers.flatMap((ledger) => ledger.entries.filter((it) => it.commit === commit));
  // Some streams are stored late. After a restart, their entries may not be matched to bundles yet.
  const matched = filterOrAll(entries, (it) => it.pendingMatch === undefined);
  return matched.some((it) => mayHaveChanged(it) && (it.bundles === undefined || it.bundles.includes(bundle)));
}

/** In an outage, each stream looks up each GitRepo. An entry is valid until its GitRepo is tracked again. */
const cache = new WeakMap<GitRepoRecord, GitRepoOutages & { readonly revision: string }>();

function getGitRepoOutages(state: CoreState, uid: string, now: number): GitRepoOutages {
  const view = state.inventory.view(uid);
  if (view === null) return { all: [], byCluster: new Map() };
  const tracked = state.memories.get(uid);
  const revision = `${tracked?.trackedMs} ${tracked?.version}`;
  const cached = cache.get(view.gitRepo);
  if (cached?.revision === revision) return cached;
  // After a start, another GitRepo may not have been evaluated yet. Its stored memory records since when its apps are down.
  const memory = tracked ?? restoreGitRepoMemory(state, view.gitRepo) ?? newMemory();
  if (tracked === undefined) updateMemory(memory, view, now);
  const outages = { ...collectOutages(memory), revision };
  cache.set(view.gitRepo, outages);
  return outages;
}

function collectOutages({ deployments, bundlesByName, trackedMs }: RolloutMemory): GitRepoOutages {
  const all = [...deployments.values()].flatMap((it) => {
    const sinceMs = getDownSinceMs(it, trackedMs);
    // Content is new if a commit has changed it, it has not been steadily healthy since, and it had no problem before that
    // commit.
    const isNewContent = it.changedBy !== "" && !it.hasRun && it.earlier === null;
    return sinceMs === Infinity ? [] : { bundle: it.bundleName, cluster: getClusterKey(it), sinceMs, hasRun: !isNewContent };
  });
  // New content can fail by itself. And the bundle of a parent folder fails along with its children, whose resources it includes.
  const indicative = all.filter((it) => it.hasRun && !hasChildBundles(bundlesByName.get(it.bundle), bundlesByName));
  return { all, byCluster: Map.groupBy(indicative, (it) => it.cluster) };
}
