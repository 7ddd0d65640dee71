import { streamsNamed } from "../delivery/stream/state.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { clusterKeyOf, keyOf } from "../fleet/record-key.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import { mayHaveChanged, narrowed } from "../pull-requests/ledger.ts";
import type { Down, Outages } from "../pull-requests/outages.ts";
import { hasChildren } from "../verdict/bundles/parent-bundle.ts";
import { downSinceMs } from "../verdict/tracking/down-since.ts";
import { type RolloutMemory, newMemory, track } from "../verdict/tracking/track.ts";
import type { CoreState } from "./core-state.ts";
import { restoredMemory } from "./restored-memory.ts";

interface Downs {
  readonly all: readonly Down[];
  /** Those that can show an outage of their cluster, by its key. */
  readonly byCluster: ReadonlyMap<string, readonly Down[]>;
}

/**
 * What is down in a namespace, for the landings of `repo`. Other namespaces are left out, because a tenant must neither learn of
 * their apps nor change their reports.
 */
export function outagesIn(
  state: CoreState,
  { namespace, repo }: Pick<GitRepoRecord, "namespace" | "repo">,
  now: number,
): Outages {
  // A pass asks once for each failing cluster, so the healthy GitRepos are sorted out only once.
  let troubled: readonly GitRepoRecord[] | undefined;
  const isTroubled = (it: GitRepoRecord) =>
    it.namespace === namespace && !it.deleting && downsOf(state, it.uid, now).byCluster.size > 0;
  return {
    ofGitRepo: (uid) => downsOf(state, uid, now).all,
    hasUntouched: ({ commit, cluster, fromMs, untilMs }) => {
      troubled ??= [...state.inventory.gitRepos()].filter(isTroubled);
      return troubled.some((gitRepo) => {
        const there = downsOf(state, gitRepo.uid, now).byCluster.get(cluster) ?? [];
        const together = there.filter(({ sinceMs }) => sinceMs >= fromMs && sinceMs <= untilMs);
        return together.some(({ bundle }) => !mayHaveTouched(state, { repo, commit }, { gitRepo, bundle }));
      });
    },
  };
}

/** The ledgers of the bundle's own GitRepo say what a landing has changed. Without one, any landing of its repository may have. */
function mayHaveTouched(
  { delivery }: CoreState,
  { repo, commit }: { readonly repo: string; readonly commit: string },
  { gitRepo, bundle }: { readonly gitRepo: GitRepoRecord; readonly bundle: string },
): boolean {
  const ledgers = streamsNamed(delivery, keyOf(gitRepo.namespace, gitRepo.name))
    .filter((it) => it.orphanedFor === "" && it.ledger.bundles !== undefined)
    .map((it) => it.ledger);
  if (ledgers.length === 0) return repositoryKeyOf(gitRepo.repo) === repositoryKeyOf(repo);
  const entries = ledgers.flatMap((ledger) => ledger.entries.filter((it) => it.commit === commit));
  // Some streams are stored late. After a restart, their entries may not be matched to bundles yet.
  const matched = narrowed(entries, (it) => it.matching === undefined);
  return matched.some((it) => mayHaveChanged(it) && it.bundles?.includes(bundle) !== false);
}

/** A cache, because in an outage each stream asks about each GitRepo. An entry holds until its GitRepo is tracked again. */
const cache = new WeakMap<GitRepoRecord, Downs & { readonly stamp: string }>();

function downsOf(state: CoreState, uid: string, now: number): Downs {
  const view = state.inventory.view(uid);
  if (view === null) return { all: [], byCluster: new Map() };
  const tracked = state.memories.get(uid);
  const stamp = `${tracked?.trackedMs} ${tracked?.version}`;
  const known = cache.get(view.gitRepo);
  if (known?.stamp === stamp) return known;
  // After a start, a neighbour may not have had its first verdict yet. Its stored memory knows since when its apps are down.
  const memory = tracked ?? restoredMemory(state, view.gitRepo) ?? newMemory();
  if (tracked === undefined) track(memory, view, now);
  const downs = { ...downsIn(memory), stamp };
  cache.set(view.gitRepo, downs);
  return downs;
}

function downsIn({ deployments, bundlesByName, trackedMs }: RolloutMemory): Downs {
  const all = [...deployments.values()].flatMap((it) => {
    const sinceMs = downSinceMs(it, trackedMs);
    const hasRun = it.hasRun || it.changedBy === "" || it.earlier !== null;
    return sinceMs === Infinity ? [] : { bundle: it.bundleName, cluster: clusterKeyOf(it), sinceMs, hasRun };
  });
  // New work can fail by itself. And the bundle of a parent folder fails along with its children, whose resources it has too.
  const telling = all.filter((it) => it.hasRun && !hasChildren(bundlesByName.get(it.bundle), bundlesByName));
  return { all, byCluster: Map.groupBy(telling, (it) => it.cluster) };
}
