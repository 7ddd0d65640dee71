import { type RawObject, toName, toObject, parseTimeMs } from "../../core/fleet/raw-value.ts";
import { formatNameList } from "../../core/message/sentences/names.ts";
import type { Install, InstalledShard } from "../../kubernetes/install/read-install.ts";
import { type OrForbidden, type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { checkinAnnotation, getLeaseName } from "../../kubernetes/lease-object.ts";
import { listRequiredPermissions, formatPermission } from "../../kubernetes/requirements.ts";
import { resources } from "../../kubernetes/resources.ts";
import { formatRoughDuration } from "../explain/duration.ts";
import { leaseStaleMs } from "../history-writers.ts";
import { resolveInstallPath } from "../distribution.ts";
import { type InstallChoice, defaultInstallNamespace } from "./choose-install.ts";
import { type DoctorFinding, createNotCheckedFinding } from "./finding.ts";
import { type NeededValues, mergeValuesExceptGrants } from "./helm-values.ts";
import { buildPodRemedy, findPodRejection, findOwnPodProblem } from "./pod-problem.ts";
import type { RemedyBuilder, DoctorRemedy } from "./remedies.ts";
import { hasStatus } from "../../kubernetes/kubernetes-error.ts";

/** The Lease of one shard. */
export interface ShardLease {
  readonly namespace: string;
  readonly name: string;
  readonly isHeld: boolean;
  readonly renewedMs: number;
  readonly checkinIntervalMs: number | null;
}

/** Signalman's Leases in a namespace, or with "" in all. A user who may not list them may still get the default one. */
export async function readLeases(reader: UserReader, namespace: string): Promise<OrForbidden<readonly ShardLease[]>> {
  const filter = ({ metadata }: RawObject) => /^signalman(?:-shard-.+)?$/.test(toName(toObject(metadata)["name"]));
  const listed = await reader.list(resources.leases, { namespace, filter });
  if (listed !== forbidden) return listed.map(parseLease);
  const defaultLease = await reader.get(resources.leases, {
    namespace: namespace || defaultInstallNamespace,
    name: getLeaseName(""),
  });
  return defaultLease === forbidden || defaultLease === null ? forbidden : [parseLease(defaultLease)];
}

function parseLease({ metadata, spec }: RawObject): ShardLease {
  const { namespace, name, annotations } = toObject(metadata);
  return {
    namespace: toName(namespace),
    name: toName(name),
    isHeld: Boolean(toObject(spec)["holderIdentity"]),
    renewedMs: parseTimeMs(toObject(spec)["renewTime"]),
    checkinIntervalMs: Number(toObject(annotations)[checkinAnnotation]) || null,
  };
}

/**
 * True if the cluster has Signalman's API group. Every user may use API discovery, while a list request could be denied in either
 * case.
 */
export async function hasCrds({ client, signal }: UserReader): Promise<boolean> {
  const { group, version } = resources.notifications;
  return await client.get(`/apis/${group}/${version}`, { signal }).then(
    () => true,
    (error: unknown) => !hasStatus(error, 404),
  );
}

export interface RunningStatus {
  /** notInstalled: the cluster has neither a Deployment of Signalman, nor a Lease that is held, nor a Notification. */
  readonly state: "running" | "stopped" | "notInstalled" | "notChecked";
  /** null if it is not known. */
  readonly namespace: string | null;
  readonly findings: readonly DoctorFinding[];
}

interface CheckContext {
  readonly reader: UserReader;
  readonly remedies: RemedyBuilder;
  readonly chosen: InstallChoice;
  readonly installNamespace: string;
  readonly helmValues: readonly NeededValues[];
  readonly leases: OrForbidden<readonly ShardLease[]>;
  readonly hasOwnKinds: boolean;
  readonly hasNotifications: boolean;
  readonly now: number;
}

/** Checks whether Signalman is running, and if not, why. */
export async function checkRunning(context: CheckContext): Promise<RunningStatus> {
  const { chosen, leases, hasNotifications, remedies, now } = context;
  const { install } = chosen;
  if (chosen.isAmbiguous) return { state: "notChecked", namespace: null, findings: [] };
  const namespace = install === forbidden ? null : (install?.namespace ?? null);
  if (leases === forbidden)
    return {
      state: "notChecked",
      namespace,
      findings: [
        createNotCheckedFinding(
          "Whether Signalman is running",
          "get its Lease. The role signalman-lease-reader grants this permission",
        ),
      ],
    };
  if (install !== null && install !== forbidden) {
    const shardProblems = (
      await Promise.all(install.shards.map((shard) => checkShard({ install, shard, leases }, context)))
    ).flat();
    const state = shardProblems.some((it) => it.code === "NotRunning") ? "stopped" : "running";
    // Without its CRDs or its permissions Signalman may not start, so they come first.
    const missing = context.hasOwnKinds ? await checkPermissions(install, remedies) : [reportMissingCrds(install, remedies)];
    return { state, namespace, findings: [...missing, ...shardProblems] };
  }
  const held = leases.find((it) => it.isHeld && now - it.renewedMs < leaseStaleMs);
  if (held !== undefined) return { state: "running", namespace: held.namespace, findings: [] };
  if (!hasNotifications && install === null) return { state: "notInstalled", namespace, findings: [] };
  const [last] = leases.toSorted((one, other) => other.renewedMs - one.renewedMs);
  const stopped = `Signalman is not running${formatLastSeen(last, now)}`;
  const remedy =
    install === forbidden
      ? { message: `${stopped}. Contact your cluster administrator.`, commands: [] }
      : buildReinstallRemedy(stopped, context);
  return { state: "stopped", namespace: last?.namespace ?? null, findings: [createNotRunningFinding(remedy)] };
}

/** The namespace is never that of a Lease, which a tenant can write. */
function buildReinstallRemedy(stopped: string, { remedies, installNamespace, helmValues }: CheckContext): DoctorRemedy {
  const location = installNamespace === "" ? "the cluster" : `the namespace ${installNamespace}`;
  const message = `${stopped}, and ${location} has no Signalman Deployment. To install it`;
  return remedies.install(message, installNamespace || defaultInstallNamespace, mergeValuesExceptGrants(helmValues));
}

function createNotRunningFinding(remedy: DoctorRemedy): DoctorFinding {
  return { severity: "error", code: "NotRunning", ...remedy };
}

function formatLastSeen(lease: ShardLease | undefined, now: number): string {
  return lease === undefined || lease.renewedMs === 0 ? "" : ` (last seen ${formatRoughDuration(now - lease.renewedMs)} ago)`;
}

async function checkShard(
  { install, shard, leases }: { install: Install; shard: InstalledShard; leases: readonly ShardLease[] },
  { reader, remedies, now }: CheckContext,
): Promise<readonly DoctorFinding[]> {
  const { namespace } = install;
  const lease = leases.find((it) => it.namespace === namespace && it.name === getLeaseName(shard.shard));
  const subject = shard.shard === "" ? "Signalman" : `Signalman's shard ${shard.shard}`;
  const deployment = [`deployment/${shard.deployment}`, { "--namespace": namespace }];
  const stopped = `${subject} is not running${formatLastSeen(lease, now)}`;
  const scale = remedies.kubectl("scale", ...deployment, { "--replicas": "2" });
  if (shard.replicas === 0)
    return [createNotRunningFinding({ message: `${stopped}: its Deployment is scaled to 0.`, commands: [scale] })];
  // During an update, nobody holds the Lease for a moment, until a ready replica acquires it.
  const isRunning = lease !== undefined && now - lease.renewedMs < leaseStaleMs && (lease.isHeld || shard.readyReplicas > 0);
  const pods = await reader.list(resources.pods, { namespace, labelSelector: shard.podSelector });
  const problem = findPodRejection(shard) ?? (pods === forbidden ? null : pods.map(findOwnPodProblem).find(Boolean));
  const logs = remedies.kubectl("logs", ...deployment, { "--all-pods": true, "--tail": "20" });
  if (!problem)
    return isRunning
      ? []
      : [createNotRunningFinding({ message: `${stopped}. Unless it is still starting, check its logs:`, commands: [logs] })];
  const { message, commands } = buildPodRemedy(problem, { install, shard, remedies });
  if (!isRunning) return [createNotRunningFinding({ message: `${stopped}: ${problem.text} ${message}`, commands })];
  const failing = `${subject} is running, but one of its Pods is failing: ${problem.text} ${message}`;
  return [{ severity: "warning", code: "PodsFail", message: failing, commands }];
}

async function checkPermissions(install: Install, remedies: RemedyBuilder): Promise<readonly DoctorFinding[]> {
  const needed = listRequiredPermissions(install.namespace);
  const results = await Promise.all(needed.map((it) => install.permissions.allows(it)));
  const missing = needed.filter((_, index) => results[index] === false).map(formatPermission);
  if (missing.length === 0)
    return results.includes(forbidden)
      ? [createNotCheckedFinding("Signalman's permissions", "read its roles and their bindings")]
      : [];
  const message = `Signalman does not have permission to ${formatNameList(missing, 0, 2)}. Reapply its roles.`;
  const commands = [remedies.kubectl("auth", "reconcile", { "--filename": resolveInstallPath("deploy/signalman.yaml") })];
  const remedy = install.release === "" ? { message, commands } : remedies.upgrade(install, { message });
  return [{ severity: "error", code: "MissingPermission", ...remedy }];
}

function reportMissingCrds(install: Install, remedies: RemedyBuilder): DoctorFinding {
  const message = "Signalman's CRDs are missing, so the cluster has no Notifications. Reinstall the CRDs.";
  const commands = [remedies.kubectl("apply", { "--filename": resolveInstallPath("deploy/crds") })];
  const remedy = install.release === "" ? { message, commands } : remedies.upgrade(install, { message });
  return { severity: "error", code: "KindMissing", ...remedy };
}
