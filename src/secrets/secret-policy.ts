import { type RawObject, toArray, toName, toObject } from "../core/fleet/raw-value.ts";
import { type ShellArgument, buildShellCommand } from "../core/text/shell-command.ts";
import { containsKubeconfig } from "./contains-kubeconfig.ts";
import type { SecretFinding } from "./secret-missing-error.ts";

/** Anyone who may edit a Secret can allow Signalman to use it by setting this label to "true". */
export const secretLabel = "signalman.dev/secret";

/** The Secret types that Kubernetes, Fleet, Rancher, Cluster API and Helm reserve for themselves. */
const reservedType =
  /^(?:kubernetes\.io\/service-account-token$|(?:[^/]*\.)?(?:bootstrap\.kubernetes\.io|cattle\.io|cluster\.x-k8s\.io|helm\.sh)\/)/;

export interface SecretPolicy {
  readonly requiresLabel: boolean;
  /** True if a Cluster names the Secret as its `kubeConfigSecret`. */
  readonly isKubeconfig: (namespace: string, name: string) => Promise<boolean>;
}

/** Why no Notification may use a Secret; null if it may be used (docs/guide/security.md#secrets). */
export async function checkSecretPolicy(
  secret: RawObject,
  { requiresLabel, isKubeconfig }: SecretPolicy,
): Promise<SecretFinding | null> {
  const metadata = toObject(secret["metadata"]);
  if (toName(toObject(metadata["labels"])[secretLabel]).toLowerCase() === "true") return null;
  const namespace = toName(metadata["namespace"]);
  const name = toName(metadata["name"]);
  const type = toName(secret["type"]);
  const labelCommand = buildShellCommand(["kubectl", ...buildSecretLabelArgs({ namespace, name })]);
  const reserved = (found: string): SecretFinding => ({
    problem: "reserved",
    text: `${found}. Use a Secret created for this destination. To allow this Secret anyway, its owner must run: ${labelCommand}`,
  });
  if (reservedType.test(type)) return reserved(`has the type ${type}, which contains cluster credentials or values`);
  if (looksLikeKubeconfig(secret) || (await isKubeconfig(namespace, name))) return reserved("contains cluster credentials");
  return requiresLabel
    ? { problem: "unlabelled", text: `is not labeled for use by Signalman. To allow it, run: ${labelCommand}` }
    : null;
}

/** The kubectl arguments with which the owner of a Secret allows Signalman to use it. */
export function buildSecretLabelArgs({ namespace, name }: { namespace: string; name: string }): readonly ShellArgument[] {
  return ["label", "secret", name, { "--namespace": namespace }, `${secretLabel}=true`, { "--overwrite": true }];
}

/**
 * Rancher creates the Secret before Fleet's Cluster references it, and it can outlive that Cluster. No Cluster references
 * Harvester's kubeconfig Secrets.
 */
function looksLikeKubeconfig({ metadata, data }: RawObject): boolean {
  const isClusterOwner = ({ kind, apiVersion }: RawObject) => kind === "Cluster" && reservedType.test(toName(apiVersion));
  if (toArray(toObject(metadata)["ownerReferences"]).some((it) => isClusterOwner(toObject(it)))) return true;
  return Object.values(toObject(data)).some((it) => typeof it === "string" && containsKubeconfig(Buffer.from(it, "base64")));
}
