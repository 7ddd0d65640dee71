import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import type { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { type RunningBoard, startBoard } from "../../../src/commands/board/start-board.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { toHistoryObject } from "../../../src/kubernetes/rollout-history-object.ts";
import type { Settings } from "../../../src/settings/settings.ts";
import { sampleFleetCounts } from "./busy-weeks.ts";
import { sampleSettings } from "./settings.ts";

/** Stores histories as Signalman would, replacing those with the same names. */
export function writeHistories(objects: KubernetesObjects, histories: readonly RolloutHistory[]): void {
  const options = { nowMs: Date.now() };
  for (const history of histories) {
    const object = toHistoryObject({ history, last: { writer: "sample", sequence: 1, createdMs: 0 } });
    const { namespace } = object.metadata;
    if (objects.find(kinds.namespace, { namespace: "", name: namespace }) === undefined)
      objects.create(kinds.namespace, { metadata: { name: namespace } }, options);
    const stored = objects.find(kinds.rolloutHistory, object.metadata);
    const written = JSON.parse(JSON.stringify(object)) as typeof object;
    if (stored === undefined) objects.create(kinds.rolloutHistory, written, options);
    else objects.replace(kinds.rolloutHistory, { ...stored, spec: written.spec }, options);
  }
}

/** Stores the GitRepos and HelmOps of these histories, with the counts that Fleet would have for them. */
export function writeFleetCounts(objects: KubernetesObjects, histories: readonly RolloutHistory[]): void {
  for (const [place, { ready, total, isReadyOn }] of sampleFleetCounts(histories)) {
    const [namespace = "", ...names] = place.split("/");
    const [kind, options] = [names.length > 1 ? kinds.helmOp : kinds.gitRepo, { nowMs: Date.now(), namespace }];
    const perCluster = [...isReadyOn].map(([key, isReady]) => [key, { desiredReady: 1, ready: Number(isReady) }] as const);
    const status = {
      readyClusters: ready,
      desiredReadyClusters: total,
      perClusterResourceCounts: Object.fromEntries(perCluster),
    };
    const created = objects.create(kind, { metadata: { name: names.at(-1) ?? "" } }, options);
    objects.replace(kind, { ...created, status }, { ...options, subresource: "status" });
  }
}

/** A board of all namespaces on a free port. `warnings` has what it would print. */
export async function startSampleBoard(
  kubeconfigText: string,
  fields: Partial<Settings> = {},
): Promise<RunningBoard & { warnings: string[] }> {
  const folder = await mkdtemp(join(tmpdir(), "signalman-board-"));
  const kubeconfig = join(folder, "kubeconfig");
  await writeFile(kubeconfig, kubeconfigText);
  const warnings: string[] = [];
  try {
    const settings = sampleSettings({ kubeconfig, boardPort: 0, allNamespaces: true, ...fields });
    return { ...(await startBoard(settings, (text) => warnings.push(text))), warnings };
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** Stores Clusters of fleet-default with their last check-ins. */
export function writeCheckins(objects: KubernetesObjects, lastSeenMs: Readonly<Record<string, number>>): void {
  const options = { nowMs: 0, namespace: "fleet-default" };
  for (const [name, ms] of Object.entries(lastSeenMs)) {
    const status = ms === 0 ? {} : { agent: { lastSeen: new Date(ms).toISOString() } };
    const stored = objects.find(kinds.cluster, { namespace: options.namespace, name });
    const cluster = stored ?? objects.create(kinds.cluster, { metadata: { name } }, options);
    objects.replace(kinds.cluster, { ...cluster, status }, { ...options, subresource: "status" });
  }
}
