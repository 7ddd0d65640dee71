import type { KubernetesClient } from "./client.ts";
import { clusterUid } from "./cluster-uid.ts";
import { KubernetesError } from "./kubernetes-error.ts";
import { tryList } from "./list-each.ts";
import type { KubernetesResource } from "./resource-path.ts";
import { resources } from "./resources.ts";
import { fleetKinds } from "./watch-fleet.ts";

type Client = Pick<KubernetesClient, "get" | "list" | "create">;

/** The problems that keep a replica from its work, each as a sentence with its remedy. */
export interface Lacks {
  /** Missing kinds and permissions. An administrator must fix these. */
  readonly refused: readonly string[];
  /** Requests to the API server that failed for another reason. */
  readonly unreachable: readonly string[];
  /** "" if it could not be read. */
  readonly clusterUid: string;
}

const read: readonly KubernetesResource[] = [
  ...Object.values(fleetKinds).flatMap(({ resource, isOptional }) => (isOptional ? [] : [resource])),
  resources.notifications,
  resources.clusterNotifications,
  resources.deliveries,
];

/** One permission. Its namespace is "" if it is needed in all. */
export interface Right {
  readonly verb: string;
  readonly resource: KubernetesResource;
  readonly namespace: string;
  /** Absent: all objects of the kind. */
  readonly name?: string;
}

/** The permissions without which Signalman, in this namespace, reports nothing. */
export function neededRights(namespace: string): readonly Right[] {
  return [...read.map((resource) => ({ verb: "list", resource, namespace: "" })), ...neededWrites(namespace)];
}

function neededWrites(namespace: string): readonly Right[] {
  return [
    ...["create", "update"].map((verb) => ({ verb, resource: resources.deliveries, namespace: "" })),
    ...["get", "create", "update"].map((verb) => ({ verb, resource: resources.leases, namespace })),
  ];
}

/** `update leases.coordination.k8s.io in namespace signalman`. */
export function rightText({ verb, resource, namespace }: Right): string {
  return `${verb} ${nameOf(resource)}${namespace === "" ? "" : ` in namespace ${namespace}`}`;
}

/**
 * Checks what a Lease holder needs. Reads one object of each kind, and checks the write permissions: without them nothing can be
 * stored, and so nothing is sent. Never rejects.
 */
export async function findLacks(
  client: Client,
  { namespace, signal }: { namespace: string; signal: AbortSignal },
): Promise<Lacks> {
  let uid = "";
  const [ofUid, ...failures] = await Promise.all([
    failureOf(async () => void (uid = await clusterUid(client, signal))),
    ...read.map((resource) => failureOf(() => tryList(client, resource, signal))),
  ]);
  const withStatus = (status: number) => read.filter((_, index) => failures[index]?.status === status);
  const missing = withStatus(404);
  const forbidden = [
    ...(ofUid?.status === 403 ? ["get namespace kube-system"] : []),
    ...withStatus(403).map((it) => `list ${nameOf(it)}`),
    ...(await deniedWrites(client, { namespace, signal })),
  ];
  const other = [ofUid, ...failures].find((it) => it !== null && it.status !== 404 && it.status !== 403);
  return {
    clusterUid: uid,
    refused: [
      ...missingKinds(
        missing.filter((it) => it.group !== resources.notifications.group),
        fleetRemedy,
      ),
      ...missingKinds(
        missing.filter((it) => it.group === resources.notifications.group),
        ownRemedy,
      ),
      ...(forbidden.length === 0 ? [] : [`Signalman does not have permission to ${listed(forbidden)}. ${rightsRemedy}`]),
    ],
    unreachable: other === undefined || other === null ? [] : [`A request to the API server failed: ${other.message}.`],
  };
}

const fleetRemedy = "Install Fleet, or run Signalman in the cluster that Fleet's controllers run in.";
const ownRemedy = "Install them from Signalman's chart or manifests.";
const rightsRemedy = "Apply the roles from Signalman's chart or manifests again.";

function missingKinds(kinds: readonly KubernetesResource[], remedy: string): readonly string[] {
  if (kinds.length === 0) return [];
  return [`This cluster has no ${kinds.map(nameOf).join(", ")}. ${remedy}`];
}

/** Lists only the first few permissions, because a whole role may be missing. */
function listed(rights: readonly string[]): string {
  const shown = rights.slice(0, rightsShownMax).join(", ");
  return rights.length > rightsShownMax ? `${shown} and ${rights.length - rightsShownMax} more` : shown;
}

const rightsShownMax = 4;

function nameOf({ plural, group }: KubernetesResource): string {
  return group === "" ? plural : `${plural}.${group}`;
}

async function failureOf(ask: () => Promise<void>): Promise<KubernetesError | null> {
  try {
    await ask();
    return null;
  } catch (error) {
    if (error instanceof KubernetesError) return error;
    throw error;
  }
}

/** The resources that may not be written, as far as the API server says so. */
async function deniedWrites(
  client: Client,
  { namespace, signal }: { namespace: string; signal: AbortSignal },
): Promise<readonly string[]> {
  const denied = await Promise.all(
    neededWrites(namespace).map(async (right) => {
      const { verb, resource } = right;
      const resourceAttributes = { verb, group: resource.group, resource: resource.plural, namespace: right.namespace };
      const review = { apiVersion: "authorization.k8s.io/v1", kind: "SelfSubjectAccessReview", spec: { resourceAttributes } };
      const { status } = await client
        .create("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review, { signal })
        .catch(() => ({ status: null }));
      const isDenied = (status as { allowed?: unknown } | null)?.allowed === false;
      return isDenied ? [rightText(right)] : [];
    }),
  );
  return denied.flat();
}

const oldestMinor = 30;

/** The server's version, such as v1.34.1; "" if it is not known. `complaint` is "" unless that version is too old. */
export async function readVersion(client: Client, signal: AbortSignal): Promise<{ version: string; complaint: string }> {
  const answer = await client.get("/version", { signal }).catch(() => ({}));
  const { major, minor, gitVersion } = answer as { major?: unknown; minor?: unknown; gitVersion?: unknown };
  const version = typeof gitVersion === "string" ? gitVersion : "";
  // A minor version may end with "+".
  const isOld = major === "1" && Number.parseInt(String(minor), 10) < oldestMinor;
  const complaint = `Kubernetes ${version} is older than 1.${oldestMinor}, the oldest version that Signalman supports. Upgrade the cluster.`;
  return { version, complaint: isOld ? complaint : "" };
}

/** A warning if Kubernetes is older than the oldest supported version; "" if it is not, or if the version is unknown. */
export async function complainOfVersion(client: Client, signal: AbortSignal): Promise<string> {
  return (await readVersion(client, signal)).complaint;
}
