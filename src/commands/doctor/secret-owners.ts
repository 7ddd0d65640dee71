import { isFleetCredential } from "../../core/fleet/is-fleet-credential.ts";
import { projectObject } from "../../core/fleet/project.ts";
import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { type OrForbidden, type UserReader, forbidden, orEmpty } from "../../kubernetes/install/user-reader.ts";
import type { KubernetesResource } from "../../kubernetes/resource-path.ts";
import { resources } from "../../kubernetes/resources.ts";
import type { SecretName } from "../../secrets/secret-policy.ts";

/** Whose credentials a Secret contains. unknown: the user may not list the objects that could name it. */
export type SecretOwner = "fleet" | "cluster" | "none" | "unknown";

/**
 * Finds the Secrets that no remedy may label or change. A tenant can name any Secret of its namespace in a Notification, and
 * would get its values once an administrator has run the command.
 */
export class SecretOwnerFinder {
  readonly #reader: UserReader;
  readonly #lists = new Map<string, Promise<OrForbidden<readonly RawObject[]>>>();

  constructor(reader: UserReader) {
    this.#reader = reader;
  }

  async find(secret: SecretName): Promise<SecretOwner> {
    const { namespace } = secret;
    const [object, clusters, gitRepos, helmOps, restrictions, policies, scans] = await Promise.all([
      this.#reader.get(resources.secrets, secret),
      this.#listClusters(namespace),
      this.#list(resources.gitRepos, namespace),
      this.#list(resources.helmOps, namespace),
      this.#list(resources.gitRepoRestrictions, namespace),
      this.#list(resources.fleetPolicies, namespace),
      this.#list(resources.imageScans, namespace),
    ]);
    const sources = [
      ...orEmpty(gitRepos).map((it) => projectObject(it, { kind: "GitRepo" })),
      ...orEmpty(helmOps).map((it) => projectObject(it, { kind: "HelmOp" })),
    ].filter((it) => it?.kind === "GitRepo");
    const defaults = [...orEmpty(restrictions), ...orEmpty(policies)].flatMap(listPolicySecrets);
    const scanSecrets = orEmpty(scans).map((it) => toObject(toObject(it["spec"])["secretRef"])["name"]);
    if (isFleetCredential(sources, secret) || [...defaults, ...scanSecrets].includes(secret.name)) return "fleet";
    if (isKubeconfig(toObject(object)) || orEmpty(clusters).some((it) => isUsedByCluster(secret, it))) return "cluster";
    return [clusters, gitRepos, helmOps, restrictions, policies, scans].includes(forbidden) ? "unknown" : "none";
  }

  /** A Cluster can name a Secret in another namespace. */
  async #listClusters(namespace: string): Promise<OrForbidden<readonly RawObject[]>> {
    const all = await this.#list(resources.clusters, "");
    return all === forbidden ? await this.#list(resources.clusters, namespace) : all;
  }

  #list(resource: KubernetesResource, namespace: string): Promise<OrForbidden<readonly RawObject[]>> {
    const key = `${resource.plural}/${namespace}`;
    const list = this.#lists.get(key) ?? this.#reader.list(resource, { namespace });
    this.#lists.set(key, list);
    return list;
  }
}

/** The Secrets that a GitRepoRestriction or a Policy gives to GitRepos and HelmOps. Neither kind has a `spec`. */
function listPolicySecrets(policy: RawObject): readonly unknown[] {
  const fields = ["defaultClientSecretName", "allowedClientSecretNames", "defaultHelmSecretName", "allowedHelmSecretNames"];
  const parts = [policy, toObject(policy["gitRepo"]), toObject(policy["helmOp"])];
  return parts.flatMap((part) => fields.flatMap((it) => part[it]));
}

function isUsedByCluster({ namespace, name }: SecretName, { metadata, spec }: RawObject): boolean {
  const { kubeConfigSecret, kubeConfigSecretNamespace } = toObject(spec);
  return kubeConfigSecret === name && (kubeConfigSecretNamespace || toObject(metadata)["namespace"]) === namespace;
}

/** Rancher creates the Secret before Fleet's Cluster names it, and no Cluster names Harvester's. */
function isKubeconfig({ metadata, data }: RawObject): boolean {
  if (toArray(toObject(metadata)["ownerReferences"]).some((it) => toName(toObject(it)["kind"]) === "Cluster")) return true;
  const values = Object.values(toObject(data)).map((it) => Buffer.from(String(it), "base64").toString());
  return values.some((it) => /\bclusters"?:/.test(it) && /\busers"?:/.test(it));
}
