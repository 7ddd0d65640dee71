import { mergeLocations } from "../../app/app-locations.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import type { NamedApp, NamedLocation } from "../../verdict/bundles/named-apps.ts";
import { formatAppWithVersion, joinWithAnd, listLocationNames, stripAppVersion } from "../sentences/app-text.ts";
import type { Statement } from "../sentences/statement.ts";
import { type CommentRow, getShownApps } from "./comment-row.ts";
import { getRowApps } from "./comment-names.ts";

interface AppWithLocation {
  readonly app: NamedApp;
  readonly on: NamedLocation | undefined;
}

/**
 * Merges rows that each cover part of a stage, and returns the apps and locations that one GitRepo with all those clusters would
 * show. For example, `prod (oslo)` and `prod (berlin)` become `prod` if those are all its clusters. `all` are the comment's rows.
 * Returns undefined if no row covers part of a stage, or if the locations cannot be merged.
 */
export function joinRowLocations(
  rows: readonly CommentRow[],
  all: readonly CommentRow[],
): Pick<Statement, "apps" | "places"> | undefined {
  if (rows.every((it) => it.apps?.on?.partly === undefined) && !haveSharedStage(rows, all)) return undefined;
  const joined: { app: NamedApp; places: readonly string[] }[] = [];
  for (const same of groupByApp(rows.flatMap(listAppsWithLocation))) {
    const app = same[0]?.app;
    const locations = same.flatMap((it) => it.on ?? []);
    if (app === undefined || locations.length < same.length) return undefined;
    const on = mergeLocations(app.isRemoved ? dropPartsOfWholeStages(locations) : locations);
    if (on === undefined) return undefined;
    joined.push({ app, places: listLocationNames(on) });
  }
  const places = joined[0]?.places ?? [];
  if (joined.every((it) => isSameValue(it.places, places))) return { apps: joined.map((it) => it.app), places };
  return { apps: joined.map((it) => ({ ...it.app, stage: joinWithAnd(it.places) })), places: [] };
}

/**
 * True if several of `rows` have the same app in the same stage, and no other row of `all` reports on their apps in those stages.
 */
function haveSharedStage(rows: readonly CommentRow[], all: readonly CommentRow[]): boolean {
  const listKeys = (row: CommentRow) =>
    listAppsWithLocation(row).flatMap(({ app, on }) => on?.stages.map((it) => `${app.name}\n${it}`) ?? []);
  const keys = rows.flatMap(listKeys);
  const distinct = new Set(keys);
  return distinct.size < keys.length && all.flatMap(listKeys).filter((it) => distinct.has(it)).length === keys.length;
}

/** Groups by app and version. A list that will be truncated has each app only once, or "and 4 more" would count versions. */
function groupByApp(all: readonly AppWithLocation[]): readonly (readonly AppWithLocation[])[] {
  const formatKey = (it: AppWithLocation) => formatAppWithVersion(it.app);
  const byVersion = Map.groupBy(all, formatKey);
  if (byVersion.size <= limits.namesInDescriptionMax) return [...byVersion.values()];
  const stripVersion = (it: AppWithLocation) => ({ ...it, app: stripAppVersion(it.app) });
  const byName = Map.groupBy(all, (it) => formatKey(stripVersion(it)));
  return [...byName.values()].map((same) => (new Set(same.map(formatKey)).size > 1 ? same.map(stripVersion) : same));
}

/** The last GitRepo that removes an app names the whole stage, which includes the parts that the earlier GitRepos named. */
function dropPartsOfWholeStages(all: readonly NamedLocation[]): readonly NamedLocation[] {
  const whole = new Set(
    all.flatMap(({ stages, partly = [] }) => stages.filter((name) => partly.every((it) => it.stage !== name))),
  );
  return all.map((on) => ({ ...on, partly: on.partly?.filter((it) => !whole.has(it.stage)) }));
}

function listAppsWithLocation(row: CommentRow): readonly AppWithLocation[] {
  const shown = getShownApps(row);
  const { apps, stage: rowStage } = getRowApps(row, shown);
  return (shown?.on === undefined ? apps : shown.listed).map(({ stage = rowStage, on = shown?.on, ...app }) => ({
    app,
    on: stage === "" ? on : { stages: [stage], count: 0, clusters: [] },
  }));
}
