import type { ChangeLog } from "./change-log.ts";
import type { EndedJobs } from "./job-index.ts";
import type { ClusterRecord, GitRepoRecord, JobRecord } from "./record.ts";
import type { BundleDeploymentRecord, BundleRecord, DeploymentLocation } from "./bundle-record.ts";

/** All records of one GitRepo. The collections are live: read them before the next `Inventory.apply`, and do not keep them. */
export interface GitRepoView {
  readonly gitRepo: GitRepoRecord;
  /** The Jobs that the GitRepo owns, by uid. */
  readonly jobs: ReadonlyMap<string, JobRecord>;
  readonly endedJobs: EndedJobs;
  /** By uid. */
  readonly bundles: ReadonlyMap<string, BundleRecord>;
  readonly bundleDeployments: ReadonlyMap<string, BundleDeploymentRecord>;
  /** Logs the uid of each Bundle and BundleDeployment that was added, changed or deleted. */
  readonly changes: Pick<ChangeLog, "version" | "getChangesSince">;
  /** The cluster of a BundleDeployment; null if it is not known (yet). */
  getCluster(deployment: DeploymentLocation): ClusterRecord | null;
  /** The clusters that the GitRepo could target: all in the platform's namespaces, and in those that it is seen to target. */
  clusters(): Iterable<ClusterRecord>;
}
