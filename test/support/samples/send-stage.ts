import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { startWebhookReceiver } from "../../../simulator/faces/webhook-receiver.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { createReceiverWorld } from "../../../simulator/world/receiver.ts";

export type SendStage = Awaited<ReturnType<typeof startSendStage>>;

/** The environment for `send`: a simulated cluster with the namespace fleet-default, and a webhook receiver. */
export async function startSendStage() {
  const folder = await mkdtemp(join(tmpdir(), "signalman-send-"));
  const objects = new KubernetesObjects({ nowMs: 0 });
  objects.create(kinds.namespace, { metadata: { name: "fleet-default" } }, { nowMs: 0 });
  const kubernetes = await startKubernetesApi(objects, { now: () => 0 });
  const kubeconfig = join(folder, "kubeconfig");
  await writeFile(kubeconfig, kubernetes.kubeconfig);
  const receiver = createReceiverWorld({ now: () => 0 });
  const face = await startWebhookReceiver(receiver);
  const stop = async () => {
    await Promise.all([face.close(), kubernetes.close()]);
    await rm(folder, { recursive: true, force: true });
  };
  return { objects, kubernetes, kubeconfig, missingKubeconfig: join(folder, "none"), receiver, receiverUrl: face.url, stop };
}
