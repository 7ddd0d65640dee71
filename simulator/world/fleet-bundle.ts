import type { Process } from "./agenda.ts";
import { removeDeployment, writeDeployment } from "./fleet-bundle-deployment.ts";
import { withCondition } from "./fleet-conditions.ts";
import { sha256, type BundleContent, type RolloutStrategy } from "./fleet-content.ts";
import { writtenTarget } from "./fleet-git-repo-spec.ts";
import {
  bundleName,
  keyOf,
  targetedClusters,
  timestamp,
  type BundleState,
  type ClusterState,
  type FleetContext,
  type GitRepoState,
} from "./fleet-model.ts";
import {
  isUnavailable,
  maxUnavailableOf,
  partitionsOf,
  planRollout,
  type RolloutPlan,
  type TargetView,
} from "./fleet-rollout.ts";
import { deploymentState, readyMessage, summaryOf, worstState, type SummaryItem } from "./fleet-summary.ts";
import { wantedId } from "./fleet-wanted-id.ts";

const finalizer = "fleet.cattle.io/bundle-finalizer";

/** The data that a Job writes for one bundle. */
export interface BundleWrite {
  readonly path: string;
  readonly content: BundleContent;
  /** The label: the commit that the Job was created for. */
  readonly commit: string;
  /** The commit that was cloned. */
  readonly sha: string;
}

/** Creates or updates a Bundle. The commit label changes on every bundle; the generation changes only if the spec does. */
export function writeBundle(context: FleetContext, gitRepo: GitRepoState, { path, content, commit, sha }: BundleWrite): void {
  const identity = { namespace: gitRepo.namespace, name: content.name ?? bundleName(gitRepo, path) };
  const known = context.bundles.get(keyOf(identity));
  const { paused, forceSyncGeneration, targets, labels } = gitRepo.spec;
  const { manifest, outcome, spec: ownSpec = {}, options = [], dependsOn = [], rollout = null } = content;
  const written = {
    inherited: { ...labels, ...content.labels },
    commit,
    sha,
    manifest,
    outcome,
    spec: ownSpec,
    options,
    dependsOn,
    rollout,
    paused,
    forceSyncGeneration,
    targets,
  };
  if (known !== undefined) {
    Object.assign(known, written);
    putBundle(context, known);
  } else {
    const spec = bundleSpec({ gitRepo, ...written });
    const object = context.objects.put("Bundle", { ...identity, labels: bundleLabels({ gitRepo, ...written }), spec });
    const bundle: BundleState = {
      ...identity,
      ...written,
      gitRepo,
      path,
      object,
      status: {},
      isDeleting: false,
      deployments: new Map(),
    };
    context.bundles.set(keyOf(identity), bundle);
    context.agenda.after(context.timings.reconcile, () => {
      if (!bundle.isDeleting) putBundle(context, bundle);
    });
  }
  const bundle = context.bundles.get(keyOf(identity));
  if (bundle !== undefined) context.wake.bundle(bundle);
}

/** Marks a Bundle for deletion. Its BundleDeployments are deleted, then the Bundle, then the workloads (fleet-facts §1.4). */
export function removeBundle(context: FleetContext, bundle: BundleState): void {
  if (bundle.isDeleting) return;
  bundle.isDeleting = true;
  context.objects.remove("Bundle", bundle);
  context.wake.bundle(bundle);
}

/**
 * One pass of the bundle controller over one Bundle. It reads the BundleDeployments, updates them one by one, and computes the
 * Bundle's status from their state **before** the updates. So the first status after a change shows `WaitApplied` based on old
 * reports, and `partitions[].unavailable` is one pass late (fleet-facts §1.3, B).
 */
export function* reconcileBundle(context: FleetContext, bundle: BundleState): Process {
  if (bundle.isDeleting) {
    yield* deleteBundle(context, bundle);
    return;
  }
  const generation = bundle.object.metadata.generation ?? 0;
  const clusters = targetedClusters(context, bundle.targets, bundle.namespace);
  for (const deployment of bundle.deployments.values()) {
    if (!clusters.includes(deployment.cluster)) removeDeployment(context, deployment);
  }
  const before = clusters.map((cluster) => viewOf(bundle, cluster));
  const plan = planRollout(bundle, before);
  for (const { cluster } of before) {
    if (bundle.isDeleting) break;
    const move = plan.moves.get(cluster.name) ?? "keep";
    if (writeDeployment(context, bundle, { cluster, move })) yield context.timings.betweenWrites;
  }
  if (!bundle.isDeleting) writeBundleStatus(context, bundle, { before, generation, plan });
  context.wake.gitRepoStatus(bundle.gitRepo, "later");
}

function* deleteBundle(context: FleetContext, bundle: BundleState): Process {
  for (const deployment of bundle.deployments.values()) {
    removeDeployment(context, deployment);
    yield context.timings.reconcile;
  }
  context.bundles.delete(keyOf(bundle));
  const { namespace, name } = bundle;
  context.objects.put("Bundle", { namespace, name, finalizers: [] });
  context.wake.gitRepoStatus(bundle.gitRepo, "later");
}

function viewOf(bundle: BundleState, cluster: ClusterState): TargetView {
  const deployment = bundle.deployments.get(cluster.name);
  return { cluster, spec: deployment?.spec ?? null, status: deployment?.status ?? null };
}

