import { errorLine } from "../../core/message/errors/error-text.ts";
import type { ClusterVerdict } from "../../core/verdict/clusters/count-clusters.ts";
import { remedyAdvice, remedyPlace } from "../../core/verdict/failures/remedies.ts";
import type { Reason, Remedy } from "../../core/verdict/rollout.ts";
import { type Explained, isInFailure, reasonLine, stateLine, unreadable } from "./explanation.ts";
import type { Verdict } from "./verdicts.ts";
import { causeAbout, causeText } from "../../core/message/sentences/cause-text.ts";
import { readCause } from "../../core/released/cause.ts";

export interface ExplanationByCluster {
  readonly commit: string;
  readonly verdict: string;
  /** What concerns no single cluster. */
  readonly notes: readonly string[];
  /** `advice` says when to use the lines, and `place` where. */
  readonly remedies: readonly (Remedy & { readonly advice: string; readonly place: string })[];
  /** Trouble first. */
  readonly clusters: readonly (Omit<ClusterVerdict, "key" | "reasons"> & { readonly waitsFor: readonly string[] })[];
}

const troubleFirst: readonly ClusterVerdict["status"][] = ["failed", "offline", "updating", "paused", "ready"];

/** What `explain` prints, for a page: with every cluster, with the names of apps, and without the letters of the rule's parts. */
export function explanationByCluster(
  { rollout, hasRun, eachCluster }: Verdict,
  known: Omit<Explained, "hasRun">,
  appNameOf: (bundle: string) => string | undefined,
): ExplanationByCluster {
  const { failure, gitRepo, key, waitingFor } = rollout;
  const { now } = known;
  const textOf = (reason: Reason) => reasonLine({ ...reason, bundle: appNameOf(reason.bundle) ?? reason.bundle }, gitRepo, now);
  const because = failure && causeText(causeAbout(readCause(errorLine(failure.message)), undefined, appNameOf));
  // The page says since when an app fails. Without that time, the clusters that fail alike have the same line.
  const lineOf = (reason: Reason) => textOf({ ...reason, cluster: "", ...(hasFailed(reason) && { sinceMs: now }) });
  const hasFailed = ({ bundle, message }: Reason) =>
    message !== "" && failure?.clusters.some((it) => it.bundle === bundle) === true;
  const clusters = eachCluster()
    .map(({ name, status, reasons }) => ({ name, status, waitsFor: reasons.map(lineOf) }))
    .sort(
      (one, other) =>
        troubleFirst.indexOf(one.status) - troubleFirst.indexOf(other.status) ||
        one.name.localeCompare(other.name, "en", { numeric: true }),
    );
  const names = new Set(clusters.map((it) => it.name));
  const others = waitingFor.filter((it) => !names.has(it.cluster) && !isInFailure(it, failure));
  const notes = [
    ...unreadable(rollout, now).map((it) => it.trim()),
    ...(failure?.clusters.length === 0 ? [`Cause: ${because}`] : []),
    ...others.map((it) => `Waiting for: ${textOf(it)}`),
  ];
  return {
    commit: key.commit,
    verdict: stateLine(rollout, { ...known, hasRun }),
    notes,
    remedies: (rollout.remedies ?? []).map((it) => ({ ...it, advice: remedyAdvice, place: remedyPlace(it, gitRepo.name) })),
    clusters,
  };
}
