import { setTimeout as delay } from "node:timers/promises";
import { startGitHubApi } from "../simulator/faces/github-api.ts";
import { RecordedHistory } from "../simulator/world/git-recorded-history.ts";
import { createGitHubWorld, type GitHubWorld } from "../simulator/world/github.ts";
import type { ProductProcess } from "../simulator/product-process.ts";
import { FloorProcess } from "./floor-process.ts";
import { type FloodServer, startFloodServer } from "./flood-server.ts";
import { readFigures } from "./product-figures.ts";
import { type Receiver, startReceiver } from "./receiver.ts";
import {
  bundle,
  bundleDeployment,
  cluster,
  gitRepo,
  job,
  notification,
  type Rollout,
  shaOf,
  type Stage,
  workspace,
} from "./rollout-objects.ts";
import { startProductOn } from "./world.ts";
import { accepted, create, createNamespace, pathOf, pinTo } from "./write-objects.ts";

export interface Scale {
  readonly gitRepos: number;
  /** Each GitRepo deploys to all clusters. */
  readonly clusters: number;
  /**
   * The number of changes to each BundleDeployment in a rollout. It is even, and the last change makes the BundleDeployment
   * ready.
   */
  readonly changesEach: number;
}

export interface ScaleResult {
  /** The time from process start to `/readyz`. */
  readonly syncMs: number;
  readonly rssSyncedMb: number;
  readonly rssAfterMb: number;
  /** Measured from the first change to the last GitRepo's message. */
  readonly eventsPerSecond: number;
  readonly cpuMicrosPerEvent: number;
  readonly longestHoldMs: number;
  readonly gitHubCallsPerRollout: number;
}

const stages: readonly Stage[] = ["staged", "applied", "ready"];
const withinMs = 280_000;
/**
 * The JSON of a BundleDeployment by commit and stage, split at the cluster's name. Building each object from scratch would take
 * as much CPU time as the product needs to read it.
 */
const jsonParts = new Map<string, readonly string[]>();

export interface Stand {
  readonly api: FloodServer;
  readonly github: GitHubWorld;
  readonly gitHubUrl: string;
  readonly receiver: Receiver;
}

/** A rollout of every GitRepo to every cluster, at once, reported to GitHub and to a webhook. */
export function measureScale(scale: Scale, program?: string): Promise<ScaleResult> {
  return withStand(async (stand) => {
    const { api, github, receiver } = stand;
    const [first, second] = ["first", "second"].map((word) => rolloutsOf(scale, word)) as [
      readonly Rollout[],
      readonly Rollout[],
    ];
    // A new GitRepo's first commit can be reported too, and that is not the end of the measured rollout.
    receiver.counts = (_path, body) => second.some(({ commit }) => body.includes(commit));
    await prepare(stand, first);
    showReady(api, first);
    const begunMs = performance.now();
    const product = startProductOn(api.kubeconfigPath, stand.gitHubUrl, program);
    try {
      await product.ready(withinMs);
      const syncMs = performance.now() - begunMs;
      await delay(1_000);
      await moveOn(stand, first, second);
      await delay(1_000);
      const before = await readFigures(product);
      const callsBefore = github.requests.length;
      const floodMs = performance.now();
      const changes = await flood(api, second, scale.changesEach);
      const came = await receiver.untilArrived(second.length, withinMs);
      if (came < second.length) throw new Error(`${came} of ${second.length} rollouts were told:\n${lastWords(product)}`);
      const endMs = receiver.arrivals[second.length - 1]?.atMs ?? Number.NaN;
      await untilStatusesAre(github, second);
      const after = await readFigures(product);
      return {
        syncMs,
        rssSyncedMb: before.rssMb,
        rssAfterMb: after.rssMb,
        eventsPerSecond: (changes / (endMs - floodMs)) * 1_000,
        cpuMicrosPerEvent: ((after.cpuSeconds - before.cpuSeconds) * 1e6) / changes,
        longestHoldMs: after.longestHoldMs,
        gitHubCallsPerRollout: (github.requests.length - callsBefore) / second.length,
      };
    } finally {
      await product.stop();
    }
  });
}

/** Runs a program that only reads, and measures how long it takes to list all pages and how many events per second it parses. */
export function measureScaleFloor(scale: Scale): Promise<{ listMs: number; eventsPerSecond: number }> {
  return withStand(async ({ api }) => {
    const rollouts = rolloutsOf(scale, "first");
    showReady(api, rollouts);
    const floor = new FloorProcess("list", api.kubeconfigPath);
    try {
      await floor.ready();
      const { listMs = Number.NaN } = await floor.says();
      await delay(500);
      await flood(api, rollouts, scale.changesEach);
      const { events = 0, ms = Number.NaN } = await floor.says();
      return { listMs, eventsPerSecond: (events / ms) * 1_000 };
    } finally {
      await floor.stop();
    }
  });
}