function writeBundleStatus(
  context: FleetContext,
  bundle: BundleState,
  { before, generation, plan }: { before: readonly TargetView[]; generation: number; plan: RolloutPlan },
): void {
  const items = before.map(({ cluster, spec, status }): SummaryItem => {
    const name = keyOf(cluster);
    // The wanted ID is paired with the old staged ID. So a paused Bundle shows WaitApplied, and a first pass is never Ready.
    const ids = { deploymentID: wantedId(bundle, cluster), stagedDeploymentID: spec?.stagedDeploymentID ?? "" };
    return { title: `Cluster ${name}`, name, status, state: spec === null ? "Pending" : deploymentState(ids, status ?? {}) };
  });
  const unavailable = before.filter(isUnavailable).length;
  const moved = before.filter((view) => view.spec !== null && !isUnavailable(view) && hasMoved(bundle, view)).length;
  const newlyCreated = before.filter(({ cluster, spec }) => spec === null && plan.moves.get(cluster.name) !== "keep").length;
  const summary = summaryOf(items);
  const message = readyMessage(items);
  const state = worstState(items);
  const partitions = partitionsOf(bundle, before).map((partition) => {
    const own = partition.targets.filter(isUnavailable).length;
    return {
      ...(partition.targets.length === 0 ? {} : { count: partition.targets.length }),
      ...(partition.maxUnavailable === 0 ? {} : { maxUnavailable: partition.maxUnavailable }),
      name: partition.name,
      summary: summaryOf(items.filter((_, index) => partition.targets.some((it) => it === before[index]))),
      ...(own === 0 ? {} : { unavailable: own }),
    };
  });
  const conditions = withCondition(
    bundle.status.conditions,
    { type: "Ready", status: message === "" ? "True" : "False", message },
    timestamp(context.agenda.nowMs),
  );
  bundle.status = {
    conditions,
    display: { readyClusters: `${String(summary["ready"])}/${items.length}`, ...(state === "Ready" ? {} : { state }) },
    maxUnavailable: maxUnavailableOf(bundle, items.length),
    ...(newlyCreated === 0 ? {} : { newlyCreated }),
    observedGeneration: generation,
    partitions,
    resourcesSha256Sum: sha256(bundle.manifest),
    summary,
    unavailable: unavailable + moved,
    ...(plan.unavailablePartitions === 0 ? {} : { unavailablePartitions: plan.unavailablePartitions }),
  };
  context.objects.putStatus("Bundle", bundle, bundle.status);
}

function hasMoved(bundle: BundleState, { cluster, spec }: TargetView): boolean {
  return bundle.deployments.get(cluster.name)?.spec.deploymentID !== spec?.deploymentID;
}

function putBundle(context: FleetContext, bundle: BundleState): void {
  const { namespace, name } = bundle;
  const labels = bundleLabels(bundle);
  bundle.object = context.objects.put("Bundle", { namespace, name, labels, finalizers: [finalizer], spec: bundleSpec(bundle) });
}

function bundleLabels({
  inherited,
  commit,
  gitRepo,
}: Pick<BundleState, "inherited" | "commit" | "gitRepo">): Record<string, string> {
  return { ...inherited, "fleet.cattle.io/commit": commit, "fleet.cattle.io/repo-name": gitRepo.name };
}

function bundleSpec(
  bundle: Pick<
    BundleState,
    "gitRepo" | "manifest" | "spec" | "options" | "dependsOn" | "rollout" | "paused" | "forceSyncGeneration" | "targets"
  >,
): Record<string, unknown> {
  const targets = bundle.targets.map(writtenTarget);
  return {
    defaultNamespace: bundle.gitRepo.name,
    ...(bundle.dependsOn.length === 0
      ? {}
      : { dependsOn: bundle.dependsOn.map((path) => ({ name: bundleName(bundle.gitRepo, path) })) }),
    ...(bundle.forceSyncGeneration === 0 ? {} : { forceSyncGeneration: bundle.forceSyncGeneration }),
    ...(bundle.paused ? { paused: true } : {}),
    resources: [{ content: bundle.manifest, name: "manifest.yaml" }],
    ...(bundle.rollout === null ? {} : { rolloutStrategy: writtenStrategy(bundle.rollout) }),
    targetCustomizationMode: "FirstMatch",
    targetRestrictions: targets,
    targets: [...bundle.options.map(({ matchLabels }) => ({ clusterSelector: { matchLabels }, helm: {} })), ...targets],
    // The values themselves are in a Secret.
    ...(bundle.options.length === 0 ? {} : { valuesHash: sha256(JSON.stringify(bundle.options)) }),
    ...bundle.spec,
  };
}

function writtenStrategy({ partitions, ...counts }: RolloutStrategy): Record<string, unknown> {
  return {
    maxUnavailablePartitions: 0,
    ...counts,
    // By default, Fleet creates partitions only for 200 or more clusters.
    ...(counts.autoPartitionSize !== undefined && { autoPartitionThreshold: 1 }),
    ...(partitions !== undefined && {
      partitions: partitions.map(({ selector, ...partition }) => ({
        clusterSelector: { matchExpressions: [selector] },
        ...partition,
      })),
    }),
  };
}
