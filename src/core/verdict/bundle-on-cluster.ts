import type { Stage } from "./stage.ts";
import type { TimedFlag } from "./tracking/health.ts";

/** One bundle on one cluster, as the readers of a verdict see it. */
export interface BundleOnCluster {
  readonly name: string;
  /** NAMESPACE/NAME of Fleet's Cluster. */
  readonly key: string;
  readonly stage: Stage;
  readonly status: "ready" | "updating" | "paused" | "offline" | "failed";
  readonly variant: string;
  readonly stagedDeploymentId: string;
  readonly resourceCount: number;
  /** Since when the bundle is healthy on the cluster, whichever commit its label names; Infinity if it is not. */
  readonly okMs: number;
  /** Since when all resources exist and are ready, even if some differ from git; Infinity if not, or if the agent is offline. */
  readonly runningSinceMs: number;
  /** What the agent reports as wrong, also within the grace period. Absent for a wait, and while the agent is offline. */
  readonly symptom?: "error" | "NotReady" | "Modified" | undefined;
  readonly outage: TimedFlag;
  /** See `getRelapseEndMs` in tracking/health.ts. */
  readonly crashLoopEndMs: number;
  /** Set while the bundle has too few Pods, and at least half still serve. `message` is Fleet's. */
  readonly reduced?: { readonly sinceMs: number; readonly message: string } | undefined;
}
