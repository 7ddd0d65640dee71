import { type FleetTree, releaseOn } from "../world/fleet-content.ts";
import type { Fleet } from "../world/fleet.ts";
import { labelsOf } from "./simulated-notification.ts";

interface Held {
  readonly fromMs: number;
  /** The content of each targeted cluster, as text; null if the GitRepo does not exist. */
  readonly signature: string | null;
  /** Each cluster's target, in the same order; "" for none. */
  readonly targets: readonly string[];
}

/** The state of a tree on a GitRepo's clusters, during one time interval. */
export interface Spell {
  readonly fromMs: number;
  /** Infinity while the state lasts. */
  readonly toMs: number;
  /**
   * - held: the clusters run the tree, healthy and unchanged.
   * - drifted: they run it, with changes made by hand.
   * - denied: they do not run it, or it is unhealthy.
   * - unknown: a cluster is offline.
   */
  readonly kind: "held" | "drifted" | "denied" | "unknown";
}

interface Looked {
  readonly gitRepos: ReadonlySet<string>;
  readonly offline: ReadonlySet<string>;
  /** Each cluster's target, if the Notification has targets. */
  readonly stages?: ReadonlyMap<string, string>;
}

/** What the clusters run according to a reported success. */
interface Running {
  readonly gitRepo: string;
  readonly tree: FleetTree;
  readonly target?: string;
  /** The paths of the bundles that count; by default all. A bundle that is not in the tree must have been removed. */
  readonly apps?: readonly string[] | undefined;
  readonly leftOut?: number;
}

/** The true content of the clusters over time, for each GitRepo. */
export class TruthTimeline {
  readonly #held = new Map<string, Held[]>();
  /** When the content last changed. */
  lastMs = -Infinity;
  /** How many offline clusters a success may exclude. */
  maxOffline = 0;
  /** The times at which something other than a commit may have caused a redeployment on a cluster. */
  readonly redeployedMs: number[] = [];

