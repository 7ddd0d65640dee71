import { systemClock } from "../../clock/system-clock.ts";
import type { GitRepoView } from "../../core/fleet/inventory.ts";
import { Alarm } from "../../core/verdict/alarm.ts";
import { slowStartMs } from "../../core/verdict/bundles/bundle-trouble.ts";
import type { WorkloadAccess } from "../../core/workloads/access.ts";
import { withWorkloads } from "../../core/workloads/with-workloads.ts";
import {
  type WorkloadAnswer,
  type WorkloadRead,
  WorkloadReads,
  causePauseMs,
  triedClustersMax,
} from "../../core/workloads/workload-reads.ts";
import { connectWorkloads } from "../../kubernetes/workloads/connect-workloads.ts";
import type { Call } from "../command.ts";
import type { Snapshot } from "../live-rollout.ts";
import type { Verdict } from "./verdicts.ts";

/** Adds what the workloads show to the verdicts, as `run` does. `remarks` name the images that were read, and each cluster that could not be. */
export async function readWorkloads(
  verdicts: readonly Verdict[],
  { cluster: { inventory }, live: { view }, now }: Snapshot,
  { settings, connections, signal }: Call,
): Promise<{ readonly verdicts: readonly Verdict[]; readonly remarks: readonly string[] }> {
  const workloads = connectWorkloads(settings, { management: await connections.kubernetes(), clock: systemClock });
  if (workloads === undefined) return { verdicts, remarks: [] };
  const reads = new WorkloadReads(workloads.access);
  const explainedAt = (ms: number) =>
    verdicts.map((it, index) => ({
      ...it,
      rollout: withWorkloads(it, { reads, view, inventory, targetKey: String(index), alarm: new Alarm(ms) }),
    }));
  const remarks = new Set(withoutAccess(view, workloads.access));
  // `run` gives Pods time to start, and pauses between two clusters. Here those times are skipped.
  let ms = now + slowStartMs;
  for (let round = 0; round < triedClustersMax; round += 1, ms += causePauseMs) {
    explainedAt(ms);
    const answered = reads.takeDue().map(async (read) => ({ read, answer: await workloads.reader.read(read, signal) }));
    for (const { read, answer } of await Promise.all(answered)) {
      reads.answer(read, answer, ms);
      remarks.add(remarkOn(read, answer));
    }
  }
  await workloads.close();
  return { verdicts: explainedAt(ms), remarks: [...remarks].filter(Boolean) };
}

function withoutAccess({ gitRepo, bundleDeployments }: GitRepoView, { workspaces, covers }: WorkloadAccess): readonly string[] {
  const all = new Set([gitRepo.namespace, ...Array.from(bundleDeployments.values(), (it) => it.clusterNamespace)]);
  const unnamed = covers === undefined ? [] : [...all].filter((it) => !workspaces.includes(it));
  return unnamed.map((it) => `Workloads in workspace ${it} are not read. To read them, add --workload-workspace=${it}.`);
}

function remarkOn({ cluster, deployment }: WorkloadRead, { problem, images = [] }: WorkloadAnswer): string {
  if (problem !== undefined) return `Cluster ${cluster.displayName} could not be read: ${problem}`;
  const listed = images.map((it) => `${it.name} ${it.version}`).join(", ");
  return listed && `${deployment.bundleName} runs ${listed} (seen on ${cluster.displayName})`;
}
