import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Clock } from "../../../src/clock/clock.ts";
import { type KubernetesCredentials, loadCredentials } from "../../../src/kubernetes/credentials.ts";

/** Loads the text of a kubeconfig in the way that the program does: from a file. */
export async function credentialsOf(kubeconfig: string, clock: Clock): Promise<KubernetesCredentials> {
  const folder = await mkdtemp(join(tmpdir(), "signalman-kubeconfig-"));
  try {
    await writeFile(join(folder, "config"), kubeconfig);
    return await loadCredentials(join(folder, "config"), clock);
  } finally {
    await rm(folder, { recursive: true });
  }
}
