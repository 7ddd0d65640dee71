import { limits } from "../../limits.ts";
import type { NamedApp } from "../../verdict/bundles/named-apps.ts";
import { truncate } from "../../text/truncate.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import {
  type AppsInStage,
  formatAppWithVersion,
  formatClusterCount,
  joinWithAnd,
  listNamedClusters,
  listLocationNames,
  stripAppVersion,
} from "../sentences/app-text.ts";
import { type CommentRow, getShownApps, getRowWait } from "./comment-row.ts";
import { type RowNamer, getRowApps, hasOneOwner, createRowNamer, createStageNamer } from "./comment-names.ts";
import { type VerdictKind, formatVerdictLabel, verdictTexts } from "../sentences/verdict-labels.ts";
import { joinRowLocations } from "./joined-locations.ts";
import { uncapitalize } from "../../text/letter-case.ts";
import { formatRelatedLandings, getRowVerdict, getRowUrgency } from "./row-verdict.ts";
import { type Statement, formatStatement } from "../sentences/statement.ts";

// A comment has a row for each GitRepo and target, and its first line summarizes them. The most urgent row decides the verdict,
// and the rows with that verdict are the "leading" rows. If shop is deployed to dev and has failed in test and prod, the last two
// lead, and the line is `shop failed in test and prod`.

/** One row's contribution to the first line. */
interface Clause extends AppsInStage {
  readonly row: CommentRow;
  /** See `createRowNamer`. */
  readonly name: string;
  readonly kind: VerdictKind;
  /** What follows the statement, in Markdown. */
  readonly rest: string;
}

/**
 * The first line of a comment, in Markdown: `✅ shop 2.4.1 is deployed to dev and test`. The line is built from the verdicts of
 * the most urgent rows, so it never claims more than those rows do. It is green only if none of the pull request's changes has a
 * problem or is in progress. `about` limits the line to some of the rows.
 */
export function formatVerdictLine(rows: readonly CommentRow[], about = rows): string {
  const clauses = buildClauses(rows);
  const selected = new Set(about);
  const candidates = clauses.filter((it) => selected.has(it.row));
  const [first] = candidates.toSorted((one, other) => getRowUrgency(one.row) - getRowUrgency(other.row));
  if (first === undefined) return "Nothing is deployed";
  const similar = candidates.filter((it) => hasSameVerdict(it, first));
  // Rows with an uncertain stage lead only if there are no others, and their stages are then not named.
  const leading = similar.every(isStageUncertain) ? similar : similar.filter((it) => !isStageUncertain(it));
  // A suffix such as ` by #2` is shown only if all leading rows have it.
  const rest = leading.every((it) => it.rest === leading[0]?.rest) ? (leading[0]?.rest ?? "") : "";
  const statement = { ...buildStatement(leading, clauses), ...(leading.every(isStageUncertain) && { places: [] }) };
  const line = `${escapeMarkdown(formatStatement(statement))}${rest}`;
  const { icon } = verdictTexts[first.kind];
  if (first.row.state !== "deployed") return `${icon} ${line}`;
  // A success must not hide that other rows are still deploying, or that clusters are offline.
  const inProgress = clauses.filter((it) => it.row.state === "inProgress");
  if (inProgress.length > 0)
    return `${verdictTexts.underWay.icon} ${line}; ${escapeMarkdown(formatInProgressText(inProgress, clauses))}`;
  const namesOffline = rest !== "" && leading[0]?.row.detail?.kind === "offline";
  const needsOfflineNote = !namesOffline && rows.some((it) => it.changed && it.offline > 0);
  return `${icon} ${line}${needsOfflineNote ? "; some clusters are offline" : ""}`;
}

/** True if the stage runs the pull request's commit, but the change there may come entirely from another pull request. */
function isStageUncertain({ row, stage }: Clause): boolean {
  return row.state === "deployed" && row.sharedWith !== undefined && stage !== "";
}

function buildClauses(rows: readonly CommentRow[]): readonly Clause[] {
  const getRowName = createRowNamer(rows);
  return rows.map((row) => {
    const verdict = getRowVerdict(row);
    const { kind, start = "", rest = "" } = verdict;
    const suffix = verdictTexts[kind].verb === undefined ? `: ${start}${formatVerdictLabel(verdict)}` : rest;
    return { ...getRowApps(row, getShownApps(row)), row, name: getRowName(row), kind, rest: suffix + formatRelatedLandings(row) };
  });
}

