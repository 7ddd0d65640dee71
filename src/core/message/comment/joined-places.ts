import { joinedPlaces } from "../../app/placed-apps.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import type { NamedApp, NamedPlaces } from "../../verdict/bundles/named-apps.ts";
import { appText, enumerated, placeNames, withoutVersion } from "../sentences/app-words.ts";
import type { Statement } from "../sentences/statement.ts";
import { type CommentRow, shownApps } from "./comment-row.ts";
import { appsOfRow } from "./comment-words.ts";

interface PlacedApp {
  readonly app: NamedApp;
  readonly on: NamedPlaces | undefined;
}

/**
 * The apps and places of rows that each have only a part of a stage, as one GitRepo with all those clusters would name them.
 * `all` are the comment's rows. undefined if no row has such a part, or if the parts cannot be added up.
 */
export function joinedRows(
  rows: readonly CommentRow[],
  all: readonly CommentRow[],
): Pick<Statement, "apps" | "places"> | undefined {
  if (rows.every((it) => it.apps?.on?.partly === undefined) && !fillStagesTogether(rows, all)) return undefined;
  const joined: { app: NamedApp; places: readonly string[] }[] = [];
  for (const same of byApp(rows.flatMap(placedAppsIn))) {
    const known = same.flatMap((it) => it.on ?? []);
    const on = known.length === same.length ? joinedPlaces(same[0]?.app.isRemoved ? withVacatedStages(known) : known) : undefined;
    if (on === undefined || same[0] === undefined) return undefined;
    joined.push({ app: same[0].app, places: placeNames(on) });
  }
  const places = joined[0]?.places ?? [];
  if (joined.every((it) => isSameValue(it.places, places))) return { apps: joined.map((it) => it.app), places };
  return { apps: joined.map((it) => ({ ...it.app, stage: enumerated(it.places) })), places: [] };
}

/** True if several of the rows have an app in the same stage, and no other row says something else of their apps there. */
function fillStagesTogether(rows: readonly CommentRow[], all: readonly CommentRow[]): boolean {
  const keysOf = (row: CommentRow) =>
    placedAppsIn(row).flatMap(({ app, on }) => on?.stages.map((it) => `${app.name}\n${it}`) ?? []);
  const keys = rows.flatMap(keysOf);
  const distinct = new Set(keys);
  return distinct.size < keys.length && all.flatMap(keysOf).filter((it) => distinct.has(it)).length === keys.length;
}

/** Groups by app and version. A list that will be cut has each app only once, or "and 4 more" would count versions. */
function byApp(all: readonly PlacedApp[]): readonly (readonly PlacedApp[])[] {
  const textOf = (it: PlacedApp) => appText(it.app);
  const byVersion = Map.groupBy(all, textOf);
  if (byVersion.size <= limits.namesInDescriptionMax) return [...byVersion.values()];
  const bare = (it: PlacedApp) => ({ ...it, app: withoutVersion(it.app) });
  const byName = Map.groupBy(all, (it) => textOf(bare(it)));
  return [...byName.values()].map((same) => (new Set(same.map(textOf)).size > 1 ? same.map(bare) : same));
}

/** The last GitRepo that removes an app names the whole stage. That includes the parts which the earlier ones have named. */
function withVacatedStages(all: readonly NamedPlaces[]): readonly NamedPlaces[] {
  const whole = new Set(
    all.flatMap(({ stages, partly = [] }) => stages.filter((name) => partly.every((it) => it.stage !== name))),
  );
  return all.map((on) => ({ ...on, partly: on.partly?.filter((it) => !whole.has(it.stage)) }));
}

function placedAppsIn(row: CommentRow): readonly PlacedApp[] {
  const shown = shownApps(row);
  const { apps, stage: ofRow } = appsOfRow(row, shown);
  return (shown?.on === undefined ? apps : shown.listed).map(({ stage = ofRow, on = shown?.on, ...app }) => ({
    app,
    on: stage === "" ? on : { stages: [stage], count: 0, clusters: [] },
  }));
}
