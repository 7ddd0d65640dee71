import { startGitHubApi } from "../../simulator/faces/github-api.ts";
import type { FleetTree } from "../../simulator/world/fleet-content.ts";
import { treeOfFiles, workload } from "../../simulator/world/fleet-tree-of-files.ts";
import type { Files } from "../../simulator/world/git-repository.ts";
import { createGitHubWorld, type GitHubRequest } from "../../simulator/world/github.ts";
import { VirtualClock } from "../../src/clock/virtual-clock.ts";
import { gitHubTeamHost, gitHubToken } from "../stories/pull-requests/github-team-host.ts";
import { VirtualStage } from "../stories/pull-requests/virtual-stage.ts";

// This story has its own small harness, because the files in stored/open-alerts match only the world that they were written in.

/** Longer than a check-in, the deadline for Pods and the wait for other apps together. */
export const failsMs = 1_800_000;

export type HostWrite = Pick<GitHubRequest, "atMs" | "method" | "path" | "body">;

export interface Post {
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
}

export type World = Awaited<ReturnType<typeof startWorld>>;

const many = ["disks", "mail", "pay", "radio", "wiki"].map((it) => `apps/${it}`);
const gitRepos = [
  { name: "house", path: "apps", cluster: null },
  { name: "shop-dev", path: "shop/dev", cluster: "c1" },
  { name: "shop-prod", path: "shop/prod", cluster: "c2" },
  { name: "tools", path: "scanner/overlays", cluster: null },
];
const images = {
  ...Object.fromEntries(["apps/canary-checker", "apps/cart", ...many].map((it) => [it, it.replace("apps/", "")])),
  "shop/dev": "shop",
  "shop/prod": "shop",
  "scanner/overlays/harbour": "scanner",
  "scanner/overlays/quay": "scanner",
};

/** These fail without a change. The first five fail together, and so share an alert. */
const crashed = [
  ...many.map((path) => ({ gitRepo: "house", path, cluster: "c2" })),
  { gitRepo: "shop-dev", path: "shop/dev", cluster: "c1" },
  { gitRepo: "tools", path: "scanner/overlays/harbour", cluster: "c2" },
];
const edited = { gitRepo: "house", path: "apps/cart", cluster: "c1" };

function running(folder: string, tag: string): Files {
  return { [`${folder}/main.yaml`]: workload("main", `acme/${images[folder as keyof typeof images]}:${tag}`) };
}

/** Fleet with four GitRepos of one repository, a simulated GitHub, and a Signalman that has no Notification yet. */
export async function startWorld() {
  const clock = new VirtualClock(Date.UTC(2026, 10, 23, 12));
  const gitHub = createGitHubWorld({ now: () => clock.now() });
  gitHub.addToken(gitHubToken, "signalman-bot");
  const face = await startGitHubApi(gitHub, { validate: false });
  const files = Object.keys(images).flatMap((it) => Object.entries({ [`${it}/fleet.yaml`]: "{}\n", ...running(it, "1.0") }));
  const host = await gitHubTeamHost({ world: gitHub, apiUrl: face.url }, "house", Object.fromEntries(files));
  const stage = new VirtualStage({ clock, host, seed: 1 });
  const [heads, trees] = [new Map<string, string>(), new Map<string, FleetTree>()];
  const publish = async () => {
    const sha = host.git.head("main")!;
    trees.set(sha, treeOfFiles(await host.git.files(sha), { showsManifests: true }));
    heads.set("main", sha);
  };
  await publish();
  stage.fleet.serve({ host, heads, trees, tags: new Map() });
  const [writes, posts] = [[] as HostWrite[], [] as Post[]];
  gitHub.onRequest(({ atMs, method, path, body }) => {
    const isQuery = path.endsWith("/graphql") && !/^\s*mutation/.test((body as { query: string }).query);
    if (method !== "GET" && !isQuery) writes.push({ atMs, method, path, body });
  });
  stage.receiver = ({ url, body }, take) => {
    posts.push({ path: new URL(url).pathname, body: JSON.parse(body) as Post["body"] });
    return take();
  };
  return {
    stage,
    host,
    writes,
    posts,
    now: () => clock.now(),
    async merge(title: string, changed: Files) {
      const repository = gitHub.repository(host.fullName);
      const { number } = await repository.openPullRequest({ title, author: `author${trees.size}` }, changed);
      await repository.mergePullRequest(number, "squash");
      await publish();
    },
    async [Symbol.asyncDispose]() {
      stage.stop();
      await Promise.all([face.close(), gitHub.close()]);
    },
  };
}

/** `afterStep` is called whenever time has passed. */
export type Story = (
  world: World,
  notifications: Readonly<Record<string, object>>,
  afterStep?: () => Promise<void>,
) => Promise<void>;

