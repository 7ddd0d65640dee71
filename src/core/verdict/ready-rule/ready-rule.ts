import type { Clauses } from "./clause.ts";
import { type AppliedSubject, appliedClauses } from "./is-applied.ts";
import { type BundleSubject, bundleClauses } from "./is-bundle-current.ts";
import { type ConfirmedSubject, confirmedClauses } from "./is-confirmed.ts";
import { type ClusterSubject, clusterClauses } from "./is-deployed-on-cluster.ts";

/**
 * The conditions under which a commit is ready. Comments in core/verdict refer to them by the letters of fleet-facts §1.3.
 *
 * - `applied` (rule A): Fleet has written the commit's bundles.
 * - `confirmed`: the commit was still the branch's head after that.
 * - `bundle` (rule B): each bundle has the commit, and Fleet has passed it to all of its clusters.
 * - `cluster` (rule C): each cluster runs that content, and its resources are ready.
 */
export interface ReadyRule {
  readonly applied: Clauses<AppliedSubject>;
  readonly confirmed: Clauses<ConfirmedSubject>;
  readonly bundle: Clauses<BundleSubject>;
  readonly cluster: Clauses<ClusterSubject>;
}

export const readyRule: ReadyRule = {
  applied: appliedClauses,
  confirmed: confirmedClauses,
  bundle: bundleClauses,
  cluster: clusterClauses,
};
