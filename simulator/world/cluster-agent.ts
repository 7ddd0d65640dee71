import type { Process } from "./agenda.ts";
import { reportStatus } from "./fleet-bundle-deployment.ts";
import { withCondition, type ConditionChange, type FleetCondition } from "./fleet-conditions.ts";
import {
  bundleName,
  keyOf,
  liveKey,
  timestamp,
  type BundleDeploymentState,
  type BundleDeploymentStatus,
  type ClusterState,
  type FleetContext,
} from "./fleet-model.ts";
import type { FleetTimings } from "./fleet-timings.ts";
import type { LiveContent } from "./live-contents.ts";
import { type ManifestWorkload, manifestWorkloads } from "./manifest-workloads.ts";

/**
 * One pass of a cluster's agent over one BundleDeployment.
 *
 * - If `spec.deploymentID` is not applied yet, the agent applies the content, which changes the cluster's true state. It writes
 *   its report a moment later.
 * - If the ID is already applied, the agent only checks the live resources, whatever the commit label says. So after the revert
 *   of a partly applied commit, it applies nothing and reports modified resources (fleet-facts §1.5).
 * - If a dependency of the bundle is not ready, the agent applies nothing and retries later.
 * - If the agent is offline or busy, or the BundleDeployment is paused, nothing happens.
 */
export function* agentPass(context: FleetContext, deployment: BundleDeploymentState): Process {
  const { agenda, timings } = context;
  const { cluster } = deployment;
  const key = liveKey(deployment.bundle.gitRepo, deployment.bundle.path);
  while (cluster.isOnline && !cluster.isBusy) {
    if (deployment.isGone) {
      uninstall(context, cluster, key);
      return;
    }
    const { deploymentID, content, paused } = deployment.spec;
    if (paused || deploymentID === "") return;
    const isApplied = deployment.status.appliedDeploymentID === deploymentID;
    const awaited = isApplied ? [] : notReadyBefore(context, deployment);
    yield isApplied || awaited.length > 0 ? timings.reconcile : timings.agentApply;
    if (!cluster.isOnline || deployment.isGone || deployment.spec.deploymentID !== deploymentID) continue;
    if (awaited.length > 0) {
      const message = `dependent bundle(s) are not ready: [${awaited.join(", ")}]`;
      reportStatus(context, deployment, failed(deployment, agenda.nowMs, message));
      agenda.after(timings.dependencyRetry, () => context.wake.agent(deployment));
    } else if (isApplied) {
      reportStatus(context, deployment, monitored(deployment, agenda.nowMs, cluster.live.get(key)));
    } else {
      yield* applyContent(context, deployment, { deploymentID, content });
    }
    if (deployment.spec.deploymentID === deploymentID) return;
  }
}

/** Applies the content with Helm, and reports the success or the error a moment later. */
function* applyContent(
  context: FleetContext,
  deployment: BundleDeploymentState,
  { deploymentID, content }: Pick<BundleDeploymentState["spec"], "deploymentID" | "content">,
): Process {
  const { agenda, timings } = context;
  const { cluster, bundle } = deployment;
  const key = liveKey(bundle.gitRepo, bundle.path);
  const { outcome } = content;
  const fails = outcome.kind === "applyFails" && (outcome.clusters?.includes(cluster.name) ?? true);
  if (fails) {
    const before = cluster.live.get(key);
    if (outcome.partly === true && before !== undefined) cluster.live.set(key, { ...before, isWhole: false });
    yield timings.agentReport;
    if (cluster.isOnline) reportStatus(context, deployment, failed(deployment, agenda.nowMs, outcome.message));
  } else {
    const live = { manifest: content.manifest, sha: content.sha, isHealthy: isHealthy(content.outcome.kind), isWhole: true };
    cluster.live.set(key, live);
    yield timings.agentReport;
    if (cluster.isOnline) report(context, deployment, { deploymentID, live });
    if (outcome.kind === "crashesSoon") turnLater(context, deployment, { applied: live, span: timings.crash });
    if (outcome.kind === "startsSlowly") turnLater(context, deployment, { applied: live, span: slowStart });
  }
}

