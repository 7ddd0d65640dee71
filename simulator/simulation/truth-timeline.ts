import type { FleetTree } from "../world/fleet-content.ts";
import type { Fleet } from "../world/fleet.ts";

interface Held {
  readonly fromMs: number;
  /** The content of each targeted cluster, as text; null if the GitRepo does not exist. */
  readonly signature: string | null;
  /** In which target of the Notification each of them is, in the same order; "" where in none. */
  readonly targets: readonly string[];
}

/** The state of a tree on a GitRepo's clusters, during one time span. */
export interface Standing {
  readonly fromMs: number;
  /** Infinity where it is still so. */
  readonly toMs: number;
  /** held: they run it, whole and healthy · drifted: they do, but for what was changed by hand · denied: they do not, or not in health · unknown: one is offline. */
  readonly kind: "held" | "drifted" | "denied" | "unknown";
}

interface Looked {
  readonly gitRepos: ReadonlySet<string>;
  readonly offline: ReadonlySet<string>;
  /** Which target each cluster is in, where the Notification has targets. */
  readonly stages?: ReadonlyMap<string, string>;
}

/** The true content of the clusters over time, for each GitRepo. */
export class TruthTimeline {
  readonly #held = new Map<string, Held[]>();
  /** When it last became another. */
  lastMs = -Infinity;

  /** Looks at the clusters after something may have changed. */
  look(fleet: Fleet, { gitRepos, offline, stages }: Looked, nowMs: number): void {
    for (const name of gitRepos) {
      // Where it is not there it was deleted, or is yet to come.
      const clusters = fleet.gitRepoNames.includes(name) ? fleet.targets(name) : null;
      const signature = clusters === null ? null : signatureOf(fleet, { gitRepo: name, clusters, offline });
      const targets = clusters?.map((cluster) => stages?.get(cluster) ?? "") ?? [];
      const held = this.#held.get(name) ?? [];
      const last = held.at(-1);
      if (last?.signature === signature && last.targets.join() === targets.join()) continue;
      held.push({ fromMs: nowMs, signature, targets });
      this.lastMs = nowMs;
      this.#held.set(name, held);
    }
  }

  /** True where one targeted cluster, by its place, held what `isSo` asks for (`path=manifest`, with what is wrong behind it) at some moment between the two. */
  heldOn(
    {
      gitRepo,
      cluster,
      span: [fromMs, toMs],
    }: { gitRepo: string; cluster: number; span: readonly [fromMs: number, toMs: number] },
    isSo: (bundles: readonly string[]) => boolean,
  ): boolean {
    const held = this.#held.get(gitRepo) ?? [];
    return held.some(({ fromMs: sinceMs, signature }, index) => {
      const untilMs = held[index + 1]?.fromMs ?? Infinity;
      if (sinceMs > toMs || untilMs <= fromMs || signature === null) return false;
      return isSo((signature.split("\n")[cluster] ?? "").split(";"));
    });
  }

  /** Since when a target has had clusters of a GitRepo without a break; Infinity where it has none. */
  targetSinceMs({ gitRepo, target }: { gitRepo: string; target: string }): number {
    const held = this.#held.get(gitRepo) ?? [];
    const before = held.findLastIndex((it) => !it.targets.includes(target));
    return held[before + 1]?.fromMs ?? Infinity;
  }

  /** How it stood to a tree all the time that the GitRepo was there, oldest first. */
  standings({ gitRepo, tree }: { gitRepo: string; tree: FleetTree }): readonly Standing[] {
    const wanted = textOf(tree);
    const held = this.#held.get(gitRepo) ?? [];
    return held.flatMap((it, index) => {
      if (it.signature === null) return [];
      return [{ fromMs: it.fromMs, toMs: held[index + 1]?.fromMs ?? Infinity, kind: standingOf(linesOf(it), wanted) }];
    });
  }

  /** True where every cluster (of one target, where that is given) held this tree, whole and healthy, at some moment between the two (both included). */
  wasTrue(
    { gitRepo, tree, target }: { gitRepo: string; tree: FleetTree; target?: string },
    [fromMs, toMs]: readonly [fromMs: number, toMs: number],
  ): boolean {
    const wanted = textOf(tree);
    const held = this.#held.get(gitRepo) ?? [];
    return held.some((it, index) => {
      const untilMs = held[index + 1]?.fromMs ?? Infinity;
      return it.fromMs <= toMs && untilMs > fromMs && clustersHold(linesOf(it, target), wanted);
    });
  }
}

function standingOf(lines: readonly string[], wanted: string): Standing["kind"] {
  if (lines.some((it) => it.startsWith(offlineMark))) return "unknown";
  if (clustersHold(lines, wanted)) return "held";
  const unchanged = lines.map((it) => it.replaceAll(changedMark, ""));
  return clustersHold(unchanged, wanted) ? "drifted" : "denied";
}

function linesOf({ signature, targets }: Held, target?: string): readonly string[] {
  const lines = signature === null || signature === "" ? [] : signature.split("\n");
  return target === undefined ? lines : lines.filter((_, index) => targets[index] === target);
}

function clustersHold(lines: readonly string[], wanted: string): boolean {
  return lines.length > 0 && lines.every((cluster) => cluster === wanted || holdsMore(cluster, wanted));
}

/** A bundle that was removed while a cluster was offline stays there, and nothing of Fleet's shows it (docs/guarantees.md). */
function holdsMore(cluster: string, wanted: string): boolean {
  const held = cluster.split(";");
  return held[0] === offlineMark && wanted.split(";").every((bundle) => held.includes(bundle));
}

const offlineMark = "offline";
const changedMark = " changed";

/** One line a cluster: its bundles in order of their paths. What is ill or changed by hand is marked. */
function signatureOf(
  fleet: Fleet,
  { gitRepo, clusters, offline }: { gitRepo: string; clusters: readonly string[]; offline: ReadonlySet<string> },
): string {
  return clusters
    .map((cluster) =>
      [
        ...(offline.has(cluster) ? [offlineMark] : []),
        ...[...fleet.runs(cluster, gitRepo)]
          .map(([path, it]) => `${path}=${it.manifest}${it.isHealthy ? "" : " ill"}${it.isWhole ? "" : changedMark}`)
          .sort(),
      ].join(";"),
    )
    .join("\n");
}

function textOf(tree: FleetTree): string {
  return [...tree]
    .map(([path, { manifest }]) => `${path}=${manifest}`)
    .sort()
    .join(";");
}
