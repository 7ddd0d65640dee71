import { type SourceTerms, gitTerms } from "../../fleet/helm-op.ts";
import { serializeCause } from "../../released/cause.ts";
import type { Reason } from "../rollout.ts";
import { type ReasonCode, reasonCodes } from "./reason-codes.ts";

/** The sentences that differ for a HelmOp, before and after the deadline. It has no Job and no branch. */
const helmOpSentences: Readonly<Partial<Record<ReasonCode, string>>> = {
  NoCommit: "Fleet has not seen a version yet",
  NotAccepted: "Fleet rejected the HelmOp",
  GenerationNotObserved: "Fleet has not processed the HelmOp's latest change",
  JobNotSeen: "Fleet has not created a Bundle for the version",
  Modified: "live resources differ from the version",
  NoBundles: "the version produced no bundles",
  BundlesElsewhere: "Bundle not found: it was deleted or is in another shard",
  NoTargets: "no cluster matches the HelmOp",
  BundleCommit: "the bundle is still on a different version",
  BundlePartitions: "Fleet has stopped at a partition and does not show whether the version changes this cluster",
  ClusterCommit: "the cluster's BundleDeployment is still on a different version",
};

function getSentences(code: ReasonCode, { source }: SourceTerms): { readonly sentence: string; readonly overdue: string } {
  const own = source === "HelmOp" ? helmOpSentences[code] : undefined;
  return own === undefined ? reasonCodes[code] : { sentence: own, overdue: own };
}

/** `shop-web on c7: the agent has not applied the new content`: one line without Fleet's own message. */
export function formatReasonSentence({ code, bundle, cluster }: Reason, terms = gitTerms): string {
  const about = [bundle, cluster].filter((it) => it !== "").join(" on ");
  return `${about === "" ? "" : `${about}: `}${getSentences(code, terms).sentence}`;
}

/**
 * `Fleet has not sent the change to the cluster (bundle shop-web, cluster c7)`. Names no duration, so that the text of a failure
 * stays the same and is reported once.
 */
export function formatOverdueSentence({ code, bundle, cluster, message }: Reason, terms = gitTerms): string {
  return serializeCause({ overdue: getSentences(code, terms).overdue, bundle, cluster, text: message });
}
