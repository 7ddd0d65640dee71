import { type CauseParts, splitCause, getCauseError } from "../../core/history/queries/cause-parts.ts";
import type { PageSummaryRow } from "./summary-row.ts";
import type { PageSummary, PageSummaryGroup } from "./views.ts";

/** More apps than this would push their cause off the first screen of a phone. */
const appsInGroupMax = 6;
const groupsMax = 20;

/** Groups the apps that have the same error. Each group takes the position of its first app. */
export function groupRowsByError(rows: readonly PageSummaryRow[]): PageSummary {
  const groups = [...Map.groupBy(mergeStageRows(rows), (it) => splitCause(it).problem).values()];
  return { groups: groups.slice(0, groupsMax).map(buildGroup), moreCount: groups.slice(groupsMax).flat().length };
}

/** An app has one row for all stages in which it looks the same. */
function mergeStageRows(rows: readonly PageSummaryRow[]): readonly PageSummaryRow[] {
  const getRowKey = ({ name, address, state, before, version, keepsVersion, cause, isUnchanged }: PageSummaryRow) =>
    JSON.stringify([name, address.app, address.bundle, state, before, version, keepsVersion, cause, isUnchanged]);
  return [...Map.groupBy(rows, getRowKey).values()].map((group) => ({
    ...(group[0] as PageSummaryRow),
    stages: group.flatMap((it) => it.stages),
  }));
}

/**
 * The group shows the error, preceded by the prefix and resource if all its causes share them. Each app shows the rest of its own
 * cause.
 */
function buildGroup(rows: readonly PageSummaryRow[]): PageSummaryGroup {
  const causes = rows.map(splitCause);
  const first = causes[0] as CauseParts;
  const sharesResource = causes.every((it) => it.resource === first.resource);
  const sharesPrefix = sharesResource && causes.every((it) => it.prefix === first.prefix);
  const formatDetail = ({ prefix, resource, places }: CauseParts) => {
    const start = (sharesPrefix ? "" : prefix) + (sharesResource ? "" : resource);
    return [start.replace(/: $/, ""), places].filter(Boolean).join(", ");
  };
  const listed = rows.slice(0, appsInGroupMax);
  return {
    apps: listed.map((row, index) => {
      const { cause: _cause, causeFields: _fields, error: _error, ...app } = row;
      return { ...app, detail: formatDetail(causes[index] as CauseParts) };
    }),
    count: rows.length,
    cause: (sharesPrefix ? first.prefix : "") + (sharesResource ? first.resource : "") + first.problem,
    errorLines: distinct(rows.map(getCauseError)),
    error: distinct(listed.map((it) => it.error)).join("\n\n"),
  };
}

function distinct(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)].filter(Boolean);
}
