import type { DriftState, FailureOrigin } from "./failure-states.ts";

/** The cause of a failed rollout. It is in one state of `FailureOrigin`, and in one of `DriftState`. */
export type Failure = FailureFacts & FailureOrigin & DriftState;

/** What a failure has in every state. `clusters` is empty unless `kind` is "cluster". */
interface FailureFacts {
  readonly kind: "job" | "accepted" | "bundle" | "cluster" | "deadline" | "repository";
  /** The explanation for people, from Fleet's own message; truncated and untrusted. */
  readonly message: string;
  /**
   * At most `limits.listedClustersMax` entries: new problems first, then by severity, then by name; `ClusterCounts.failed` has
   * the count.
   */
  readonly clusters: readonly ClusterFailure[];
  /** The first few bundles that a failed Job had already deleted. */
  readonly uninstalled?: readonly string[];
  /** Set with "deadline" if Fleet's own controllers have not done their work. No app and no change is blamed for that. */
  readonly isStall?: true;
}

export interface ClusterFailure {
  readonly cluster: string;
  readonly bundle: string;
  readonly message: string;
}

/** The lines for a bundle's fleet.yaml that make Fleet ignore the fields in which its live resources differ (fleet-facts §2.1). */
export interface Remedy {
  readonly bundle: string;
  /** It has names and paths, and no values. */
  readonly yaml: string;
}
