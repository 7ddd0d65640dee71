import { type RawObject, listOf, nameOf, objectOf } from "../core/fleet/raw-value.ts";
import { type Argument, shellCommand } from "../core/text/shell-command.ts";
import { holdsKubeconfig } from "./holds-kubeconfig.ts";
import type { SecretFinding } from "./secret-missing-error.ts";

/** Whoever may change a Secret offers it to Signalman by setting this label to "true". */
export const secretLabel = "signalman.dev/secret";

/** The types that Kubernetes, Fleet, Rancher, Cluster API and Helm keep for themselves. */
const reservedType =
  /^(?:kubernetes\.io\/service-account-token$|(?:[^/]*\.)?(?:bootstrap\.kubernetes\.io|cattle\.io|cluster\.x-k8s\.io|helm\.sh)\/)/;

export interface SecretPolicy {
  readonly requiresLabel: boolean;
  /** True if a Cluster names the Secret as its `kubeConfigSecret`. */
  readonly isKubeconfig: (namespace: string, name: string) => Promise<boolean>;
}

/** Why no Notification may use a Secret; null if it may be used (docs/guide/security.md#secrets). */
export async function refusalOf(secret: RawObject, { requiresLabel, isKubeconfig }: SecretPolicy): Promise<SecretFinding | null> {
  const metadata = objectOf(secret["metadata"]);
  if (nameOf(objectOf(metadata["labels"])[secretLabel]).toLowerCase() === "true") return null;
  const [namespace, name, type] = [nameOf(metadata["namespace"]), nameOf(metadata["name"]), nameOf(secret["type"])];
  const offer = shellCommand(["kubectl", ...offerArguments({ namespace, name })]);
  const reserved = (found: string): SecretFinding => ({
    fault: "reserved",
    text: `${found}. Use a Secret created for this destination. To allow this Secret anyway, its owner must run: ${offer}`,
  });
  if (reservedType.test(type)) return reserved(`has the type ${type}, which contains cluster credentials or values`);
  if (looksLikeKubeconfig(secret) || (await isKubeconfig(namespace, name))) return reserved("contains cluster credentials");
  return requiresLabel ? { fault: "unlabelled", text: `is not labeled for use by Signalman. To allow it, run: ${offer}` } : null;
}

/** The arguments of kubectl with which the owner of a Secret offers it to Signalman. */
export function offerArguments({ namespace, name }: { readonly namespace: string; readonly name: string }): readonly Argument[] {
  return ["label", "secret", name, { "--namespace": namespace }, `${secretLabel}=true`, { "--overwrite": true }];
}

/** Rancher makes the Secret before Fleet's Cluster names it, and it can outlive that Cluster. No Cluster names Harvester's. */
function looksLikeKubeconfig({ metadata, data }: RawObject): boolean {
  const isOfCluster = ({ kind, apiVersion }: RawObject) => kind === "Cluster" && reservedType.test(nameOf(apiVersion));
  if (listOf(objectOf(metadata)["ownerReferences"]).some((it) => isOfCluster(objectOf(it)))) return true;
  return Object.values(objectOf(data)).some((it) => typeof it === "string" && holdsKubeconfig(Buffer.from(it, "base64")));
}
