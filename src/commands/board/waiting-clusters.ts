import type { ExplanationByCluster } from "../explain/explanation-by-cluster.ts";
import { errorSaidInLead, isSaidInLead } from "./said-in-lead.ts";
import type { RolloutView } from "./views.ts";

type Page = Pick<RolloutView, "lead">;
type Cluster = ExplanationByCluster["clusters"][number];

/** Clusters that wait for the same. */
interface Alike extends Pick<Cluster, "status" | "waitsFor"> {
  readonly names: readonly string[];
}

/** The clusters that are not ready, for a page that has given the causes above them. */
export function waitingClusters({ clusters }: Pick<ExplanationByCluster, "clusters">, page: Page): readonly Alike[] {
  const rows = new Map<string, Alike & { names: string[] }>();
  for (const { name, status, waitsFor: whole } of clusters.filter((it) => it.status !== "ready")) {
    const waitsFor = whole.map((it) => besideLead(it, page));
    const key = JSON.stringify([status, waitsFor]);
    const row = rows.get(key) ?? { names: [], status, waitsFor };
    row.names.push(name);
    rows.set(key, row);
  }
  return [...rows.values()];
}

/** The notes that do not repeat a cause of the lead. */
export function furtherNotes({ notes }: Pick<ExplanationByCluster, "notes">, page: Page): readonly string[] {
  return notes.filter((it) => !isSaidInLead(it, page.lead));
}

function besideLead(line: string, page: Page): string {
  const error = errorSaidInLead(line, page.lead);
  return error === undefined ? line : `${line.slice(0, line.indexOf(error)).replace(/: $/, "")} (see above)`.trim();
}
