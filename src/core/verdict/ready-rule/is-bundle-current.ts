import type { BundleRecord } from "../../fleet/bundle-record.ts";
import { type Clauses, newViolation } from "./clause.ts";

export interface BundleSubject {
  readonly bundle: BundleRecord;
  readonly commit: string;
}

/**
 * Rule B: a bundle has the commit, and Fleet's controller has processed it (fleet-facts §1.3). B alone is never enough: up to
 * Fleet 0.15 the status can describe the old content (§1.2, W3).
 */
export const bundleClauses: Clauses<BundleSubject> = {
  notDeleting: ({ bundle }) => (bundle.deleting ? newViolation("BundleDeleting") : null),
  commit: ({ bundle, commit }) => ((bundle.commit ?? commit) === commit ? null : newViolation("BundleCommit")),
  // Every edit of a HelmOp puts its version range back into the Bundle. Fleet shows an error until a poll resolves the range.
  version: ({ bundle }) => (bundle.awaitsVersion === true ? newViolation("AwaitingVersion") : null),
  // A cluster that joins can break the targeting of a generation that was observed long ago (fleet-facts §2.2).
  noError: ({ bundle: { ready } }) =>
    ready?.status === "False" && ready.reason === "Error" && !clusterSummary.test(ready.message)
      ? newViolation("BundleError", ready.message)
      : null,
  observedGeneration: ({ bundle }) =>
    bundle.observedGeneration === bundle.generation ? null : newViolation("BundleNotObserved"),
};

/**
 * Matches Fleet's summary of clusters, such as `NotReady(2) [Cluster …]`. After an error is over, the condition keeps the reason
 * `Error` with such a message until all clusters are ready.
 */
const clusterSummary = /^\w+\(\d+\)/;
