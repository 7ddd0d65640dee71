import { createHash } from "node:crypto";
import { Fleet } from "../../simulator/world/fleet.ts";
import type { BundleOutcome, FleetGit, FleetTree } from "../../simulator/world/fleet-content.ts";
import { fleetObjectsIn } from "../../simulator/world/fleet-objects.ts";
import { fastTimings, recordedTimings } from "../../simulator/world/fleet-timings.ts";
import { RecordedHistory } from "../../simulator/world/git-recorded-history.ts";
import type { GitHubWorld } from "../../simulator/world/github.ts";
import type { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { seededRandom } from "../../simulator/world/seeded-random.ts";
import type { VirtualClock } from "../../src/clock/virtual-clock.ts";

const passMs = 10;

/**
 * A simulated Fleet that runs by itself, about ten times faster than a real one. Every GitRepo has the repository acme/<its
 * name>.
 */
export class PlayedFleet {
  readonly #fleet: Fleet;
  readonly #git = new Repositories();
  readonly #github: GitHubWorld;
  readonly #nowMs: () => number;
  readonly #timer: NodeJS.Timeout | undefined;

  /** Fleet writes into `objects`. With a virtual clock it has the recorded timings, and advances only when `now` is read. */
  constructor(objects: KubernetesObjects, github: GitHubWorld, clock?: VirtualClock) {
    const now = () => (clock ?? Date).now();
    this.#nowMs = now;
    this.#github = github;
    this.#fleet = new Fleet({
      startMs: now(),
      git: this.#git,
      timings: clock === undefined ? fastTimings : recordedTimings,
      objects: fleetObjectsIn(objects, now),
      random: seededRandom(7),
    });
    if (clock === undefined) this.#timer = setInterval(() => this.#fleet.advance(now()), passMs);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Fleet at the current time, for a test that changes it or its clusters. */
  get now(): Fleet {
    this.#fleet.advance(this.#nowMs());
    return this.#fleet;
  }

  /** Adds a GitRepo for acme/<name>, polled every second. The caller must push a first commit before. */
  addGitRepo(name: string, repo = repoOf(name)): void {
    this.now.addGitRepo({ name, repo, pollingIntervalMs: 1_000 });
  }

  /** Pushes a commit and returns its SHA. The first commit creates the repository. */
  async commit(name: string, outcome: BundleOutcome = { kind: "ok" }, manifest?: string): Promise<string> {
    const parent = this.#git.head(repoOf(name));
    const text = `${name} ${this.#git.count}`;
    const sha = createHash("sha1").update(text).digest("hex");
    const isThere = this.#github.repositories().some((it) => it.fullName === `acme/${name}`);
    if (!isThere) await this.#github.createRepository(`acme/${name}`, { history: new RecordedHistory([], {}) });
    const history = this.#github.repository(`acme/${name}`).history as RecordedHistory;
    history.add({ sha, parents: parent === null ? [] : [parent], message: text });
    history.addLines(sha, { path: "app/values.yaml", patch: `+${text}` });
    await history.setBranch("main", sha);
    this.#git.push(repoOf(name), { sha, tree: new Map([["app", { manifest: manifest ?? text, outcome }]]) });
    return sha;
  }

  /** The ground truth: whether a cluster runs exactly this commit of a GitRepo's repository, acme/<its name> by default. */
  holds(cluster: string, { name, sha, repository = name }: { name: string; sha: string; repository?: string }): boolean {
    const tree = this.#git.tree(repoOf(repository), sha);
    return tree !== null && this.now.holds(cluster, name, tree);
  }

  /** Makes the content of acme/<name> available to Fleet at another URL, which does not exist on GitHub. */
  mirror(name: string, repo: string): void {
    const sha = this.#git.head(repoOf(name)) ?? "";
    this.#git.push(repo, { sha, tree: this.#git.tree(repo, sha) ?? new Map() });
  }

  /** Records that a pull request merged the commit. Returns the pull request's head. */
  pullRequest(name: string, { number, sha, title = "Change" }: { number: number; sha: string; title?: string }): string {
    const repository = this.#github.repository(`acme/${name}`);
    const history = repository.history as RecordedHistory;
    const headSha = createHash("sha1").update(`head of ${sha}`).digest("hex");
    history.add({ sha: headSha, parents: history.lookup(sha)?.parents ?? [], message: title });
    repository.recordMergedPullRequest({ number, title, headSha, mergeCommitSha: sha });
    return headSha;
  }
}

export function repoOf(name: string): string {
  return `https://github.com/acme/${name}.git`;
}

/** Fleet's git servers: repositories with one branch. */
class Repositories implements FleetGit {
  readonly #heads = new Map<string, string>();
  readonly #trees = new Map<string, FleetTree>();

  get count(): number {
    return this.#trees.size;
  }

  push(repo: string, { sha, tree }: { sha: string; tree: FleetTree }): void {
    this.#trees.set(sha, tree);
    this.#heads.set(repo, sha);
  }

  head(repo: string): string | null {
    return this.#heads.get(repo) ?? null;
  }

  tree(_repo: string, sha: string): FleetTree | null {
    return this.#trees.get(sha) ?? null;
  }
}
