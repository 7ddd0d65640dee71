import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { startKubernetesApi } from "../../../simulator/faces/kubernetes-api.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { systemClock } from "../../../src/clock/system-clock.ts";
import type { Command } from "../../../src/commands/invocation.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { runCommand } from "../../repository/docs/run-command.ts";
import { sampleHistoryObject } from "./rollout-history.ts";
import { stagedNowMs } from "./staged-histories.ts";
import { holdDeadlines } from "../../hold-deadlines.ts";

const kind = kinds.rolloutHistory;

/**
 * A terminal in UTC at `stagedNowMs`, until the test ends. Its cluster has these histories and nothing else; with null the CRDs
 * are missing too. The current context has the namespace `fleet-default`, and the context `team` has `team-a`.
 */
export async function historyTerminal(histories: readonly RolloutHistory[] | null) {
  const objects = new KubernetesObjects({
    nowMs: 0,
    kinds:
      histories === null
        ? [kinds.namespace]
        : [kinds.namespace, kind, kinds.lease, kinds.gitRepo, kinds.cluster, kinds.configMap],
  });
  for (const name of new Set(histories?.map((it) => it.namespace)))
    objects.create(kinds.namespace, { metadata: { name } }, { nowMs: 0 });
  for (const it of histories ?? []) objects.create(kind, sampleHistoryObject(it), { nowMs: 0, namespace: it.namespace });
  const api = await startKubernetesApi(objects);
  const folder = await mkdtemp(join(tmpdir(), "signalman-terminal-"));
  const context = (name: string, namespace: string) => ({
    name,
    context: { cluster: "simulated", user: "simulated", namespace },
  });
  const contexts = [context("simulated", "fleet-default"), context("team", "team-a")];
  const env = { KUBECONFIG: join(folder, "kubeconfig") };
  await writeFile(env.KUBECONFIG, JSON.stringify({ ...JSON.parse(api.kubeconfig), contexts }));
  const clock = vi.spyOn(systemClock, "now");
  holdDeadlines();
  vi.stubEnv("TZ", "UTC");
  onTestFinished(async () => {
    clock.mockRestore();
    vi.unstubAllEnvs();
    await api.close();
    await rm(folder, { recursive: true });
  });
  const run = (command: Command, ...args: readonly string[]) => {
    // The command reads the time first. Its requests' deadlines need the real clock.
    clock.mockReset().mockReturnValueOnce(stagedNowMs);
    return runCommand(command, args, "", env);
  };
  /** Everything that the user sees, with the exit code if it is not 0. */
  const shown = async (command: Command, ...args: readonly string[]) => {
    const { exitCode, stdout, stderr } = await run(command, ...args);
    return `${stdout}${stderr}${exitCode === 0 ? "" : `exit ${exitCode}`}`
      .replaceAll(new URL(api.url).host, "127.0.0.1:6443")
      .trimEnd();
  };
  return { api, objects, env, run, shown };
}