/** Applies the Notifications, and deploys the GitRepos and one change. Returns a function that runs one more step. */
async function begin(...[world, notifications, afterStep]: Parameters<Story>) {
  const { stage, host } = world;
  const step = async (act: () => unknown) => {
    await act();
    await stage.pass(failsMs);
    await afterStep?.();
  };
  stage.fleet.setClusterLabels("c1", { stage: "dev" });
  stage.fleet.setClusterLabels("c2", { stage: "prod" });
  for (const [name, spec] of Object.entries(notifications)) await stage.notify(name, spec);
  await step(() => {
    for (const { name, path, cluster } of gitRepos) {
      const targets = cluster === null ? {} : { targets: [{ name: cluster, clusterName: cluster, matchLabels: {} }] };
      stage.fleet.addGitRepo({ name, repo: host.url, branch: "main", paths: [path], ...targets });
    }
  });
  await step(() => world.merge("Cart and shop 1.1", { ...running("apps/cart", "1.1"), ...running("shop/dev", "1.1") }));
  return step;
}

/** Makes apps fail in each way. */
export const playFailures: Story = async (world, ...rest) => {
  const [{ stage }, step] = [world, await begin(world, ...rest)];
  await step(() => world.merge("Checker 1.1", running("apps/canary-checker", "1.l")));
  await step(() => world.merge("Shop on prod", { "shop/prod/odd.yaml": "kind: Nothing\n" }));
  await step(() => crashed.forEach((it) => stage.fleet.setHealthy(it, false)));
  await step(() => stage.fleet.setWhole(edited, false));
};

/** Fixes each failure of `playFailures`. */
export async function heal(world: World): Promise<void> {
  const { stage } = world;
  for (const it of crashed) stage.fleet.setHealthy(it, true);
  stage.fleet.setWhole(edited, true);
  await stage.pass(failsMs);
  await world.merge("Mend", { ...running("apps/canary-checker", "1.1"), "shop/prod/odd.yaml": "kind: ConfigMap\n" });
  await stage.pass(failsMs);
}

/** Blocks three GitRepos: by a chart that is gone, by a typo, and by a forced sync while a chart's server is down. */
export const playBlocks: Story = async (world, ...rest) => {
  const [{ fleet }, step] = [world.stage, await begin(world, ...rest)];
  fleet.mishaps.setChartFault("apps/wiki", "versionGone");
  await step(() => world.merge("Pay 1.1", running("apps/pay", "1.1")));
  await step(() => world.merge("Mail 1.1", running("apps/mail", "1.1")));
  await step(() => world.merge("Tidy", { "shop/prod/fleet.yaml": "dependsOn: [\n" }));
  await step(() => world.merge("Scanner 1.1", running("scanner/overlays/quay", "1.1")));
  fleet.mishaps.setChartFault("scanner/overlays/harbour", "serverDown");
  await step(() => fleet.forceSync("tools"));
};

/** Unblocks each GitRepo of `playBlocks`. */
export async function unblock(world: World): Promise<void> {
  for (const it of ["apps/wiki", "scanner/overlays/harbour"]) world.stage.fleet.mishaps.setChartFault(it, null);
  await world.merge("Mend", { "shop/prod/fleet.yaml": "{}\n" });
  await world.stage.pass(failsMs);
}

/** An app crashes on c2. Then c1 and c2 go offline together, and so share an alert. Later c3 gets an alert of its own. */
export const playSilences: Story = async (world, ...rest) => {
  const [{ fleet }, step] = [world.stage, await begin(world, ...rest)];
  await step(() => fleet.addCluster({ name: "c3", labels: { stage: "prod" } }));
  await step(() => fleet.setHealthy(crashed[0]!, false));
  for (const clusters of [["c1", "c2"], ["c3"]]) {
    await step(() => clusters.forEach((it) => fleet.setClusterOnline(it, false)));
    await step(() => {});
  }
};

/** Reconnects each offline cluster of `playSilences`. */
export async function reconnect({ stage }: World): Promise<void> {
  for (const it of stage.fleet.clusterNames) stage.fleet.setClusterOnline(it, true);
  stage.fleet.setHealthy(crashed[0]!, true);
  await stage.pass(failsMs);
}

/** What a version left behind after a story: in Kubernetes, on the git host and at the receivers. */
export interface LeftBehind {
  readonly head: string;
  readonly notifications: Readonly<Record<string, object>>;
  readonly deliveries: Awaited<ReturnType<VirtualStage["stored"]>>;
  /** The RolloutHistory objects as JSON, by their names. */
  readonly histories: Readonly<Record<string, string>>;
  readonly writes: readonly HostWrite[];
  readonly pages: readonly Post[];
}