function isSuccess({ kind }: Clause): boolean {
  return kind === "deployed" || kind === "deployedEarlier";
}

function hasSameVerdict(one: Clause, other: Clause): boolean {
  // A later edit in one stage does not remove the other stages from the first line.
  if (isSuccess(one)) return isSuccess(other);
  // A verdict without a verb has its whole label in `rest`, so that text must be equal too.
  return one.kind === other.kind && (verdictTexts[one.kind].verb !== undefined || one.rest === other.rest);
}

interface LocationStyle {
  readonly getLocations: (clause: Clause) => readonly string[];
  readonly isOnClusters: boolean;
}

/** Builds one statement about the leading rows, in the first of three forms that is true for all of them. */
function buildStatement(leading: readonly Clause[], all: readonly Clause[]): Statement {
  const [first] = leading as [Clause];
  // If a later change edited this one in any stage, that row gives the verb: "was deployed".
  const { kind, row, more, moreRemoved } = leading.find((it) => it.row.notes?.changedSince !== undefined) ?? first;
  const prefix = getSubjectPrefix(row, leading);
  const toRows = (clauses: readonly Clause[]) => clauses.map((it) => it.row);
  const haveSameUnlistedCount = leading.every((it) => it.more === more);
  const mayJoin = hasOneOwner(toRows(all)) && haveSameUnlistedCount;
  // Several GitRepos share a stage: `prod (oslo)` and `prod (berlin)` are merged into `prod`.
  const joined = mayJoin ? joinRowLocations(toRows(leading), toRows(all)) : undefined;
  if (joined !== undefined) return { prefix, more, moreRemoved, kind, ...joined, isOnClusters: false };
  // Every app is in every location: `cart and pay are deployed to dev and prod`.
  const grid = findCompleteGrid(leading, all);
  if (grid !== undefined && haveSameUnlistedCount) return { prefix, more, moreRemoved, kind, ...grid };
  // The rows have different apps: `This pull request is deployed to dev and prod`.
  const getRowName = createStageNamer(toRows(all));
  const apps = [
    { name: "This pull request" },
    ...(prefix === "" && isSuccess(first) ? listRemovedApps(leading, getRowName) : []),
  ];
  return { apps, more: 0, kind, places: leading.map((it) => getRowName(it.row)), isOnClusters: false };
}

/**
 * "A and B in X and Y" implies all four pairs of app and location. Finds apps and locations for which the rows have every pair,
 * with the apps' versions if possible.
 */
function findCompleteGrid(
  leading: readonly Clause[],
  all: readonly Clause[],
): Pick<Statement, "apps" | "places" | "isOnClusters"> | undefined {
  for (const toShown of [(app: NamedApp) => app, stripAppVersion]) {
    const getKey = (app: NamedApp) => formatAppWithVersion(toShown(app));
    const apps = new Map(leading.flatMap((it) => it.apps).map((app) => [getKey(app), toShown(app)]));
    for (const { getLocations, isOnClusters } of listLocationStyles(leading, all)) {
      const locations = [...new Set(leading.flatMap(getLocations))];
      const pairs = leading.flatMap((it) => it.apps.flatMap((app) => getLocations(it).map((one) => `${getKey(app)}\n${one}`)));
      if (new Set(pairs).size === apps.size * locations.length)
        return { apps: [...apps.values()], places: locations.filter(Boolean), isOnClusters };
    }
  }
  return undefined;
}

/** The removed apps of rows that have different apps, each with its own locations. */
function listRemovedApps(leading: readonly Clause[], getRowName: RowNamer): readonly NamedApp[] {
  const found = leading.flatMap(({ row, apps, on }) =>
    apps
      .filter((it) => it.isRemoved)
      .map((app) => ({ app, location: app.stage ?? (on ? joinWithAnd(listLocationNames(on)) : getRowName(row)) })),
  );
  return [...Map.groupBy(found, (it) => it.app.name).values()].flatMap((same) =>
    same.slice(0, 1).map(({ app }) => ({ ...app, stage: joinWithAnd([...new Set(same.map((it) => it.location))]) })),
  );
}

