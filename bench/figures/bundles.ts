import { setTimeout as delay } from "node:timers/promises";
import { until } from "../../test/e2e/until.ts";
import { type Figure, type Measure, atMost } from "../figure.ts";
import { readFigures } from "../product-figures.ts";
import { firstView, status } from "../readers.ts";
import { bundle, cluster, gitRepo, job, notification, type Rollout, shaOf, workspace } from "../rollout-objects.ts";
import { type Stand, objectAt, showReady, withStand } from "../scale.ts";
import { startProductOn } from "../world.ts";
import { accepted, create, createNamespace, pathOf, pinTo } from "../write-objects.ts";

const group = `/apis/signalman.dev/v1alpha1/namespaces/${workspace}`;
const withinMs = 280_000;

const largest: Size = { bundles: 1_500, clusters: 3 };

export const manyBundles = figureOf("bundles", { bundles: 150, clusters: 150 });
export const mostBundles = figureOf("most-bundles", largest);

interface Size {
  readonly bundles: number;
  readonly clusters: number;
}

function figureOf(name: string, size: Size): Figure {
  return {
    name,
    title: `One GitRepo of ${size.bundles.toLocaleString("en")} bundles on ${size.clusters} clusters; a pull request changes one`,
    run: ({ isQuick }) =>
      withStand(async (stand) => {
        const played = isQuick ? { bundles: 3, clusters: 2 } : size;
        return {
          setting: "a status, a comment and a history; simulated API server that floods",
          measures: [...(await measureRollout(stand, played)), ...(await ofReaders(stand, played))],
        };
      }),
  };
}

/** The rollout over 1,500 bundles, with the compiled `program` of any version. */
export function measureMostBundles(program: string): Promise<readonly Measure[]> {
  return withStand((stand) => measureRollout(stand, largest, program));
}

async function measureRollout(stand: Stand, size: Size, program?: string): Promise<readonly Measure[]> {
  const { api, github } = stand;
  const repository = await github.createRepository("acme/house");
  const first = partsOf(await repository.git.commit({ "a/wiki/main.yaml": "image: wiki:1\n" }, { message: "Begin" }), size, "1");
  await prepare(stand, first);
  const product = startProductOn(api.kubeconfigPath, stand.gitHubUrl, program);
  try {
    await product.ready(withinMs);
    await untilRunning(stand, first[0]);
    const { number } = await repository.openPullRequest({ title: "Update the wiki" }, { "a/wiki/main.yaml": "image: wiki:2\n" });
    const second = partsOf((await repository.mergePullRequest(number, "squash")).mergeCommitSha ?? "", size, "2");
    const [before, requestsBefore] = [await readFigures(product), github.requests.length];
    for (const it of second)
      accepted(await api.client.patch(pathOf(bundle(it)), { metadata: bundle(it).metadata, spec: bundle(it).spec }));
    await pinTo(api.client, second[0]);
    accepted(await api.client.patch(`${pathOf(bundle(second[0]))}/status`, { status: { observedGeneration: 2 } }));
    // Fleet gives every BundleDeployment the new commit's label.
    await api.flood(size.bundles * size.clusters, (place) => ({ place, object: objectAt(second, place, "ready") }));
    await untilRunning(stand, second[0]);
    await until("the comment lists the change", () =>
      github.comments("acme/house", number).some((it) => it.body.includes("wiki `1` → `2`")),
    );
    await delay(3_000);
    const { rssMb, cpuSeconds, longestHoldMs } = await readFigures(product);
    const kilobytesOf = async (kind: string) =>
      JSON.stringify((await api.client.get(`${group}/${kind}`)).body.items).length / 1_000;
    return [
      measureOf("RSS of `run` after the rollout", [rssMb, "MB"], 294),
      measureOf("CPU of the rollout", [(cpuSeconds - before.cpuSeconds) * 1_000, "ms"]),
      measureOf("longest hold", [longestHoldMs, "ms"]),
      measureOf("requests to the git host", [github.requests.length - requestsBefore, ""], 13),
      measureOf("the RolloutHistory", [await kilobytesOf("rollouthistories"), "kB"]),
      measureOf("the three Deliveries", [await kilobytesOf("deliveries"), "kB"]),
    ];
  } finally {
    await product.stop();
  }
}

async function ofReaders({ api }: Stand, { bundles }: Size): Promise<readonly Measure[]> {
  const scope = ["-A", `--kubeconfig=${api.kubeconfigPath}`];
  const listed = (await status([...scope, "-o", "wide"])).stdout.match(/:[\d.]+ .* deployed/g)?.length;
  if (listed !== bundles) throw new Error(`status shows the versions of ${listed} of ${bundles} apps`);
  const ofAll = await timed(() => status(scope));
  const ofPullRequest = await timed(() => status([...scope, "--pull-request=1"]));
  const board = await timed(() => firstView(scope));
  return [
    measureOf("`status`", [ofAll.ms, "ms"], 2_000),
    measureOf("`status --pull-request`", [ofPullRequest.ms, "ms"], 2_000),
    measureOf("`board`, from its start to the data of the first view", [board.ms, "ms"], 2_000),
    measureOf("RSS of `board`", [board.result, "MB"], 157),
  ];
}

async function timed<Result>(work: () => Promise<Result>): Promise<{ result: Result; ms: number }> {
  const begunMs = performance.now();
  const result = await work();
  return { result, ms: performance.now() - begunMs };
}

function measureOf(what: string, [value, unit]: readonly [number, string], max?: number): Measure {
  return { what, value, unit, floor: null, aim: max === undefined ? null : atMost(value, max, max.toLocaleString("en")) };
}

/** The wiki bundle is first. The other names and tags are derived from hashes, so that they compress no better than real ones. */
function partsOf(commit: string, { bundles, clusters }: Size, tag: string): readonly [Rollout, ...Rollout[]] {
  const whole = {
    gitRepo: "house",
    commit,
    repo: "https://github.com/acme/house.git",
    clusters: Array.from({ length: clusters }, (_, index) => `c${index}`),
  };
  const others = Array.from({ length: bundles - 1 }, (_, index) => shaOf(String(index))).map((it) => ({
    ...whole,
    part: { folder: `app${it.slice(0, 10)}`, tag: Buffer.from(it.slice(-4), "hex").join(".") },
  }));
  return [{ ...whole, part: { folder: "wiki", tag } }, ...others];
}

async function prepare({ api }: Stand, parts: ReturnType<typeof partsOf>): Promise<void> {
  const [{ client }, [whole]] = [api, parts];
  for (const name of [workspace, "signalman"]) await createNamespace(client, name);
  for (const name of whole.clusters) await create(client, cluster(name));
  await create(client, job(whole, { uid: await create(client, gitRepo(whole)), generation: 1 }));
  for (const it of parts) await create(client, bundle(it));
  showReady(api, parts);
  const destinations = [
    { name: "status", unchanged: "skip", github: { commitStatus: { scope: "gitRepo" } } },
    { name: "comment", unchanged: "skip", github: { pullRequestComment: {} } },
    { name: "history", history: {} },
  ];
  await create(client, notification(destinations));
}

async function untilRunning({ api }: Stand, { commit }: Rollout): Promise<void> {
  await until(
    `${commit} runs`,
    async () => (await api.client.get(`${group}/rollouthistories/house`)).body.spec?.running?.commit === commit,
  );
}
