import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { plainHeaders, readBody, startHttpFace } from "../../simulator/faces/http-face.ts";
import { startKubernetesApi } from "../../simulator/faces/kubernetes-api.ts";
import { fleetObjectsIn } from "../../simulator/world/fleet-objects.ts";
import { fastTimings } from "../../simulator/world/fleet-timings.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { seededRandom } from "../../simulator/world/seeded-random.ts";
import { startProduct } from "../e2e/product.ts";
import { until } from "../e2e/until.ts";
import { gitHubToken } from "./github-team-host.ts";
import { Inbox } from "./inbox.ts";
import { namespace, type Stage, StagedFleet } from "./stage.ts";

/** `fastTimings` are so many times shorter than the recorded ones. */
const speed = 10;
const lookMs = 3_000;
const restMaxMs = 90_000;

/** `signalman run` as a process, with a simulated API server and Fleet. Several stories can share it at the same time. */
export async function startLiveStage(gitHubUrl: string): Promise<Stage & { stop(): Promise<void> }> {
  const now = () => Date.now();
  const objects = new KubernetesObjects({ nowMs: now() });
  for (const name of [namespace, "signalman"]) objects.create(kinds.namespace, { metadata: { name } }, { nowMs: now() });
  const fleet = new StagedFleet({
    startMs: now(),
    timings: fastTimings,
    objects: fleetObjectsIn(objects, now),
    random: seededRandom(7),
  });
  const timer = setInterval(() => fleet.advance(now()), 20);
  const inbox = new Inbox();
  const receiver = await startHttpFace(async (request, response) => {
    inbox.take(plainHeaders(request), await readBody(request, 2 ** 20));
    response.writeHead(204).end();
  });
  const api = await startKubernetesApi(objects, { now });
  const folder = await mkdtemp(join(tmpdir(), "signalman-judge-"));
  const kubeconfigPath = join(folder, "kubeconfig");
  await writeFile(kubeconfigPath, api.kubeconfig, { mode: 0o600 });
  const product = startProduct({ kubeconfigPath, gitHubUrl, gitHubToken, podUid: "" });
  return {
    fleet,
    webhooks: inbox.bodies,
    requests: null,
    pollingIntervalMs: 15_000 / speed,
    receiverUrl: receiver.url,
    async notify(name, spec, token) {
      await product.ready();
      const at = { nowMs: now(), namespace };
      objects.create(kinds.secret, { metadata: { name }, data: { token: btoa(token) } }, at);
      const timing = { settle: "2s", errorGrace: "10s", ...spec.timing };
      objects.create(kinds.notification, { metadata: { name }, spec: { ...spec, timing } }, at);
      await until(`${name} has a status`, () => objects.read(kinds.notification, { namespace, name }).status !== undefined);
    },
    pass: (ms) => delay(ms / speed),
    after: (ms, act) => void setTimeout(act, ms / speed),
    // With `fastTimings`, agents check in every few seconds, which `rest` waits for.
    checkIn: async () => {},
    async rest(isDone) {
      // Much of the truth is that something is not said. So it must hold twice, with time for a poll and a success in between.
      const endMs = now() + restMaxMs;
      while (now() < endMs) {
        await delay(lookMs);
        if ((await isDone()) && (await delay(4_000).then(isDone))) return;
      }
    },
    async stop() {
      clearInterval(timer);
      await product.stop();
      await Promise.all([api.close(), receiver.close(), rm(folder, { recursive: true })]);
    },
  };
}
