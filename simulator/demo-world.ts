import { startGitHubApi } from "./faces/github-api.ts";
import { type KubernetesApi, startKubernetesApi } from "./faces/kubernetes-api.ts";
import { startWebhookReceiver } from "./faces/webhook-receiver.ts";
import { LearntGit } from "./learnt-git.ts";
import { Fleet } from "./world/fleet.ts";
import type { FleetTree } from "./world/fleet-content.ts";
import { fleetObjectsIn } from "./world/fleet-objects.ts";
import { fastTimings, type FleetTimings } from "./world/fleet-timings.ts";
import { workload } from "./world/fleet-tree-of-files.ts";
import type { Files } from "./world/git-repository.ts";
import { createGitHubWorld, type GitHubWorld } from "./world/github.ts";
import type { GitHubRepository } from "./world/github-repository.ts";
import { kinds } from "./world/kubernetes-kind.ts";
import type { KubernetesObject } from "./world/kubernetes-object.ts";
import { KubernetesObjects } from "./world/kubernetes-objects.ts";
import { createReceiverWorld, type ReceiverWorld } from "./world/receiver.ts";
import { seededRandom } from "./world/seeded-random.ts";

export interface DemoWorldOptions {
  readonly seed?: number;
  readonly timings?: FleetTimings;
  /** The clock, in milliseconds since the epoch. Fleet's time follows it automatically. */
  readonly now?: () => number;
  /** 0, the default, picks a free port. */
  readonly kubernetesPort?: number;
  readonly gitHubPort?: number;
  readonly receiverPort?: number;
  /** Validates the simulated GitHub's requests and responses against its schema. Needs dev dependencies. Default: false. */
  readonly validatesGitHub?: boolean;
}

/** The `env` label of each cluster, from which Signalman detects the stages. */
const stages = { berlin: "staging", lisbon: "production", tokyo: "production" } as const;

/** The names of everything that the demo's world begins with. */
export const demoNames = {
  namespace: "fleet-default",
  gitRepo: "shop",
  repository: "acme/shop",
  repo: "https://github.com/acme/shop.git",
  clusters: Object.keys(stages) as readonly (keyof typeof stages)[],
  stages,
} as const;

/** The common layout: one GitRepo, and a folder for each app. */
const firstFiles: Files = {
  "README.md": "# shop\n",
  "web/fleet.yaml": "defaultNamespace: shop\n",
  "web/prices.yaml": "kind: ConfigMap\ndata: { prices: none }\n",
  "web/deployment.yaml": workload("web", "ghcr.io/acme/web:2.4.0"),
  "cart/fleet.yaml": "defaultNamespace: shop\n",
  "cart/deployment.yaml": workload("cart", "ghcr.io/acme/cart:1.7.2"),
  "search/fleet.yaml": "defaultNamespace: shop\n",
  "search/deployment.yaml": workload("search", "ghcr.io/acme/search:5.5.0"),
};

/**
 * The product's environment, simulated on this machine: a management cluster with Fleet and three downstream clusters, GitHub
 * with one repository, a webhook receiver, and Slack. Each has an HTTP server on its own port. Fleet's time follows the clock.
 */
export class DemoWorld {
  readonly objects: KubernetesObjects;
  readonly fleet: Fleet;
  readonly gitHub: GitHubWorld;
  readonly repository: GitHubRepository;
  readonly receiver: ReceiverWorld;
  /** An incoming webhook of Slack. */
  readonly slack: ReceiverWorld;
  readonly kubernetes: KubernetesApi;
  readonly urls: DemoUrls;
  /** The text of a kubeconfig file for the management cluster. */
  readonly kubeconfig: string;
  readonly #git: LearntGit;
  readonly #faces: readonly { close(): Promise<void> }[];
  readonly #now: () => number;
  readonly #listeners = new Set<() => void>();
  #timer: NodeJS.Timeout | null = null;

