import { type CauseParts, causePartsOf, errorOf } from "../../core/history/questions/cause-parts.ts";
import type { LeadRow } from "./lead-row.ts";
import type { Lead, LeadGroup } from "./views.ts";

/** With more apps than this, their cause would leave the first screen of a phone. */
const appsInGroupMax = 6;
const groupsMax = 20;

/** Puts the apps with the same fault together. A group stands where its first app would. */
export function groupedByFault(rows: readonly LeadRow[]): Lead {
  const groups = [...Map.groupBy(withStagesJoined(rows), (it) => causePartsOf(it).fault).values()];
  return { groups: groups.slice(0, groupsMax).map(shownGroup), moreCount: groups.slice(groupsMax).flat().length };
}

/** An app has one row for all stages in which it looks the same. */
function withStagesJoined(rows: readonly LeadRow[]): readonly LeadRow[] {
  const looksOf = ({ name, address, state, before, version, keepsVersion, cause, isUnchanged }: LeadRow) =>
    JSON.stringify([name, address.app, address.bundle, state, before, version, keepsVersion, cause, isUnchanged]);
  return [...Map.groupBy(rows, looksOf).values()].map((same) => ({
    ...(same[0] as LeadRow),
    stages: same.flatMap((it) => it.stages),
  }));
}

/** The group gives the fault, and before it what all its causes have there. Each app gives the rest of its own cause. */
function shownGroup(rows: readonly LeadRow[]): LeadGroup {
  const causes = rows.map(causePartsOf);
  const first = causes[0] as CauseParts;
  const sharesResource = causes.every((it) => it.resource === first.resource);
  const sharesOpening = sharesResource && causes.every((it) => it.opening === first.opening);
  const detailOf = ({ opening, resource, places }: CauseParts) => {
    const start = (sharesOpening ? "" : opening) + (sharesResource ? "" : resource);
    return [start.replace(/: $/, ""), places].filter(Boolean).join(", ");
  };
  const listed = rows.slice(0, appsInGroupMax);
  return {
    apps: listed.map((row, index) => {
      const { cause: _cause, causeFields: _fields, error: _error, ...app } = row;
      return { ...app, detail: detailOf(causes[index] as CauseParts) };
    }),
    count: rows.length,
    cause: (sharesOpening ? first.opening : "") + (sharesResource ? first.resource : "") + first.fault,
    errorLines: distinct(rows.map(errorOf)),
    error: distinct(listed.map((it) => it.error)).join("\n\n"),
  };
}

function distinct(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)].filter(Boolean);
}
