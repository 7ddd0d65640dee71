import { afterAll, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { Stage } from "./stage.ts";
import { until } from "./until.ts";

const namespace = "fleet-default";
let stage: Stage;
let fleet: PlayedFleet;
let product: ProductProcess;
let mirrored: MirroredObjects;

beforeAll(async () => {
  stage = await Stage.start();
  mirrored = new MirroredObjects(stage.client, namespace);
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  fleet.now.addCluster({ name: "berlin" });
  await mirrored.written();
  product = stage.startProduct();
  await product.ready();
});
afterAll(async () => {
  fleet?.stop();
  await mirrored?.written();
  await product?.stop();
  await stage?.stop();
});

test("a polling failure, with git's error, and its recovery are sent to subscribed destinations", async () => {
  const destination = (name: string, more: object) => ({ name, ...more, webhook: { url: `${stage.receiverUrl}/${name}` } });
  const spec = {
    timing: { settle: "1s", errorGrace: "1s" },
    destinations: [destination("asks", { events: ["GitRepoUnreadable", "GitRepoReadable"] }), destination("does-not", {})],
  };
  const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name: "repositories" }, spec };
  const path = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;
  expect((await stage.client.request("POST", path, { body })).code).toBe(201);
  const told = (name: string) =>
    stage.receiver
      .accepted()
      .filter((it) => it.path === `/${name}`)
      .map((it) => (JSON.parse(it.body) as { data: { summary: string } }).data.summary);

  const sha = await fleet.commit("shop");
  fleet.addGitRepo("shop");
  const deployed = `${namespace}/shop: ${sha.slice(0, 7)} deployed to 1/1 clusters`;
  await until("the commit is deployed", () => told("does-not").includes(deployed), 60_000);

  fleet.refusePolls("authentication required: Repository not found.");
  await until("it is reported", () => told("asks").length === 1, 60_000);
  fleet.refusePolls("");
  await until("its end is reported", () => told("asks").length === 2, 60_000);
  expect(told("asks")).toEqual([
    `${namespace}/shop: Fleet cannot read the repository, and sees no new commits: authentication required: Repository not found.`,
    `${namespace}/shop: Fleet reads the repository again`,
  ]);
  expect(told("does-not")).toEqual([deployed]);
});
