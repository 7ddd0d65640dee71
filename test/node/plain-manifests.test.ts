import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../e2e/until.ts";
import { findCommand, saveOwnOverlay } from "../repository/deploy/own-overlay.ts";
import { markedYaml } from "../repository/docs/markdown.ts";
import { apply, applyManifests, holder, isReady, kill, left, namespace, pods, rolledOut, shell } from "./cluster.ts";
import { Stage } from "./stage.ts";
import { Rollouts } from "./rollouts.ts";

let stage: Stage;
let rollouts: Rollouts;
beforeAll(async () => {
  stage = await Stage.start();
});
afterAll(async () => stage?.stop());

test("deploy/ installs it, and a commit status leaves a Pod", async () => {
  await createAppSecret();
  await applyManifests();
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
  await shell("kubectl delete -k deploy/ --ignore-not-found");
  expect(await left()).toEqual([]);
});

test("the overlay of install.md reports a commit without any Notification, and its command removes all of it", async () => {
  // The node has the image under the name that deploy/ gives it.
  const folder = saveOwnOverlay(markedYaml("overlay").replace("registry.example.com/signalman", "signalman"));
  await createAppSecret();
  await shell(findCommand("kubectl apply -f deploy/crds"), { folder });
  await shell(`${rolledOut} && kubectl wait --for=condition=Delivering clusternotification/deployments --timeout=60s`);
  const sha = await stage.fleet.commit("shop");
  await until("the status is green", () => stage.status("shop", sha).startsWith("success"), 90_000);
  await shell(findCommand("kubectl delete -k"), { folder });
  expect(await left()).toEqual([]);
});

async function createAppSecret(): Promise<void> {
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  await apply({
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "signalman-github-app", namespace },
    stringData: stage.secret,
  });
}

async function removeAtOnce({ metadata }: { metadata: { name: string } }): Promise<void> {
  await shell(`kubectl delete pod ${metadata.name} --namespace=${namespace} --grace-period=0 --force`);
}
