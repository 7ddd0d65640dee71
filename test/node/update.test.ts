import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../e2e/until.ts";
import { apply, get, namespace, pods, rolledOut, shell } from "./cluster.ts";
import { Stage } from "./stage.ts";
import { Rollouts } from "./rollouts.ts";

/** The version before this one: its manifests come from git, and run.sh has built its image. */
const released = "de42d83";
const isKnown = (await shell(`git cat-file -e ${released}^{commit} && echo known || true`)) !== "";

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

/** Changes what runs while a receiver is down, so that messages wait in Deliveries, and a rollout goes on meanwhile. */
async function whileMessagesWait(change: () => Promise<void>): Promise<void> {
  stage.receiver.behave({ kind: "status", status: 503 });
  await rollouts.next();
  await until("a message waits", async () => (await waiting()) > 0);
  await change();
  stage.receiver.behave({ kind: "ok" });
  await rollouts.areTold();
  await shell(rolledOut);
}

async function waiting(): Promise<number> {
  const { items } = await get<{ items: readonly { spec: { pending: number } }[] }>("deliveries --all-namespaces");
  return items.reduce((sum, { spec }) => sum + spec.pending, 0);
}

test.skipIf(!isKnown)("after an update from the previous version, queued messages are sent once and in order", async () => {
  await shell(`git archive ${released} deploy | tar --extract --directory=${folder}
    sed -i 's|newName: .*|newName: registry.example.com/signalman|; s|newTag: .*|newTag: released|' ${folder}/deploy/kustomization.yaml`);
  await apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  await apply({
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "signalman-github-app", namespace },
    stringData: stage.secret,
  });
  await shell(`kubectl apply -k ${folder}/deploy && ${rolledOut}`);
  rollouts = await Rollouts.start(stage, ["shop", "pay"]);
  await rollouts.areTold();
  await whileMessagesWait(async () => void (await shell("kubectl apply -k deploy/")));
  expect(await images()).toEqual(["signalman:0.1.0"]);
});

test.skipIf(!isKnown)("after a downgrade to the previous version, queued messages are sent once and in order", async () => {
  await whileMessagesWait(async () => void (await shell(`kubectl rollout undo deployment/signalman --namespace=${namespace}`)));
  expect(await images()).toEqual(["registry.example.com/signalman:released"]);
});

/** The images of the running Pods. */
async function images(): Promise<readonly string[]> {
  return [...new Set((await pods()).flatMap(({ spec }) => spec.containers.map(({ image }) => image)))];
}