  constructor(parts: DemoParts) {
    this.objects = parts.objects;
    this.fleet = parts.fleet;
    this.gitHub = parts.gitHub;
    this.repository = parts.repository;
    this.receiver = parts.receiver;
    this.slack = parts.slack;
    this.kubernetes = parts.kubernetes;
    this.urls = parts.urls;
    this.kubeconfig = parts.kubernetes.kubeconfig;
    this.#git = parts.git;
    this.#faces = parts.faces;
    this.#now = parts.now;
    this.objects.subscribe((change) => {
      this.#changed();
      if (change.kind === kinds.gitRepo) queueMicrotask(() => this.#follow(change.object));
    });
    this.gitHub.onRequest(() => this.#changed());
    this.receiver.onRequest(() => this.#changed());
    this.slack.onRequest(() => this.#changed());
    this.gitHub.onOutage(() => this.#changed());
    this.receiver.onBehaviour(() => this.#changed());
    this.#letTimePass();
  }

  /** Advances Fleet to the current time, then applies a change to Fleet or its clusters. */
  act(change: (fleet: Fleet) => void): void {
    this.fleet.advance(this.#now());
    change(this.fleet);
    this.#letTimePass();
  }

  /** Pushes a commit to the default branch and returns its SHA. */
  async push(files: Files, options: { message: string; parents?: readonly string[] }): Promise<string> {
    const sha = await this.repository.git.commit(files, options);
    await this.#git.learn(sha);
    return sha;
  }

  /** Opens a pull request with these files and merges it. Returns its number, merge commit and head commit. */
  async mergeChange(title: string, files: Files, body = ""): Promise<{ number: number; sha: string; headSha: string }> {
    const { number } = await this.repository.openPullRequest({ title, body }, files);
    const { mergeCommitSha, headSha } = await this.repository.mergePullRequest(number, "squash");
    const sha = mergeCommitSha ?? "";
    await this.#git.learn(sha);
    return { number, sha, headSha };
  }

  /** Imports the commits that users have pushed to the repository's directory. */
  async takePushes(): Promise<void> {
    for (const sha of await this.repository.git.takePushes()) await this.#git.learn(sha);
    this.#git.look();
  }

  /** Resets the default branch to an older commit: the first half of a force-push. Fleet sees it only with the next `push`. */
  async rewriteTo(sha: string): Promise<void> {
    await this.repository.git.forcePush(this.repository.defaultBranch, sha);
  }

  /**
   * How many clusters really run exactly the commit's content, unmodified and healthy. With `change`, which is a commit or the
   * head of a merged pull request, only the apps that it changed count.
   */
  clustersWith(sha: string, change = ""): number {
    return demoNames.clusters.filter((name) => this.#runs(name, sha, { change, needsLines: false })).length;
  }

  /** The commit's apps for which the cluster runs other content, or nothing. */
  appsBehind(cluster: string, sha: string): readonly string[] {
    const wanted = [...(this.#git.tree(demoNames.repo, sha) ?? [])];
    const isRunning = (app: string, manifest: string) =>
      this.fleet.runs(cluster, demoNames.gitRepo).get(app)?.manifest === manifest;
    return wanted.filter(([app, { manifest }]) => !isRunning(app, manifest)).map(([app]) => app);
  }

  /**
   * True if a success with this text is correct: every cluster runs the commit, or is offline and the text states that. With
   * `change`, the success has the scope `apps`, and is about the apps that it changed.
   */
  bearsOut(sha: string, description: string, change = ""): boolean {
    const [, named = ""] = description.split("offline: ");
    const isLeftOut = (name: string) => named.includes(name) && !this.fleet.isOnline(name);
    // A success which states that its lines were later replaced or changed claims only that the apps run.
    const needsLines = !/^Superseded by |; later changed by /.test(description);
    return demoNames.clusters.every((name) => isLeftOut(name) || this.#runs(name, sha, { change, needsLines }));
  }

  /** The commits pushed to the default branch, oldest first, including those no longer on it. */
  commits(): readonly string[] {
    return this.#git.shas();
  }

  /** Whether the commit has a bundle that cannot be applied or does not stay healthy. */
  isBroken(sha: string): boolean {
    const tree = this.#git.tree(demoNames.repo, sha);
    return [...(tree?.values() ?? [])].some(({ outcome }) => outcome.kind !== "ok");
  }

  /** Calls `listener` after every change in any of the worlds, until the returned function is called. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async close(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    await Promise.all(this.#faces.map((face) => face.close()));
    await this.gitHub.close();
  }

  /** A change that affects no app is checked against the whole GitRepo. */
  #runs(cluster: string, sha: string, { change, needsLines }: { change: string; needsLines: boolean }): boolean {
    const treeOf = (commit = "") => this.#git.tree(demoNames.repo, commit);
    const merged = this.repository.pullRequests().find((it) => it.headSha === change)?.mergeCommitSha ?? change;
    const [shown, after] = [treeOf(sha), treeOf(merged)];
    if (shown === null || !this.fleet.gitRepoNames.includes(demoNames.gitRepo)) return false;
    const before = after && treeOf(this.repository.git.lookup(merged)?.parents[0]);
    const folders = [...(after?.keys() ?? []), ...(before?.keys() ?? [])];
    const apps = folders.filter((it) => after?.get(it)?.manifest !== before?.get(it)?.manifest);
    if (apps.length === 0) return this.fleet.holds(cluster, demoNames.gitRepo, shown);
    const live = this.fleet.runs(cluster, demoNames.gitRepo);
    return apps.every((app) => {
      const { manifest, isHealthy = true, isWhole = true } = live.get(app) ?? {};
      if (!isHealthy || !isWhole) return false;
      // The success is true if the cluster runs the change's own content, even if Fleet has just picked up a later commit.
      if (manifest === after?.get(app)?.manifest) return true;
      const linesIn = (tree: FleetTree | null) => tree?.get(app)?.manifest.split("\n") ?? [];
      const added = linesIn(after).filter((it) => !linesIn(before).includes(it));
      return manifest === shown.get(app)?.manifest && (!needsLines || added.every((it) => linesIn(shown).includes(it)));
    });
  }

  /** Passes a GitRepo to Fleet after each write. The writer is an API client, or Fleet itself, which then sees nothing new. */
  #follow({ metadata: { namespace = "", name } }: KubernetesObject): void {
    const object = this.objects.find(kinds.gitRepo, { namespace, name });
    if (object !== undefined) this.act((fleet) => fleet.follow(object));
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }

  #letTimePass(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    const wait = Math.max(0, this.fleet.nextMs - this.#now());
    this.#timer = setTimeout(() => this.act(() => {}), Math.min(wait, 1_000));
  }
}

export interface DemoUrls {
  readonly gitHub: string;
  readonly receiver: string;
  readonly slack: string;
  readonly kubernetes: string;
}

interface DemoParts {
  readonly objects: KubernetesObjects;
  readonly fleet: Fleet;
  readonly gitHub: GitHubWorld;
  readonly repository: GitHubRepository;
  readonly receiver: ReceiverWorld;
  readonly slack: ReceiverWorld;
  readonly kubernetes: KubernetesApi;
  readonly urls: DemoUrls;
  readonly git: LearntGit;
  readonly faces: readonly { close(): Promise<void> }[];
  readonly now: () => number;
}

/** Starts the world: the repository has its first commit, the clusters exist, and there is no GitRepo yet. */
export async function startDemoWorld(options: DemoWorldOptions = {}): Promise<DemoWorld> {
  const { seed = 1, timings = fastTimings, now = Date.now } = options;
  const startMs = now();
  const gitHub = createGitHubWorld({ now });
  const repository = await gitHub.createRepository(demoNames.repository);
  gitHub.install("acme");
  const git = new LearntGit(repository, () => gitHub.outage === "up");
  await git.learn(await repository.git.commit(firstFiles, { message: "Initial commit" }));

  const receiver = createReceiverWorld({ now });
  const slack = createReceiverWorld({ now });
  slack.behave({ kind: "status", status: 200, body: "ok" });
  const objects = new KubernetesObjects({ nowMs: startMs });
  for (const name of [demoNames.namespace, "signalman"]) {
    objects.create(kinds.namespace, { metadata: { name } }, { nowMs: startMs });
  }
  const written = fleetObjectsIn(objects, now);
  const fleet = new Fleet({ startMs, git, timings, objects: written, random: seededRandom(seed) });
  for (const name of demoNames.clusters) fleet.addCluster({ name, labels: { city: name, env: demoNames.stages[name] } });

  const [kubernetes, gitHubFace, receiverFace, slackFace] = await Promise.all([
    startKubernetesApi(objects, { now, isTls: true, port: options.kubernetesPort ?? 0 }),
    startGitHubApi(gitHub, { port: options.gitHubPort ?? 0, validate: options.validatesGitHub ?? false }),
    startWebhookReceiver(receiver, { port: options.receiverPort ?? 0 }),
    startWebhookReceiver(slack),
  ]);
  return new DemoWorld({
    objects,
    fleet,
    gitHub,
    repository,
    receiver,
    slack,
    git,
    now,
    kubernetes,
    urls: { gitHub: gitHubFace.url, receiver: receiverFace.url, slack: slackFace.url, kubernetes: kubernetes.url },
    faces: [kubernetes, gitHubFace, receiverFace, slackFace],
  });
}
