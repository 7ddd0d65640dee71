import { setTimeout as delay } from "node:timers/promises";
import { until } from "../../test/e2e/until.ts";
import { atMost, type Figure } from "../figure.ts";
import { fullHistory } from "../full-history.ts";
import { firstView, status } from "../readers.ts";
import { type Rollout, bundle, bundleDeployment, notification, shaOf, workspace } from "../rollout-objects.ts";
import { withWorld, type World } from "../world.ts";
import { accepted, create, createRollouts, inParallel, pathOf, pinTo, writeStatus } from "../write-objects.ts";

const group = `/apis/signalman.dev/v1alpha1/namespaces/${workspace}`;
/** Longer than the time by which the product delays a non-urgent write. */
const quietMs = 1_500;

/** What it costs to read full histories, and to add a rollout to one. */
export const history: Figure = {
  name: "history",
  title: "The history of 500 GitRepos with 100 rollouts each",
  async run({ isQuick, server }) {
    const [count, tries, rollouts] = isQuick ? [4, 1, 1] : [500, 3, 5];
    return withWorld(server, async (world) => {
      const { client, kubeconfigPath } = world.api;
      const indexes = Array.from({ length: count }, (_, index) => index);
      await inParallel(indexes, async (index) => void (await create(client, fullHistory(index))));
      const best = async (measure: () => Promise<unknown>) => {
        const times: number[] = [];
        for (let left = tries; left > 0; left -= 1) {
          const begunMs = performance.now();
          await measure();
          times.push(performance.now() - begunMs);
        }
        return Math.min(...times);
      };
      const scope = ["-A", `--kubeconfig=${kubeconfigPath}`];
      const floor = await best(async () => accepted(await client.get(`${group}/rollouthistories`)));
      const timed = async (what: string, measure: () => Promise<unknown>) => {
        const value = await best(measure);
        return { what, value, unit: "ms", floor, aim: atMost(value, 2_000, "2,000") };
      };
      const measures = [
        await timed("`status`", () => status(scope)),
        await timed("`status --pull-request`", () => status([...scope, "--pull-request=50"])),
        await timed("`board`, from its start to the data of the first view", () => firstView(scope)),
      ];
      const writes = await writesOfRollouts(world, rollouts);
      return {
        setting: `${count} GitRepos as ${count / 2} apps of two stages, the best of ${tries}, ${server} API server; the floor lists and parses in a running process`,
        measures: [
          ...measures,
          { what: "more writes a rollout", value: writes, unit: "", floor: null, aim: atMost(writes, 3, "3") },
        ],
      };
    });
  },
};

/** Rollouts come one at a time, so that none shares a write of a Delivery with another. */
async function writesOfRollouts(world: World, count: number): Promise<number> {
  const { client } = world.api;
  const { gitRepo: name, repo } = fullHistory(0).spec;
  const rolloutOf = (round: number): Rollout => ({ gitRepo: name, commit: shaOf(`round ${round}`), repo, clusters: ["c0"] });
  const shows = ({ commit }: Rollout, state: string) =>
    until(`${commit} is ${state}`, async () => {
      const { current } = (await client.get(`${group}/rollouthistories/${name}`)).body.spec;
      return current.commit === commit && current.state === state;
    }).then(() => delay(quietMs));
  // Each write of these objects changes their spec, and so their generation.
  const written = async () => {
    const { items } = (await client.get(`${group}/deliveries`)).body as { items: readonly Counted[] };
    const own = (await client.get(`${group}/rollouthistories/${name}`)).body as Counted;
    return [own, ...items.filter((it) => it.spec.destination === "history")].reduce((sum, it) => sum + it.metadata.generation, 0);
  };
  await createRollouts(client, [rolloutOf(0)], "ready");
  const destinations = [
    { name: "hook", webhook: { url: world.receiver.url } },
    { name: "history", history: {} },
  ];
  await create(client, notification(destinations));
  await world.startProduct();
  await shows(rolloutOf(0), "deployed");
  const before = await written();
  for (let round = 1; round <= count; round += 1) {
    await begin(world, rolloutOf(round));
    await shows(rolloutOf(round), "deploying");
    await writeStatus(client, bundleDeployment(rolloutOf(round), "c0", "ready"));
    await shows(rolloutOf(round), "deployed");
  }
  return ((await written()) - before) / count;
}

interface Counted {
  readonly metadata: { readonly generation: number };
  readonly spec: { readonly destination?: string };
}

/** Performs Fleet's steps for a new commit, up to the point where the agent takes over. */
async function begin({ api: { client } }: World, rollout: Rollout): Promise<void> {
  await pinTo(client, rollout);
  accepted(await client.patch(pathOf(bundle(rollout)), { metadata: bundle(rollout).metadata }));
  const { status: _status, ...deployment } = bundleDeployment(rollout, "c0", "staged");
  accepted(await client.patch(pathOf(deployment), deployment));
}
