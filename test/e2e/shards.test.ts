import { afterAll, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { shardLabel } from "../../simulator/world/shard-label.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { Stage } from "./stage.ts";
import { eventsAt } from "./events-at.ts";
import { until } from "./until.ts";

const namespace = "fleet-default";
let stage: Stage;
let fleet: PlayedFleet;
let mirrored: MirroredObjects;
const products: ProductProcess[] = [];

beforeAll(async () => {
  stage = await Stage.start();
  mirrored = new MirroredObjects(stage.client, namespace);
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  for (const name of ["berlin", "lisbon"]) fleet.now.addCluster({ name, labels: {} });
  await mirrored.written();
  products.push(stage.startProduct(), stage.startProduct("", { SIGNALMAN_SHARD_ID: "b" }));
  await Promise.all(products.map((it) => it.ready()));
});
afterAll(async () => {
  fleet?.stop();
  await mirrored?.written();
  await Promise.all(products.map((it) => it.stop()));
  await stage?.stop();
});

const received = () => eventsAt(stage.receiver, "/shop");

function shown(sha: string): string {
  const found = stage.github.latestStatuses("acme/shop", sha).get(`fleet/${namespace}/shop`);
  return found === undefined ? "" : `${found.state} ${found.description}`;
}

test("a GitRepo that moves to another shard and back is reported in order and without duplicates", async () => {
  const spec = {
    timing: { settle: "100ms" },
    destinations: [
      { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
      {
        name: "hook",
        events: ["GitRepoReady", "GitRepoFailed", "GitRepoDegraded", "GitRepoRemoved"],
        order: "every",
        webhook: { url: `${stage.receiverUrl}/shop` },
      },
    ],
  };
  const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: "shop" }, spec };
  const path = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;
  expect(await stage.client.request("POST", path, { body })).toMatchObject({ code: 201 });
  const commits: string[] = [];
  for (const labels of [{}, { [shardLabel]: "b" }, {}]) {
    if (commits.length > 0) fleet.now.changeGitRepo("shop", { labels });
    commits.push(await fleet.commit("shop"));
    if (commits.length === 1) fleet.addGitRepo("shop");
    await until("the commit is deployed", () => shown(commits.at(-1) ?? "") === "success Deployed to 2/2 clusters");
    await until("the receiver was notified", () => received().length === commits.length);
  }
  expect(received()).toEqual(commits.map((sha, index) => `${index + 1} GitRepoReady ${sha}`));
  expect(commits.map(shown)).toEqual(commits.map(() => "success Deployed to 2/2 clusters"));
  const handovers = products.map(({ log }) => log.filter((line) => line.includes("continuing from that shard's state")).length);
  expect(handovers).toEqual([1, 1]);
  await until("the Notification's status tells of both shards, and of each stream once", async () => {
    const { body: notification } = await stage.client.request("GET", `${path}/shop`);
    const { status } = notification as {
      status: { streams: { total: number }; shards: Record<string, { streams: { total: number } }> };
    };
    return [status.streams, status.shards[""]?.streams, status.shards["b"]?.streams].map((it) => it?.total).join() === "2,2,0";
  });
});
