import { SecretValueUsers } from "./errors/error-source.ts";
import { projectBundleDeployment } from "./project-bundle-deployment.ts";
import { type ContentOf, projectBundle } from "./project-bundle.ts";
import { projectClusterGroup } from "./project-cluster-group.ts";
import { projectCluster } from "./project-cluster.ts";
import { projectGitRepo } from "./project-git-repo.ts";
import { projectHelmOp } from "./project-helm-op.ts";
import { projectJob } from "./project-job.ts";
import { type RawObject, objectOf } from "./raw-value.ts";
import type { FleetObjectKind, FleetRecord } from "./record.ts";

type Known = ProjectOptions & { readonly hasSecretValues: boolean };

const projections: Readonly<Record<FleetObjectKind, (object: RawObject, known: Known) => FleetRecord | null>> = {
  GitRepo: (object) => projectGitRepo(object),
  HelmOp: projectHelmOp,
  Job: projectJob,
  Bundle: projectBundle,
  BundleDeployment: projectBundleDeployment,
  Cluster: projectCluster,
  ClusterGroup: projectClusterGroup,
};

export interface ProjectOptions {
  /** Needed for the items of a list, which have no `kind`. Default: the object's own `kind`. */
  readonly kind?: FleetObjectKind | undefined;
  /** Fleet's `agentCheckinInterval`, which is in no watched object; absent: Fleet's default. */
  readonly checkinIntervalMs?: number | undefined;
  /** Remembers from earlier objects which errors may quote a Secret. A caller that reads errors shares one for all kinds. */
  readonly secretValueUsers?: SecretValueUsers | undefined;
  /** Reads a Bundle's files (kubernetes/versions). Without it, Bundles have no versions. */
  readonly contentOf?: ContentOf | undefined;
}

/**
 * Reduces a Kubernetes object to a record; null if its kind is not watched, it has no identity, or it is not Fleet's. For any
 * content, the function never throws and the result is bounded.
 */
export function project(object: unknown, options: ProjectOptions = {}): FleetRecord | null {
  const raw = objectOf(object);
  const wanted = options.kind ?? raw["kind"];
  if (typeof wanted !== "string" || !Object.hasOwn(projections, wanted)) return null;
  const hasSecretValues = (options.secretValueUsers ?? new SecretValueUsers()).follow(wanted, raw);
  return projections[wanted as FleetObjectKind](raw, { ...options, hasSecretValues });
}
