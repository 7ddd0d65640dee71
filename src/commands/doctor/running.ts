import { type RawObject, nameOf, objectOf, timeMsOf } from "../../core/fleet/raw-value.ts";
import { listNames } from "../../core/message/sentences/names.ts";
import type { Install, InstalledShard } from "../../kubernetes/install/read-install.ts";
import { type OrForbidden, type UserReader, forbidden } from "../../kubernetes/install/user-reader.ts";
import { checkinAnnotation, leaseNameOf } from "../../kubernetes/lease-object.ts";
import { neededRights, rightText } from "../../kubernetes/requirements.ts";
import { resources } from "../../kubernetes/resources.ts";
import { duration } from "../explain/duration.ts";
import { unseenMs } from "../history-writers.ts";
import { pathOf } from "../distribution.ts";
import { type Chosen, defaultNamespace } from "./choose-install.ts";
import { type Finding, notChecked } from "./finding.ts";
import { type NeededValues, valuesWithoutGrants } from "./helm-values.ts";
import { podRemedy, rejectionOf, troubleOf } from "./pod-trouble.ts";
import type { Remedies, Remedy } from "./remedies.ts";
import { hasStatus } from "../../kubernetes/kubernetes-error.ts";

/** The Lease of one shard. */
export interface SeenLease {
  readonly namespace: string;
  readonly name: string;
  readonly isHeld: boolean;
  readonly renewedMs: number;
  readonly checkinIntervalMs: number | null;
}

/** Signalman's Leases in a namespace, or with "" in all. A user who may not list them may still get the usual one. */
export async function readLeases(reader: UserReader, namespace: string): Promise<OrForbidden<readonly SeenLease[]>> {
  const keeps = ({ metadata }: RawObject) => /^signalman(?:-shard-.+)?$/.test(nameOf(objectOf(metadata)["name"]));
  const listed = await reader.list(resources.leases, { namespace, keeps });
  if (listed !== forbidden) return listed.map(seenLease);
  const usual = await reader.get(resources.leases, { namespace: namespace || defaultNamespace, name: leaseNameOf("") });
  return usual === forbidden || usual === null ? forbidden : [seenLease(usual)];
}

function seenLease({ metadata, spec }: RawObject): SeenLease {
  const { namespace, name, annotations } = objectOf(metadata);
  return {
    namespace: nameOf(namespace),
    name: nameOf(name),
    isHeld: Boolean(objectOf(spec)["holderIdentity"]),
    renewedMs: timeMsOf(objectOf(spec)["renewTime"]),
    checkinIntervalMs: Number(objectOf(annotations)[checkinAnnotation]) || null,
  };
}

/** True if the cluster has Signalman's API group. Every user may ask that, while a list would be refused either way. */
export async function hasCrds({ client, signal }: UserReader): Promise<boolean> {
  const { group, version } = resources.notifications;
  return await client.get(`/apis/${group}/${version}`, { signal }).then(
    () => true,
    (error: unknown) => !hasStatus(error, 404),
  );
}

export interface Running {
  /** notInstalled: the cluster has neither a Deployment of Signalman, nor a Lease that is held, nor a Notification. */
  readonly state: "running" | "stopped" | "notInstalled" | "notChecked";
  /** null if it is not known. */
  readonly namespace: string | null;
  readonly findings: readonly Finding[];
}

interface Sources {
  readonly reader: UserReader;
  readonly remedies: Remedies;
  readonly chosen: Chosen;
  readonly installNamespace: string;
  readonly helmValues: readonly NeededValues[];
  readonly leases: OrForbidden<readonly SeenLease[]>;
  readonly hasOwnKinds: boolean;
  readonly hasNotifications: boolean;
  readonly now: number;
}

/** Whether Signalman runs, and why not. */
export async function checkRunning(sources: Sources): Promise<Running> {
  const { chosen, leases, hasNotifications, remedies, now } = sources;
  const { install } = chosen;
  if (chosen.isAmbiguous) return { state: "notChecked", namespace: null, findings: [] };
  const namespace = install === forbidden ? null : (install?.namespace ?? null);
  if (leases === forbidden)
    return {
      state: "notChecked",
      namespace,
      findings: [
        notChecked("Whether Signalman is running", "get its Lease. The role signalman-lease-reader grants this permission"),
      ],
    };
  if (install !== null && install !== forbidden) {
    const ofShards = (
      await Promise.all(install.shards.map((shard) => shardFindings({ install, shard, leases }, sources)))
    ).flat();
    const state = ofShards.some((it) => it.code === "NotRunning") ? "stopped" : "running";
    // Without its CRDs or its permissions Signalman may not start, so they come first.
    const lacks = sources.hasOwnKinds ? await rightsFindings(install, remedies) : [withoutCrds(install, remedies)];
    return { state, namespace, findings: [...lacks, ...ofShards] };
  }
  const held = leases.find((it) => it.isHeld && now - it.renewedMs < unseenMs);
  if (held !== undefined) return { state: "running", namespace: held.namespace, findings: [] };
  if (!hasNotifications && install === null) return { state: "notInstalled", namespace, findings: [] };
  const [last] = leases.toSorted((one, other) => other.renewedMs - one.renewedMs);
  const stopped = `Signalman is not running${since(last, now)}`;
  const remedy =
    install === forbidden
      ? { message: `${stopped}. Contact your cluster administrator.`, commands: [] }
      : reinstall(stopped, sources);
  return { state: "stopped", namespace: last?.namespace ?? null, findings: [notRunning(remedy)] };
}