/** The names of the Bundles that this one depends on and that are not ready on its cluster. */
function notReadyBefore({ bundles }: FleetContext, { bundle, cluster }: BundleDeploymentState): string[] {
  const names = bundle.dependsOn.map((path) => bundleName(bundle.gitRepo, path));
  return names.filter((name) => {
    const other = bundles.get(keyOf({ namespace: bundle.namespace, name }))?.deployments.get(cluster.name);
    const isReady = other?.status.ready === true && other.status.nonModified === true;
    return !isReady || other.status.appliedDeploymentID !== other.spec.deploymentID;
  });
}

function isHealthy(outcome: string): boolean {
  return outcome !== "neverReady" && outcome !== "unhealthyLate" && outcome !== "startsSlowly";
}

/** Reports the result of Helm's work. Some health problems are seen only later (fleet-facts §1.2, W8). */
function report(
  context: FleetContext,
  deployment: BundleDeploymentState,
  { deploymentID, live }: { deploymentID: string; live: LiveContent },
): void {
  const nowMs = context.agenda.nowMs;
  const namespace = deployment.bundle.gitRepo.name;
  const { name, status } = deployment;
  const release = Number((status.release ?? ":0").split(":")[1]) + 1;
  const isLate = deployment.spec.content.outcome.kind === "unhealthyLate";
  reportStatus(context, deployment, {
    ...monitored(deployment, nowMs, isLate ? { ...live, isHealthy: true } : live),
    appliedDeploymentID: deploymentID,
    release: `${namespace}/${name}:${release}`,
    resources: [
      { apiVersion: "v1", createdAt: timestamp(nowMs), kind: "ConfigMap", name: resourceName(deployment), namespace },
      ...workloadsOf(deployment),
    ],
    syncGeneration: deployment.spec.forceSyncGeneration,
  });
  if (isLate) noticeLater(context, deployment);
}

const slowStart: FleetTimings["crash"] = [40_000, 100_000];

/** Makes the workload crash or start later, but only if the agent is online. Otherwise that could not be observed. */
function turnLater(
  context: FleetContext,
  deployment: BundleDeploymentState,
  { applied, span }: { applied: LiveContent; span: FleetTimings["crash"] },
): void {
  const { cluster, bundle } = deployment;
  const key = liveKey(bundle.gitRepo, bundle.path);
  context.agenda.after(span, () => {
    if (!cluster.isOnline || deployment.isGone || cluster.live.get(key) !== applied) return;
    cluster.live.set(key, { ...applied, isHealthy: !applied.isHealthy });
    noticeLater(context, deployment);
  });
}

/** The agent reports a change in health or drift a few seconds after it happens. */
export function noticeLater(context: FleetContext, deployment: BundleDeploymentState): void {
  context.agenda.after(context.timings.agentNotices, () => {
    const { cluster, bundle, spec, status } = deployment;
    const isApplied = status.appliedDeploymentID === spec.deploymentID;
    if (!cluster.isOnline || deployment.isGone || !isApplied) return;
    reportStatus(
      context,
      deployment,
      monitored(deployment, context.agenda.nowMs, cluster.live.get(liveKey(bundle.gitRepo, bundle.path))),
    );
  });
}

/** Uninstalls a bundle that is no longer wanted. Fleet gets no report when this is done (fleet-facts §1.4). */
export function uninstall(context: FleetContext, cluster: ClusterState, key: string): void {
  context.agenda.after(context.timings.agentUninstall, () => {
    const isWantedAgain = [...context.bundles.values()].some(
      ({ gitRepo, path, deployments }) => liveKey(gitRepo, path) === key && deployments.has(cluster.name),
    );
    if (cluster.isOnline && !isWantedAgain) cluster.live.delete(key);
  });
}

type Report = Readonly<Record<string, unknown>> & { readonly conditions: readonly FleetCondition[] };

/** The report for a Helm error. The fields about the previous release stay unchanged. */
function failed({ status }: BundleDeploymentState, nowMs: number, message: string): Report {
  return { conditions: conditions(status, nowMs, [{ type: "Deployed", status: "False", reason: "Error", message }]) };
}