/** The ways to name the rows' locations, best first: by stage or, if there is none, by the names or the number of clusters. */
function listLocationStyles(leading: readonly Clause[], all: readonly Clause[]): readonly LocationStyle[] {
  const getLocations = ({ on, stage }: Clause) => (on === undefined ? [stage] : listLocationNames(on));
  const getWholeStages = (it: Clause) => getLocations({ ...it, on: it.on && { ...it.on, partly: undefined } });
  // `row.apps.on` is tested because the clause has no `on` if its apps are in different locations. Each app then names its own.
  const hasLocation = (it: Clause) => it.stage !== "" || it.row.apps?.on !== undefined;
  const hasLocations =
    leading.some((it) => it.row.apps?.on !== undefined) && leading.every(hasLocation) && areDistinct(all, getWholeStages);
  const isOnClusters = leading.every((it) => it.on?.stages.length === 0);
  return [...(hasLocations ? [{ getLocations, isOnClusters }] : []), ...listRowLocationStyles(leading, all)];
}

/** For rows whose apps have no locations of their own. */
function listRowLocationStyles(leading: readonly Clause[], all: readonly Clause[]): readonly LocationStyle[] {
  const hasNoStage = all.every((it) => it.stage === "");
  const listAffectedNames = ({ row }: Clause) => listNamedClusters(row.apps, countAffectedClusters(row), row.total);
  const listAllNames = ({ row }: Clause) => listNamedClusters(row.apps, row.total, row.total);
  const hasNames = hasNoStage && leading.every((it) => listAffectedNames(it).length > 0) && areDistinct(all, listAllNames);
  const byNames = hasNames ? [{ getLocations: listAffectedNames, isOnClusters: true }] : [];
  // Two rows have the same app and stage, or different owners, so only the rows' names tell them apart.
  if (!areDistinct(all, (it) => [it.stage])) return [...byNames, { getLocations: (it) => [it.name], isOnClusters: false }];
  if (!hasNoStage) return [{ getLocations: (it) => [it.stage || it.name], isOnClusters: false }];
  // Without stages, the clusters are counted. The count is omitted if it differs between the rows.
  const [counted = "", ...others] = new Set(leading.map((it) => formatAffectedClusters(it.row)));
  return [...byNames, { getLocations: () => [others.length === 0 ? counted : ""], isOnClusters: true }];
}

/**
 * True if app and location identify each row. That fails, for example, if each cluster of a stage has its own GitRepo. The caller
 * then needs the rows' names.
 */
function areDistinct(clauses: readonly Clause[], getLocations: (clause: Clause) => readonly string[]): boolean {
  const keys = clauses.flatMap((clause) => {
    const apps = [...new Set(clause.apps.map((it) => `${it.name}\n${it.stage}`))];
    return apps.flatMap((app) => getLocations(clause).map((location) => `${app}\n${location}`));
  });
  return new Set(keys).size === keys.length && hasOneOwner(clauses.map((it) => it.row));
}

/** Some states describe only the change, and not the app: an app may be healthy after a revert. */
function getSubjectPrefix({ state, previewOf }: CommentRow, leading: readonly Clause[]): string {
  if (previewOf !== undefined) return "The preview of ";
  if (state === "replaced" && leading.every((it) => it.row.notes?.isSuperseded !== true)) return "Part of this change to ";
  return ["reverted", "replaced", "unconfirmed", "rewritten"].includes(state) ? "This change to " : "";
}

/** The number of clusters that the row's state applies to. It is 0 if Fleet cannot apply the commit. */
function countAffectedClusters(row: CommentRow): number {
  const { state, failed, ready, total } = row;
  if (state === "failed") return failed;
  if (state === "deployed") return ready;
  return getRowWait(row) === undefined ? total : total - ready;
}

function formatAffectedClusters(row: CommentRow): string {
  return countAffectedClusters(row) === 0 ? "" : formatClusterCount(countAffectedClusters(row), row.total);
}

/** `prod is deploying`. */
function formatInProgressText(open: readonly Clause[], all: readonly Clause[]): string {
  const isByStage = new Set(all.map((it) => it.stage)).size === all.length;
  const subjects = open.map((it) => (isByStage && truncate(it.stage, limits.nameInTextMax)) || it.name);
  const state = uncapitalize(verdictTexts[open.every((it) => getRowWait(it.row) !== undefined) ? "waiting" : "underWay"].label);
  return `${joinWithAnd(subjects)} ${subjects.length === 1 ? "is" : "are"} ${state}`;
}