/** The namespace is never that of a Lease, which a tenant can write. */
function reinstall(stopped: string, { remedies, installNamespace, helmValues }: Sources): Remedy {
  const place = installNamespace === "" ? "the cluster" : `the namespace ${installNamespace}`;
  const message = `${stopped}, and ${place} has no Signalman Deployment. To install it`;
  return remedies.install(message, installNamespace || defaultNamespace, valuesWithoutGrants(helmValues));
}

function notRunning(remedy: Remedy): Finding {
  return { severity: "error", code: "NotRunning", ...remedy };
}

function since(lease: SeenLease | undefined, now: number): string {
  return lease === undefined || lease.renewedMs === 0 ? "" : ` (last seen ${duration(now - lease.renewedMs)} ago)`;
}

async function shardFindings(
  { install, shard, leases }: { install: Install; shard: InstalledShard; leases: readonly SeenLease[] },
  { reader, remedies, now }: Sources,
): Promise<readonly Finding[]> {
  const { namespace } = install;
  const lease = leases.find((it) => it.namespace === namespace && it.name === leaseNameOf(shard.shard));
  const who = shard.shard === "" ? "Signalman" : `Signalman's shard ${shard.shard}`;
  const deployment = [`deployment/${shard.deployment}`, { "--namespace": namespace }];
  const stopped = `${who} is not running${since(lease, now)}`;
  const scale = remedies.kubectl("scale", ...deployment, { "--replicas": "2" });
  if (shard.replicas === 0) return [notRunning({ message: `${stopped}: its Deployment is scaled to 0.`, commands: [scale] })];
  // For a moment of each update nobody holds the Lease, and a replica that is ready takes it.
  const isRunning = lease !== undefined && now - lease.renewedMs < unseenMs && (lease.isHeld || shard.readyReplicas > 0);
  const pods = await reader.list(resources.pods, { namespace, labelSelector: shard.podSelector });
  const trouble = rejectionOf(shard) ?? (pods === forbidden ? null : pods.map(troubleOf).find(Boolean));
  const logs = remedies.kubectl("logs", ...deployment, { "--all-pods": true, "--tail": "20" });
  if (!trouble)
    return isRunning
      ? []
      : [notRunning({ message: `${stopped}. Unless it is still starting, check its logs:`, commands: [logs] })];
  const { message, commands } = podRemedy(trouble, { install, shard, remedies });
  if (!isRunning) return [notRunning({ message: `${stopped}: ${trouble.text} ${message}`, commands })];
  const failing = `${who} is running, but one of its Pods is failing: ${trouble.text} ${message}`;
  return [{ severity: "warning", code: "PodsFail", message: failing, commands }];
}

async function rightsFindings(install: Install, remedies: Remedies): Promise<readonly Finding[]> {
  const needed = neededRights(install.namespace);
  const answers = await Promise.all(needed.map((it) => install.rights.allows(it)));
  const lacked = needed.filter((_, index) => answers[index] === false).map(rightText);
  if (lacked.length === 0)
    return answers.includes(forbidden) ? [notChecked("Signalman's permissions", "read its roles and their bindings")] : [];
  const message = `Signalman does not have permission to ${listNames(lacked, 0, 2)}. Reapply its roles.`;
  const commands = [remedies.kubectl("auth", "reconcile", { "--filename": pathOf("deploy/signalman.yaml") })];
  const remedy = install.release === "" ? { message, commands } : remedies.upgrade(install, { message });
  return [{ severity: "error", code: "MissingPermission", ...remedy }];
}

function withoutCrds(install: Install, remedies: Remedies): Finding {
  const message = "Signalman's CRDs are missing, so the cluster has no Notifications. Reinstall the CRDs.";
  const commands = [remedies.kubectl("apply", { "--filename": pathOf("deploy/crds") })];
  const remedy = install.release === "" ? { message, commands } : remedies.upgrade(install, { message });
  return { severity: "error", code: "KindMissing", ...remedy };
}
