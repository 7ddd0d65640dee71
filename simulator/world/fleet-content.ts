import { hash } from "node:crypto";

/** The result of deploying a bundle to a cluster. */
export type BundleOutcome =
  | { readonly kind: "ok" }
  /** `fleet apply` cannot read it: the Job fails, and nothing of the commit is written. */
  | { readonly kind: "jobFails"; readonly message: string }
  /** Helm fails on these clusters (default: all). With `partly`, some of the objects are still applied. */
  | { readonly kind: "applyFails"; readonly message: string; readonly clusters?: readonly string[]; readonly partly?: boolean }
  /** It is applied, and never becomes healthy. */
  | { readonly kind: "neverReady"; readonly message: string }
  /** Like `neverReady`, but the first report is healthy, as for custom resources without conditions (fleet-facts §1.2, W8). */
  | { readonly kind: "unhealthyLate"; readonly message: string }
  /** Like `neverReady`, until its Pods have started. */
  | { readonly kind: "startsSlowly"; readonly message: string }
  /** It becomes healthy, and its containers fail permanently some time later. */
  | { readonly kind: "crashesSoon"; readonly message: string };

/** The content of one bundle in one commit. */
export interface BundleContent {
  /** Identifies the content: equal strings mean equal content. */
  readonly manifest: string;
  readonly outcome: BundleOutcome;
  /**
   * `name` of the fleet.yaml, which the Bundle gets. `dependsOn` does not use it. Default: Fleet derives a name from the path.
   */
  readonly name?: string | undefined;
  /** `labels` of the fleet.yaml, which the Bundle gets. Default: none. */
  readonly labels?: Labels;
  /** Fields of the Bundle's spec that replace the default ones, such as `helm` and `resources`. Default: none. */
  readonly spec?: Readonly<Record<string, unknown>>;
  /** A cluster gets the first entry that it matches, as with `targetCustomizations`. Default: no values. */
  readonly options?: readonly BundleOptions[];
  /** Paths of the bundles that must be ready on a cluster before this bundle is applied there. Default: none. */
  readonly dependsOn?: readonly string[];
  /** Absent: one partition of all clusters, which may all be unavailable at once. */
  readonly rollout?: RolloutStrategy;
}

/** The Helm values that a fleet.yaml sets for the clusters with these labels. They are not part of the content. */
export interface BundleOptions {
  readonly matchLabels: Labels;
  /** Identifies the values: equal strings mean equal values. */
  readonly values: string;
  /** The outcome of deploying valid content with these values. */
  readonly outcome: BundleOutcome;
}

/** `rolloutStrategy` of a fleet.yaml, with limits as counts. */
export interface RolloutStrategy {
  /** Default: all clusters. */
  readonly maxUnavailable?: number;
  /** Default: 0. */
  readonly maxUnavailablePartitions?: number;
  /** The size of the partitions that Fleet creates if none are named. Fleet assigns the clusters in the order of their names. */
  readonly autoPartitionSize?: number;
  /** A cluster outside all partitions is never deployed to. */
  readonly partitions?: readonly NamedPartition[];
}

export interface NamedPartition {
  readonly name: string;
  readonly maxUnavailable: number;
  /** Selects clusters by one label. */
  readonly selector: { readonly key: string; readonly operator: "In" | "NotIn"; readonly values: readonly string[] };
}

type Labels = Readonly<Record<string, string>>;

/** A bundle as one cluster should run it. */
export interface Release {
  /** The content, rendered with the values. */
  readonly manifest: string;
  readonly values: string;
  readonly outcome: BundleOutcome;
}

/** What a cluster with these labels should run. */
export function releaseOn({ manifest, outcome, options }: Omit<BundleContent, "rollout">, labels: Labels): Release {
  const own = options?.find(({ matchLabels }) => hasLabels(labels, matchLabels));
  if (own === undefined) return { manifest, values: "", outcome };
  return {
    manifest: `${manifest} with ${own.values}`,
    values: own.values,
    outcome: outcome.kind === "ok" ? own.outcome : outcome,
  };
}

export function hasLabels(labels: Labels, wanted: Labels): boolean {
  return Object.entries(wanted).every(([key, value]) => labels[key] === value);
}

/** Every outcome that a commit can have on some cluster. */
export function outcomesOf(tree: FleetTree): readonly BundleOutcome[] {
  return [...tree.values()].flatMap(({ outcome, options = [] }) => [outcome, ...options.map((it) => it.outcome)]);
}

/** The bundles of one commit: path in the repository → content. */
export type FleetTree = ReadonlyMap<string, BundleContent>;

/** The git server, as Fleet uses it. */
export interface FleetGit {
  /** The branch's head; null if there is no such branch. Throws Fleet's error message if the server does not respond. */
  head(repo: string, branch: string): string | null;
  /** The bundles of a commit; null if there is no such commit. */
  tree(repo: string, sha: string): FleetTree | null;
  /** The commit of a tag; null if there is none. Absent: a server without tags. */
  tag?(repo: string, name: string): string | null;
}

/**
 * The commit that a GitRepo should run now: its `revision` (a tag or commit), or the branch's head. Throws like `FleetGit.head`.
 */
export function wantedCommit(
  git: FleetGit,
  { repo, branch, revision }: { readonly repo: string; readonly branch: string; readonly revision: string },
): string | null {
  return revision === "" ? git.head(repo, branch) : (git.tag?.(repo, revision) ?? revision);
}

export function sha256(text: string): string {
  const known = hashes.get(text);
  if (known !== undefined) return known;
  if (hashes.size >= hashesMax) hashes.clear();
  const made = hash("sha256", text, "hex");
  hashes.set(text, made);
  return made;
}

/** A cache, because every pass over a bundle hashes the same few contents. */
const hashes = new Map<string, string>();
const hashesMax = 1_000;

/** Fleet's name for a bundle's content: the label `content-name` and the first part of a deploymentID. */
export function manifestId(manifest: string): string {
  return `s-${sha256(manifest).slice(0, 61)}`;
}

/** An in-memory git server. The test sets its commits and branches. */
export class MemoryGit implements FleetGit {
  readonly trees = new Map<string, FleetTree>();
  readonly #heads = new Map<string, string>();
  /** If true, `head` throws Fleet's error for a refused connection. */
  isDown = false;

  /** Adds a commit, and points the branch at it unless `branch` is null. */
  commit(sha: string, tree: FleetTree, branch: string | null = "main"): void {
    this.trees.set(sha, tree);
    if (branch !== null) this.#heads.set(branch, sha);
  }

  setHead(branch: string, sha: string): void {
    this.#heads.set(branch, sha);
  }

  head(repo: string, branch: string): string | null {
    if (this.isDown) {
      const url = `${repo}/info/refs?service=git-upload-pack`;
      throw new Error(`Get "${url}": dial tcp github.com:443: connect: connection refused`);
    }
    return this.#heads.get(branch) ?? null;
  }

  tree(_repo: string, sha: string): FleetTree | null {
    return this.trees.get(sha) ?? null;
  }
}
