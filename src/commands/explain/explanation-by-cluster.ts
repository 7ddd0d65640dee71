import { summarizeError } from "../../core/message/errors/error-text.ts";
import type { ClusterVerdict } from "../../core/verdict/clusters/count-clusters.ts";
import { remedyAdvice, formatRemedyIntro } from "../../core/verdict/failures/remedies.ts";
import type { Reason } from "../../core/verdict/rollout.ts";
import type { Remedy } from "../../core/verdict/failures/failure.ts";
import { type ExplainContext, isCoveredByFailure, formatReasonLine, formatStateLine, formatPollingError } from "./explanation.ts";
import type { LiveVerdict } from "./verdicts.ts";
import { applyAppNamesToCause, formatCause } from "../../core/message/sentences/cause-text.ts";
import { parseCause } from "../../core/released/cause.ts";

export interface ExplanationByCluster {
  readonly commit: string;
  readonly verdict: string;
  /** Notes that apply to no single cluster. */
  readonly notes: readonly string[];
  /** `advice` explains when to use the YAML, and `place` where to put it. */
  readonly remedies: readonly (Remedy & { readonly advice: string; readonly place: string })[];
  /** Unhealthy clusters first. */
  readonly clusters: readonly (Omit<ClusterVerdict, "key" | "reasons"> & { readonly waitsFor: readonly string[] })[];
}

const statusOrder: readonly ClusterVerdict["status"][] = ["failed", "offline", "updating", "paused", "ready"];

/**
 * What `explain` prints, for the board: with every cluster, with the names of apps, and without the letters of the rule's parts.
 */
export function explainByCluster(
  { rollout, hasRun, listClusters }: LiveVerdict,
  context: Omit<ExplainContext, "hasRun">,
  getAppName: (bundle: string) => string | undefined,
): ExplanationByCluster {
  const { failure, gitRepo, key, waitingFor } = rollout;
  const { now } = context;
  const describeReason = (reason: Reason) =>
    formatReasonLine({ ...reason, bundle: getAppName(reason.bundle) ?? reason.bundle }, gitRepo, now);
  const cause = failure && formatCause(applyAppNamesToCause(parseCause(summarizeError(failure.message)), undefined, getAppName));
  // The page already shows since when an app has been failing. Without that time, clusters with the same failure have the same
  // line.
  const describeForCluster = (reason: Reason) =>
    describeReason({ ...reason, cluster: "", ...(hasFailed(reason) && { sinceMs: now }) });
  const hasFailed = ({ bundle, message }: Reason) =>
    message !== "" && failure?.clusters.some((it) => it.bundle === bundle) === true;
  const clusters = listClusters()
    .map(({ name, status, reasons }) => ({ name, status, waitsFor: reasons.map(describeForCluster) }))
    .sort(
      (one, other) =>
        statusOrder.indexOf(one.status) - statusOrder.indexOf(other.status) ||
        one.name.localeCompare(other.name, "en", { numeric: true }),
    );
  const names = new Set(clusters.map((it) => it.name));
  const others = waitingFor.filter((it) => !names.has(it.cluster) && !isCoveredByFailure(it, failure));
  const notes = [
    ...formatPollingError(rollout, now).map((it) => it.trim()),
    ...(failure?.clusters.length === 0 ? [`Cause: ${cause}`] : []),
    ...others.map((it) => `Waiting for: ${describeReason(it)}`),
  ];
  return {
    commit: key.commit,
    verdict: formatStateLine(rollout, { ...context, hasRun }),
    notes,
    remedies: (rollout.remedies ?? []).map((it) => ({ ...it, advice: remedyAdvice, place: formatRemedyIntro(it, gitRepo.name) })),
    clusters,
  };
}