/** The agent's report on the live resources of its cluster. */
function monitored(deployment: BundleDeploymentState, nowMs: number, live: LiveContent | undefined): Report {
  const { bundle, spec, status } = deployment;
  const namespace = bundle.gitRepo.name;
  const name = resourceName(deployment);
  const isWhole = live?.isWhole === true && live.manifest === spec.content.manifest;
  const isReady = live?.isHealthy === true && live.hasSuspendedJob !== true;
  const outcome = spec.content.outcome;
  const problem = "message" in outcome ? outcome.message : podCountOf(live);
  const summary = summaryOf(problem, live);
  const patch = JSON.stringify({ data: { value: spec.content.manifest.slice(0, 40) } });
  const [unready = { apiVersion: "apps/v1", kind: "Deployment", name: "web", namespace }] = workloadsOf(deployment);
  const workload = `${unready.kind.toLowerCase()}.apps ${namespace}/${unready.name}`;
  const configMap = { apiVersion: "v1", kind: "ConfigMap", name, namespace };
  const edit = live?.hasLostOwnership === true ? { missing: true, exist: true } : { patch };
  const [difference, differenceText] =
    live?.lacksWorkload === true
      ? [{ ...unready, missing: true }, `${workload} missing`]
      : [{ ...configMap, ...edit }, `configmap.v1 ${namespace}/${name} modified ${patch}`];
  const text = isReady ? differenceText : `${workload} [progressing] ${problem}`;
  const ready: ConditionChange =
    isReady && isWhole ? { type: "Ready", status: "True" } : { type: "Ready", status: "False", reason: "Error", message: text };
  return {
    conditions: conditions(status, nowMs, [
      { type: "Installed", status: "True" },
      { type: "Deployed", status: "True" },
      ready,
      { type: "Monitored", status: "True" },
    ]),
    modifiedStatus: isWhole ? undefined : [difference],
    nonModified: isWhole ? true : undefined,
    nonReadyStatus: isReady ? undefined : unreadyEntries({ ...unready, summary }, live),
    ready: isReady ? true : undefined,
    resourceCounts: { desiredReady: 1, ...(isReady ? { ready: 1 } : { notReady: 1 }) },
  };
}

function podCountOf(live: LiveContent | undefined): string {
  return `Available: ${live?.pods?.available ?? "0/1"}`;
}

/** The error has the same format as in the beside-gitea recordings. */
function summaryOf(problem: string, live: LiveContent | undefined): object {
  const summary = { message: [problem], state: "in-progress", transitioning: true };
  const belowMinimum = { error: true, message: ["Deployment does not have minimum availability.", problem] };
  return live?.pods?.isError === true ? { ...summary, ...belowMinimum } : summary;
}

function unreadyEntries<Entry extends { namespace: string; summary: object }>(ofWorkload: Entry, live: LiveContent | undefined) {
  const summary = { ...ofWorkload.summary, message: ["Job is suspended"] };
  const ofJob = { apiVersion: "batch/v1", kind: "Job", name: "reindex", namespace: ofWorkload.namespace, summary };
  return [...(live?.hasSuspendedJob === true ? [ofJob] : []), ...(live?.isHealthy === true ? [] : [ofWorkload])];
}

function conditions(
  status: BundleDeploymentStatus,
  nowMs: number,
  changes: readonly ConditionChange[],
): readonly FleetCondition[] {
  let list: readonly FleetCondition[] = status.conditions ?? [];
  for (const change of changes) list = withCondition(list, change, timestamp(nowMs));
  return list;
}

function resourceName({ bundle }: BundleDeploymentState): string {
  return `cm-${bundle.path}`.replaceAll("/", "-");
}

function workloadsOf({ bundle, spec }: BundleDeploymentState): readonly (ManifestWorkload & { readonly namespace: string })[] {
  return manifestWorkloads(spec.content.manifest).map(({ image: _image, ...it }) => ({ ...it, namespace: bundle.gitRepo.name }));
}
