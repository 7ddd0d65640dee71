import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../e2e/until.ts";
import { apply, applyManifests, get, namespace, pods, rolledOut, shell } from "./cluster.ts";
import { first, imageOf, isKnown, latest } from "./releases.ts";
import { Stage } from "./stage.ts";
import { Rollouts } from "./rollouts.ts";

let stage: Stage;
let rollouts: Rollouts;
let folder: string;
beforeAll(async () => {
  stage = await Stage.start();
  folder = await mkdtemp(join(tmpdir(), "signalman-released-"));
});
afterAll(async () => {
  await stage?.stop();
  await rm(folder, { recursive: true, force: true });
});

/** Changes the running version during a rollout and while a receiver is down, so that messages are queued in Deliveries. */
async function whileMessagesWait(change: () => Promise<void>): Promise<void> {
  stage.receiver.behave({ kind: "status", status: 503 });
  await rollouts.next();
  await until("a message waits", async () => (await waiting()) > 0);
  await change();
  // The receiver comes back only now. Otherwise the previous version would send the messages itself.
  await shell(rolledOut);
  stage.receiver.behave({ kind: "ok" });
  await rollouts.areTold();
}

async function waiting(): Promise<number> {
  const { items } = await get<{ items: readonly { spec: { pending: number } }[] }>("deliveries --all-namespaces");
  return items.reduce((sum, { spec }) => sum + spec.pending, 0);
}

/** Applies a release's own manifests, with its CRDs. */
async function applyRelease(release: string): Promise<void> {
  const own = join(folder, release);
  await shell(`git archive --prefix=${release}/ ${release} deploy | tar --extract --directory=${folder}
    sed -i '/^images:/,/newTag:/d' ${own}/deploy/kustomization.yaml
    sed -i 's|image: "\\?signalman:.*|image: ${imageOf(release)}|' ${own}/deploy/signalman.yaml
    kubectl apply -k ${own}/deploy`);
}

async function update(): Promise<void> {
  await whileMessagesWait(applyManifests);
  expect(await images()).toEqual(["signalman:0.6.0"]);
}

test.skipIf(!isKnown)("after an update from the first release, queued messages are sent once and in order", async () => {
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  await apply({
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "signalman-github-app", namespace },
    stringData: stage.secret,
  });
  await applyRelease(first);
  await shell(rolledOut);
  rollouts = await Rollouts.start(stage, ["shop", "pay"]);
  await rollouts.areTold();
  await update();
});

test.skipIf(!isKnown)("after a rollback to the latest release, queued messages are sent once and in order", async () => {
  await whileMessagesWait(() => applyRelease(latest));
  expect(await images()).toEqual([imageOf(latest)]);
});

test.skipIf(!isKnown)(
  "after an update from that release, once it has reported a commit, queued messages are sent once and in order",
  async () => {
    await rollouts.next();
    await rollouts.areTold();
    await update();
  },
);

/** The images of the running Pods. */
async function images(): Promise<readonly string[]> {
  return [...new Set((await pods()).flatMap(({ spec }) => spec.containers.map(({ image }) => image)))];
}
