import type { ExplanationByCluster } from "../explain/explanation-by-cluster.ts";
import { findErrorInSummary, isShownInSummary } from "./shown-in-summary.ts";
import type { RolloutView } from "./views.ts";

type Page = Pick<RolloutView, "lead">;
type Cluster = ExplanationByCluster["clusters"][number];

/** Clusters that wait for the same things. */
interface ClusterRow extends Pick<Cluster, "status" | "waitsFor"> {
  readonly names: readonly string[];
}

/** The clusters that are not ready. Errors that the page's summary already shows are replaced by "(see above)". */
export function groupWaitingClusters({ clusters }: Pick<ExplanationByCluster, "clusters">, page: Page): readonly ClusterRow[] {
  const rows = new Map<string, ClusterRow & { names: string[] }>();
  for (const { name, status, waitsFor: reasons } of clusters.filter((it) => it.status !== "ready")) {
    const waitsFor = reasons.map((it) => shortenRepeatedError(it, page));
    const key = JSON.stringify([status, waitsFor]);
    const row = rows.get(key) ?? { names: [], status, waitsFor };
    row.names.push(name);
    rows.set(key, row);
  }
  return [...rows.values()];
}

/** The notes that do not repeat a cause in the summary. */
export function omitRepeatedNotes({ notes }: Pick<ExplanationByCluster, "notes">, page: Page): readonly string[] {
  return notes.filter((it) => !isShownInSummary(it, page.lead));
}

function shortenRepeatedError(line: string, page: Page): string {
  const error = findErrorInSummary(line, page.lead);
  return error === undefined ? line : `${line.slice(0, line.indexOf(error)).replace(/: $/, "")} (see above)`.trim();
}