export async function withStand<T>(work: (stand: Stand) => Promise<T>): Promise<T> {
  const api = await startFloodServer();
  const github = createGitHubWorld({ now: () => Date.now() });
  const face = await startGitHubApi(github);
  const receiver = await startReceiver();
  try {
    github.addToken("bench-token", "signalman-bot");
    return await work({ api, github, gitHubUrl: face.url, receiver });
  } finally {
    await Promise.all([api.stop(), face.close(), receiver.close()]);
    await github.close();
  }
}

export function rolloutsOf({ gitRepos, clusters }: Scale, word: string): readonly Rollout[] {
  const names = Array.from({ length: clusters }, (_, index) => `c${index}`);
  return Array.from({ length: gitRepos }, (_, index) => ({
    gitRepo: `repo-${index}`,
    commit: shaOf(`${word} ${index}`),
    repo: `https://github.com/acme/repo-${index}.git`,
    clusters: names,
  }));
}

/** Creates all objects except the BundleDeployments, which the flood server generates. */
export async function prepare({ api: { client }, github, receiver }: Stand, rollouts: readonly Rollout[]): Promise<void> {
  for (const name of [workspace, "signalman"]) await createNamespace(client, name);
  for (const name of rollouts[0]?.clusters ?? []) await create(client, cluster(name));
  for (const rollout of rollouts) {
    await github.createRepository(`acme/${rollout.gitRepo}`, { history: new RecordedHistory([], {}) });
    await push(github, rollout, []);
    await create(client, job(rollout, { uid: await create(client, gitRepo(rollout)), generation: 1 }));
    await create(client, bundle(rollout));
  }
  const destinations = [
    { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
    { name: "hook", webhook: { url: receiver.url } },
  ];
  await create(client, notification(destinations));
}

/** Moves every GitRepo and its Bundle to the next commit. `flood` then changes the BundleDeployments. */
async function moveOn({ api: { client }, github }: Stand, from: readonly Rollout[], to: readonly Rollout[]): Promise<void> {
  for (const [index, rollout] of to.entries()) {
    await push(github, rollout, [from[index]?.commit ?? ""]);
    await pinTo(client, rollout);
    accepted(await client.patch(pathOf(bundle(rollout)), { metadata: bundle(rollout).metadata }));
  }
}

async function push(github: GitHubWorld, { gitRepo: name, commit }: Rollout, parents: readonly string[]): Promise<void> {
  const history = github.repository(`acme/${name}`).history as RecordedHistory;
  history.add({ sha: commit, parents, message: `${name}: a change` });
  await history.setBranch("main", commit);
}

export function showReady(api: FloodServer, rollouts: readonly Rollout[]): void {
  const clusters = rollouts[0]?.clusters ?? [];
  api.show(rollouts.length * clusters.length, (place) => objectAt(rollouts, place, "ready"));
}

/** Advances all BundleDeployments stage by stage, like a rollout without partitions. Returns the number of changes. */
async function flood(api: FloodServer, rollouts: readonly Rollout[], changesEach: number): Promise<number> {
  const count = rollouts.length * (rollouts[0]?.clusters.length ?? 0);
  const changes = count * changesEach;
  await api.flood(changes, (index) => {
    const place = index % count;
    const round = Math.floor(index / count);
    const stage = round === changesEach - 1 ? "ready" : (stages[Math.floor((round * stages.length) / changesEach)] ?? "ready");
    return { place, object: objectAt(rollouts, place, stage) };
  });
  return changes;
}

export function objectAt(rollouts: readonly Rollout[], place: number, stage: Stage): string {
  const clusters = rollouts[0]?.clusters ?? [];
  const rollout = rollouts[Math.floor(place / clusters.length)];
  if (rollout === undefined) throw new Error(`there is no BundleDeployment ${place}`);
  const key = `${rollout.commit} ${rollout.part?.folder} ${stage}`;
  const parts = jsonParts.get(key) ?? JSON.stringify(bundleDeployment(rollout, "CLUSTER", stage)).split("CLUSTER");
  jsonParts.set(key, parts);
  return parts.join(clusters[place % clusters.length]);
}

async function untilStatusesAre(github: GitHubWorld, rollouts: readonly Rollout[]): Promise<void> {
  const isDone = ({ gitRepo: name, commit }: Rollout) => github.statuses(`acme/${name}`, commit)[0]?.state === "success";
  for (let waited = 0; !rollouts.every(isDone); waited += 100) {
    if (waited > 30_000) throw new Error("not every commit got its status within 30 s");
    await delay(100);
  }
}

function lastWords(product: ProductProcess): string {
  return product.log.slice(-10).join("\n");
}
