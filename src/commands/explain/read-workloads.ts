import { systemClock } from "../../clock/system-clock.ts";
import type { GitRepoView } from "../../core/fleet/git-repo-view.ts";
import { WakeTimer } from "../../core/verdict/wake-timer.ts";
import { slowStartMs } from "../../core/verdict/bundles/bundle-problem.ts";
import type { WorkloadAccess } from "../../core/workloads/access.ts";
import { applyWorkloadReads } from "../../core/workloads/apply-workload-reads.ts";
import {
  type WorkloadResult,
  type WorkloadRead,
  WorkloadReads,
  causePauseMs,
  triedClustersMax,
} from "../../core/workloads/workload-reads.ts";
import { connectWorkloads } from "../../kubernetes/workloads/connect-workloads.ts";
import type { CommandContext } from "../command.ts";
import type { LiveSnapshot } from "../live-rollout.ts";
import type { LiveVerdict } from "./verdicts.ts";

/**
 * Adds workload diagnostics to the verdicts, as `run` does. The returned notes name the images that were read, and each cluster
 * that could not be read.
 */
export async function readVerdictWorkloads(
  verdicts: readonly LiveVerdict[],
  { cluster: { inventory }, live: { view }, now }: LiveSnapshot,
  { settings, connections, signal }: CommandContext,
): Promise<{ readonly verdicts: readonly LiveVerdict[]; readonly notes: readonly string[] }> {
  const workloads = connectWorkloads(settings, { management: await connections.kubernetes(), clock: systemClock });
  if (workloads === undefined) return { verdicts, notes: [] };
  const reads = new WorkloadReads(workloads.access);
  const applyWorkloadsAt = (ms: number) =>
    verdicts.map((it, index) => ({
      ...it,
      rollout: applyWorkloadReads(it, { reads, view, inventory, targetKey: String(index), timer: new WakeTimer(ms) }),
    }));
  const notes = new Set(describeUnreadWorkspaces(view, workloads.access));
  // `run` gives Pods time to start, and pauses between two clusters. Here those times are skipped.
  let ms = now + slowStartMs;
  for (let round = 0; round < triedClustersMax; round += 1, ms += causePauseMs) {
    applyWorkloadsAt(ms);
    const responses = reads.takeDue().map(async (read) => ({ read, result: await workloads.reader.read(read, signal) }));
    for (const { read, result } of await Promise.all(responses)) {
      reads.handleResult(read, result, ms);
      notes.add(describeRead(read, result));
    }
  }
  await workloads.close();
  return { verdicts: applyWorkloadsAt(ms), notes: [...notes].filter(Boolean) };
}

function describeUnreadWorkspaces(
  { gitRepo, bundleDeployments }: GitRepoView,
  { workspaces, covers }: WorkloadAccess,
): readonly string[] {
  const all = new Set([gitRepo.namespace, ...Array.from(bundleDeployments.values(), (it) => it.clusterNamespace)]);
  const unnamed = covers === undefined ? [] : [...all].filter((it) => !workspaces.includes(it));
  return unnamed.map((it) => `Workloads in workspace ${it} are not read. To read them, add --workload-workspace=${it}.`);
}

function describeRead({ cluster, deployment }: WorkloadRead, { problem, images = [] }: WorkloadResult): string {
  if (problem !== undefined) return `Cluster ${cluster.displayName} could not be read: ${problem}`;
  const listed = images.map((it) => `${it.name} ${it.version}`).join(", ");
  return listed && `${deployment.bundleName} runs ${listed} (seen on ${cluster.displayName})`;
}
