import type { BundleRecord } from "../fleet/record.ts";
import { type Broken, type Clause, broken, firstBroken } from "./clause.ts";

export interface BundleSubject {
  readonly bundle: BundleRecord;
  readonly commit: string;
}

/**
 * Rule B: a bundle has the commit, and Fleet's controller has processed it (fleet-facts §1.3). B alone is never enough: up to
 * Fleet 0.15 the status can describe the old content (W3).
 */
export const bundleClauses: readonly Clause<BundleSubject>[] = [
  {
    name: "notDeleting",
    broken: ({ bundle }) => (bundle.deleting ? broken("BundleDeleting") : null),
  },
  {
    name: "commit",
    broken: ({ bundle, commit }) => ((bundle.commit ?? commit) === commit ? null : broken("BundleCommit")),
  },
  {
    // Every edit of a HelmOp puts its range back into the Bundle. Fleet shows an error until the next poll resolves it.
    name: "version",
    broken: ({ bundle }) => (bundle.awaitsVersion === true ? broken("AwaitingVersion") : null),
  },
  {
    // A cluster that joins can break the targeting of a generation that was observed long ago (fleet-facts §2.2).
    name: "noError",
    broken: ({ bundle: { ready } }) =>
      ready?.status === "False" && ready.reason === "Error" && !summary.test(ready.message)
        ? broken("BundleError", ready.message)
        : null,
  },
  {
    name: "observedGeneration",
    broken: ({ bundle }) => (bundle.observedGeneration === bundle.generation ? null : broken("BundleNotObserved")),
  },
];

/** `NotReady(2) [Cluster …]`. After an error is over, its reason stays beside such a message until all clusters are ready. */
const summary = /^\w+\(\d+\)/;

/** The first thing that keeps a bundle from being current with the commit; null if nothing does. */
export function whyBundleNotCurrent(subject: BundleSubject, clauses = bundleClauses): Broken | null {
  return firstBroken(clauses, subject);
}
