import { joinedPlaces } from "../../app/placed-apps.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import type { NamedApp, NamedPlaces } from "../../verdict/bundles/named-apps.ts";
import { appText, enumerated, placeNames } from "../sentences/app-words.ts";
import type { Statement } from "../sentences/statement.ts";
import { type CommentRow, shownApps } from "./comment-row.ts";
import { appsOfRow } from "./comment-words.ts";

/**
 * The apps and places of rows that each have only a part of a stage, as one GitRepo with all those clusters would name them.
 * undefined if no row has such a part, or if the parts cannot be added up.
 */
export function joinedRows(rows: readonly CommentRow[]): Pick<Statement, "apps" | "places"> | undefined {
  if (rows.every((it) => it.apps?.on?.partly === undefined)) return undefined;
  const joined: { app: NamedApp; places: readonly string[] }[] = [];
  for (const same of Map.groupBy(rows.flatMap(placedAppsIn), (it) => appText(it.app)).values()) {
    const known = same.flatMap((it) => it.on ?? []);
    const on = known.length === same.length ? joinedPlaces(known) : undefined;
    if (on === undefined || same[0] === undefined) return undefined;
    joined.push({ app: same[0].app, places: placeNames(on) });
  }
  const places = joined[0]?.places ?? [];
  if (joined.every((it) => isSameValue(it.places, places))) return { apps: joined.map((it) => it.app), places };
  return { apps: joined.map((it) => ({ ...it.app, stage: enumerated(it.places) })), places: [] };
}

function placedAppsIn(row: CommentRow): readonly { app: NamedApp; on: NamedPlaces | undefined }[] {
  const shown = shownApps(row);
  const { apps, stage: ofRow } = appsOfRow(row, shown);
  return (shown?.on === undefined ? apps : shown.listed).map(({ stage = ofRow, on = shown?.on, ...app }) => ({
    app,
    on: stage === "" ? on : { stages: [stage], count: 0, clusters: [] },
  }));
}
