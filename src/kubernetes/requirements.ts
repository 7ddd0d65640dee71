import type { KubernetesClient } from "./client.ts";
import { fetchClusterUid } from "./cluster-uid.ts";
import { KubernetesError } from "./kubernetes-error.ts";
import { probeList } from "./list-each.ts";
import type { KubernetesResource } from "./resource-path.ts";
import { resources } from "./resources.ts";
import { fleetKinds } from "./watch-fleet.ts";

type Client = Pick<KubernetesClient, "get" | "list" | "create">;

/** The problems that prevent a replica from working, each as a sentence with its remedy. */
export interface RequirementsResult {
  /** Missing kinds and permissions. An administrator must fix these. */
  readonly unmet: readonly string[];
  /** Requests to the API server that failed for another reason. */
  readonly unreachable: readonly string[];
  /** "" if it could not be read. */
  readonly clusterUid: string;
}

const requiredKinds: readonly KubernetesResource[] = [
  ...Object.values(fleetKinds).flatMap(({ resource, isOptional }) => (isOptional ? [] : [resource])),
  resources.notifications,
  resources.clusterNotifications,
  resources.deliveries,
];

/** An RBAC permission. Its namespace is "" if it is needed in all namespaces. */
export interface Permission {
  readonly verb: string;
  readonly resource: KubernetesResource;
  readonly namespace: string;
  /** Absent: all objects of the kind. */
  readonly name?: string;
}

/** The permissions without which Signalman, in this namespace, reports nothing. */
export function listRequiredPermissions(namespace: string): readonly Permission[] {
  return [...requiredKinds.map((resource) => ({ verb: "list", resource, namespace: "" })), ...listRequiredWrites(namespace)];
}

function listRequiredWrites(namespace: string): readonly Permission[] {
  return [
    ...["create", "update"].map((verb) => ({ verb, resource: resources.deliveries, namespace: "" })),
    ...["get", "create", "update"].map((verb) => ({ verb, resource: resources.leases, namespace })),
  ];
}

/** `update leases.coordination.k8s.io in namespace signalman`. */
export function formatPermission({ verb, resource, namespace }: Permission): string {
  return `${verb} ${formatResource(resource)}${namespace === "" ? "" : ` in namespace ${namespace}`}`;
}

/**
 * Checks what a Lease holder needs. Reads one object of each kind, and checks the write permissions: without them nothing can be
 * stored, and so nothing is sent. Never rejects.
 */
export async function checkRequirements(
  client: Client,
  { namespace, signal }: { namespace: string; signal: AbortSignal },
): Promise<RequirementsResult> {
  let uid = "";
  const [uidError, ...failures] = await Promise.all([
    catchKubernetesError(async () => void (uid = await fetchClusterUid(client, signal))),
    ...requiredKinds.map((resource) => catchKubernetesError(() => probeList(client, resource, signal))),
  ]);
  const withStatus = (status: number) => requiredKinds.filter((_, index) => failures[index]?.status === status);
  const missing = withStatus(404);
  const forbidden = [
    ...(uidError?.status === 403 ? ["get namespace kube-system"] : []),
    ...withStatus(403).map((it) => `list ${formatResource(it)}`),
    ...(await findDeniedWrites(client, { namespace, signal })),
  ];
  const other = [uidError, ...failures].find((it) => it !== null && it.status !== 404 && it.status !== 403);
  const missingFromFleet = missing.filter((it) => it.group !== resources.notifications.group);
  const missingOwn = missing.filter((it) => it.group === resources.notifications.group);
  const unmet = [...describeMissingKinds(missingFromFleet, fleetRemedy), ...describeMissingKinds(missingOwn, ownRemedy)];
  if (forbidden.length > 0)
    unmet.push(`Signalman does not have permission to ${formatPermissions(forbidden)}. ${permissionsRemedy}`);
  return { clusterUid: uid, unmet, unreachable: other ? [`A request to the API server failed: ${other.message}.`] : [] };
}

const fleetRemedy = "Install Fleet, or run Signalman in the cluster that Fleet's controllers run in.";
const ownRemedy = "Install them from Signalman's chart or manifests.";
const permissionsRemedy = "Apply the roles from Signalman's chart or manifests again.";

function describeMissingKinds(kinds: readonly KubernetesResource[], remedy: string): readonly string[] {
  if (kinds.length === 0) return [];
  return [`This cluster has no ${kinds.map(formatResource).join(", ")}. ${remedy}`];
}

/** Lists only the first few permissions, because a whole role may be missing. */
function formatPermissions(permissions: readonly string[]): string {
  const shown = permissions.slice(0, permissionsShownMax).join(", ");
  return permissions.length > permissionsShownMax ? `${shown} and ${permissions.length - permissionsShownMax} more` : shown;
}

const permissionsShownMax = 4;

function formatResource({ plural, group }: KubernetesResource): string {
  return group === "" ? plural : `${plural}.${group}`;
}

async function catchKubernetesError(request: () => Promise<void>): Promise<KubernetesError | null> {
  try {
    await request();
    return null;
  } catch (error) {
    if (error instanceof KubernetesError) return error;
    throw error;
  }
}

/** The write permissions that the API server explicitly denies. */
async function findDeniedWrites(
  client: Client,
  { namespace, signal }: { namespace: string; signal: AbortSignal },
): Promise<readonly string[]> {
  const denied = await Promise.all(
    listRequiredWrites(namespace).map(async (permission) => {
      const { verb, resource } = permission;
      const resourceAttributes = { verb, group: resource.group, resource: resource.plural, namespace: permission.namespace };
      const review = { apiVersion: "authorization.k8s.io/v1", kind: "SelfSubjectAccessReview", spec: { resourceAttributes } };
      const { status } = await client
        .create("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review, { signal })
        .catch(() => ({ status: null }));
      const isDenied = (status as { allowed?: unknown } | null)?.allowed === false;
      return isDenied ? [formatPermission(permission)] : [];
    }),
  );
  return denied.flat();
}

const oldestMinor = 30;

/** The server's version, such as v1.34.1; "" if it is unknown. `warning` is "" unless that version is too old. */
export async function readKubernetesVersion(client: Client, signal: AbortSignal): Promise<{ version: string; warning: string }> {
  const response = await client.get("/version", { signal }).catch(() => ({}));
  const { major, minor, gitVersion } = response as { major?: unknown; minor?: unknown; gitVersion?: unknown };
  const version = typeof gitVersion === "string" ? gitVersion : "";
  // A minor version may end with "+".
  const isOld = major === "1" && Number.parseInt(String(minor), 10) < oldestMinor;
  const warning = `Kubernetes ${version} is older than 1.${oldestMinor}, the oldest version that Signalman supports. Upgrade the cluster.`;
  return { version, warning: isOld ? warning : "" };
}

/** A warning if Kubernetes is older than the oldest supported version; "" if it is not, or if the version is unknown. */
export async function checkKubernetesVersion(client: Client, signal: AbortSignal): Promise<string> {
  return (await readKubernetesVersion(client, signal)).warning;
}