  /** Records the state of the clusters after something may have changed. */
  look(fleet: Fleet, { gitRepos, offline, stages }: Looked, nowMs: number): void {
    for (const name of gitRepos) {
      // A missing GitRepo was deleted, or is not created yet.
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

  /**
   * True if the bundles of the cluster with this index satisfied `isSo` at some time in the interval. Each bundle is given as
   * `path=manifest`, followed by its problems.
   */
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

  /** True if every cluster of the target ran this tree unchanged at that time, whether healthy or not. */
  ranAt({ gitRepo, tree, target }: { gitRepo: string; tree: FleetTree; target: string }, ms: number): boolean {
    const held = this.#held.get(gitRepo)?.findLast((it) => it.fromMs <= ms);
    const lines = held === undefined ? [] : linesOf(held, tree, target);
    return clustersHold(lines.map(({ runs, wanted }) => ({ runs: runs.replaceAll(illMark, ""), wanted })));
  }

  /** Since when a target has had clusters of a GitRepo without a break; Infinity if it has none. */
  targetSinceMs({ gitRepo, target }: { gitRepo: string; target: string }): number {
    const held = this.#held.get(gitRepo) ?? [];
    const before = held.findLastIndex((it) => !it.targets.includes(target));
    return held[before + 1]?.fromMs ?? Infinity;
  }

  /** The states of a tree on the clusters while the GitRepo existed, oldest first. */
  spells({ gitRepo, tree, apps }: Pick<Running, "gitRepo" | "tree" | "apps">): readonly Spell[] {
    const held = this.#held.get(gitRepo) ?? [];
    return held.flatMap((it, index) => {
      if (it.signature === null) return [];
      return [
        { fromMs: it.fromMs, toMs: held[index + 1]?.fromMs ?? Infinity, kind: spellKindOf(onlyOf(apps, linesOf(it, tree))) },
      ];
    });
  }

  /**
   * True if every cluster (of `target`, if given) ran this tree, healthy and unchanged, at some time in the interval (inclusive).
   * `leftOut`: how many offline clusters the success reports as excluded; by default all that `maxOffline` allows.
   */
  wasTrue(
    { gitRepo, tree, target, apps, leftOut = Infinity }: Running,
    [fromMs, toMs]: readonly [fromMs: number, toMs: number],
  ): boolean {
    const held = this.#held.get(gitRepo) ?? [];
    return held.some((it, index) => {
      const untilMs = held[index + 1]?.fromMs ?? Infinity;
      return (
        it.fromMs <= toMs &&
        untilMs > fromMs &&
        clustersHold(withoutAbsent(onlyOf(apps, linesOf(it, tree, target)), Math.min(leftOut, this.maxOffline)))
      );
    });
  }
}

/** One cluster: what it runs, and what it should run according to a tree. */
interface Line {
  readonly runs: string;
  readonly wanted: string;
}

function spellKindOf(lines: readonly Line[]): Spell["kind"] {
  if (lines.some((it) => it.runs.startsWith(offlineMark))) return "unknown";
  if (clustersHold(lines)) return "held";
  const unchanged = lines.map(({ runs, wanted }) => ({ runs: runs.replaceAll(changedMark, ""), wanted }));
  return clustersHold(unchanged) ? "drifted" : "denied";
}

function linesOf({ signature, targets }: Held, tree: FleetTree, target?: string): readonly Line[] {
  const texts = signature === null || signature === "" ? [] : signature.split("\n");
  const lines = texts.map((runs, index) => ({ runs, wanted: textOf(tree, targets[index] ?? "") }));
  return target === undefined ? lines : lines.filter((_, index) => targets[index] === target);
}

function onlyOf(apps: Running["apps"], lines: readonly Line[]): readonly Line[] {
  if (apps === undefined) return lines;
  const isKept = (part: string) => part === offlineMark || apps.some((it) => part.startsWith(`${it}=`));
  const kept = (text: string) => text.split(";").filter(isKept).join(";");
  return lines.map(({ runs, wanted }) => ({ runs: kept(runs), wanted: kept(wanted) }));
}

/** Excludes the offline clusters that do not run the tree, unless there are more than `most`. */
function withoutAbsent(lines: readonly Line[], most: number): readonly Line[] {
  const kept = lines.filter((it) => !it.runs.startsWith(offlineMark) || clustersHold([it]));
  return lines.length - kept.length > most ? lines : kept;
}

function clustersHold(lines: readonly Line[]): boolean {
  return lines.length > 0 && lines.every(({ runs, wanted }) => runs === wanted || holdsMore(runs, wanted));
}

/** A bundle that was removed while a cluster was offline stays there, and no Fleet object shows it (docs/guarantees.md). */
function holdsMore(cluster: string, wanted: string): boolean {
  const held = cluster.split(";");
  return held[0] === offlineMark && wanted.split(";").every((bundle) => bundle === "" || held.includes(bundle));
}

const offlineMark = "offline";
const illMark = " ill";
const changedMark = " changed";

/** One line per cluster, with its bundles sorted by path. Unhealthy and drifted bundles are marked. */
function signatureOf(
  fleet: Fleet,
  { gitRepo, clusters, offline }: { gitRepo: string; clusters: readonly string[]; offline: ReadonlySet<string> },
): string {
  return clusters
    .map((cluster) =>
      [
        ...(offline.has(cluster) ? [offlineMark] : []),
        ...[...fleet.runs(cluster, gitRepo)]
          .map(([path, it]) => `${path}=${it.manifest}${it.isHealthy ? "" : illMark}${it.isWhole ? "" : changedMark}`)
          .sort(),
      ].join(";"),
    )
    .join("\n");
}

/** The content and the values that a tree has for the clusters of a target. */
export function textOf(tree: FleetTree, target: string): string {
  return [...tree]
    .map(([path, content]) => `${path}=${releaseOn(content, labelsOf(target)).manifest}`)
    .sort()
    .join(";");
}
