/** The content of one bundle that really runs on one cluster. */
export interface LiveContent {
  /** The content, rendered with the cluster's values. */
  readonly manifest: string;
  /** The commit that it was cloned from. */
  readonly sha: string;
  /** False while any of its resources is unhealthy. */
  readonly isHealthy: boolean;
  /**
   * How many Pods are available while it is unhealthy, as "1/2". `isError`: Kubernetes reports that they are below the minimum.
   */
  readonly pods?: { readonly available: string; readonly isError?: boolean } | undefined;
  /** False if a resource differs from the manifest, after a partial apply or a manual edit. */
  readonly isWhole: boolean;
  /** True if somebody has deleted its workload. It is then not whole. */
  readonly lacksWorkload?: boolean;
  /** True if another release has taken over one of its resources. It is then not whole. */
  readonly hasLostOwnership?: boolean;
  /** True if it has a suspended Job, which Fleet reports as not ready. Its workload may still serve requests. */
  readonly hasSuspendedJob?: boolean;
  /** When a story last changed it without a commit. Absent if it is as the agent applied it. */
  readonly touchedMs?: number;
}

/** `GitRepo namespace/name/bundle path` → what actually runs on one cluster; `revision` increases with every change. */
export class LiveContents extends Map<string, LiveContent> {
  revision = 0;

  override set(key: string, content: LiveContent): this {
    this.revision += 1;
    return super.set(key, content);
  }

  override delete(key: string): boolean {
    this.revision += 1;
    return super.delete(key);
  }
}
