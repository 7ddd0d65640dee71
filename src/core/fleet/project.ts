import { projectBundleDeployment } from "./project-bundle-deployment.ts";
import { type BundleContentReader, projectBundle } from "./project-bundle.ts";
import { projectClusterGroup } from "./project-cluster-group.ts";
import { projectCluster } from "./project-cluster.ts";
import { projectGitRepo } from "./project-git-repo.ts";
import { projectHelmOp } from "./project-helm-op.ts";
import { projectJob } from "./project-job.ts";
import { type RawObject, toObject } from "./raw-value.ts";
import type { FleetObjectKind, FleetRecord } from "./record.ts";

const projections: Readonly<Record<FleetObjectKind, (object: RawObject, options: ProjectOptions) => FleetRecord | null>> = {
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
  /** Reads a Bundle's files (kubernetes/versions). Without it, Bundles have no versions, and all errors stay redacted. */
  readonly readContent?: BundleContentReader | undefined;
}

/**
 * Reduces a Kubernetes object to a record; null if its kind is not watched, it has no identity, or it is not Fleet's. For any
 * content, the function never throws and the result is bounded.
 */
export function projectObject(object: unknown, options: ProjectOptions = {}): FleetRecord | null {
  const raw = toObject(object);
  const kind = options.kind ?? raw["kind"];
  if (typeof kind !== "string" || !Object.hasOwn(projections, kind)) return null;
  return projections[kind as FleetObjectKind](raw, options);
}
