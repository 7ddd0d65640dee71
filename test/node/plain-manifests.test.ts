import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../e2e/until.ts";
import { apply, holder, isReady, kill, left, namespace, pods, rolledOut, shell } from "./cluster.ts";
import { Stage } from "./stage.ts";
import { Rollouts } from "./rollouts.ts";

let stage: Stage;
let rollouts: Rollouts;
beforeAll(async () => {
  stage = await Stage.start();
});
afterAll(async () => stage?.stop());

test("`kubectl apply -k deploy/` installs it, and a commit status leaves a Pod", async () => {
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  await apply({
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "signalman-github-app", namespace },
    stringData: stage.secret,
  });
  await shell("kubectl apply -k deploy/");
  await shell(rolledOut);
  rollouts = await Rollouts.start(stage, ["shop", "pay", "search"]);
  await rollouts.areTold();
});

test("every commit is reported once and in order if the container, then the Pod, is killed during a rollout", async () => {
  for (const end of [kill, removeAtOnce]) {
    const before = await holder();
    await rollouts.next();
    await delay(500);
    await end(before);
    await rollouts.areTold();
  }
  await shell(rolledOut);
});

test("a drain evicts one replica at a time, and every commit is reported", async () => {
  const draining = shell("kubectl drain node1 --ignore-daemonsets --delete-emptydir-data --timeout=150s");
  await until("one has gone", async () => (await pods()).filter(isReady).length === 1);
  await rollouts.next();
  await rollouts.areTold();
  expect((await pods()).filter(isReady)).toHaveLength(1);
  // Imitates a second node for the pending Pod.
  await shell("kubectl uncordon node1");
  await rollouts.next();
  await draining;
  await rollouts.areTold();
  await shell(rolledOut);
});

test("`kubectl delete -k deploy/` removes all of it", async () => {
  await shell("kubectl delete -k deploy/");
  expect(await left()).toEqual([]);
});

async function removeAtOnce({ metadata }: { metadata: { name: string } }): Promise<void> {
  await shell(`kubectl delete pod ${metadata.name} --namespace=${namespace} --grace-period=0 --force`);
}
