import { limits } from "../../limits.ts";
import type { NamedApp } from "../../verdict/bundles/named-apps.ts";
import { cut } from "../../text/cut.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import {
  type AppsInStage,
  appText,
  clustersText,
  enumerated,
  namedClusters,
  placeNames,
  withoutVersion,
} from "../sentences/app-words.ts";
import { type CommentRow, shownApps, waitOf } from "./comment-row.ts";
import { type RowNaming, appsOfRow, hasOneOwner, rowNaming, stageNaming } from "./comment-words.ts";
import { type VerdictKind, labelOf, verdictWords } from "../sentences/verdict-words.ts";
import { joinedRows } from "./joined-places.ts";
import { lowered } from "../../text/letter-case.ts";
import { companyText, rowVerdict, urgencyOf } from "./row-verdict.ts";
import { type Statement, statementText } from "../sentences/statement.ts";

/** What one row would say in the first line. */
interface Clause extends AppsInStage {
  readonly row: CommentRow;
  /** See `rowNaming`. */
  readonly name: string;
  readonly kind: VerdictKind;
  /** What follows the statement, in Markdown. */
  readonly rest: string;
}

/**
 * The first line of a comment, in Markdown: `✅ shop 2.4.1 is deployed to dev and test`. The line is made from the verdicts of the
 * most urgent rows, so it never says more than those rows do. It is green only if no change of the pull request is in trouble or
 * under way. `about` limits the line to some of the rows.
 */
export function verdictLine(rows: readonly CommentRow[], about = rows): string {
  const clauses = clausesOf(rows);
  const asked = new Set(about);
  const candidates = clauses.filter((it) => asked.has(it.row));
  const [first] = candidates.toSorted((one, other) => urgencyOf(one.row) - urgencyOf(other.row));
  if (first === undefined) return "Nothing is deployed";
  const alike = candidates.filter((it) => isAlike(it, first));
  const leading = alike.every(isStageInDoubt) ? alike : alike.filter((it) => !isStageInDoubt(it));
  const rest = leading.every((it) => it.rest === leading[0]?.rest) ? (leading[0]?.rest ?? "") : "";
  const statement = { ...statementOf(leading, clauses), ...(leading.every(isStageInDoubt) && { places: [] }) };
  const line = `${escapeMarkdown(statementText(statement))}${rest}`;
  const { icon } = verdictWords[first.kind];
  if (first.row.state !== "deployed") return `${icon} ${line}`;
  const open = clauses.filter((it) => it.row.state === "inProgress");
  if (open.length > 0) return `${verdictWords.underWay.icon} ${line}; ${escapeMarkdown(openText(open, clauses))}`;
  const namesOffline = rest !== "" && leading[0]?.row.detail?.kind === "offline";
  const lacksOffline = !namesOffline && rows.some((it) => it.changed && it.offline > 0);
  return `${icon} ${line}${lacksOffline ? "; some clusters are offline" : ""}`;
}

/** True if the stage runs the pull request's commit, but what has changed there may be another pull request's alone. */
function isStageInDoubt({ row, stage }: Clause): boolean {
  return row.state === "deployed" && row.sharedWith !== undefined && stage !== "";
}

function clausesOf(rows: readonly CommentRow[]): readonly Clause[] {
  const nameOf = rowNaming(rows);
  return rows.map((row) => {
    const verdict = rowVerdict(row);
    const { kind, start = "", rest = "" } = verdict;
    const said = verdictWords[kind].verb === undefined ? `: ${start}${labelOf(verdict)}` : rest;
    return { ...appsOfRow(row, shownApps(row)), row, name: nameOf(row), kind, rest: said + companyText(row) };
  });
}

function isSuccess({ kind }: Clause): boolean {
  return kind === "deployed" || kind === "deployedEarlier";
}

function isAlike(one: Clause, other: Clause): boolean {
  // A later edit in one stage does not take the other stages out of the first line.
  if (isSuccess(one)) return isSuccess(other);
  return one.kind === other.kind && (verdictWords[one.kind].verb !== undefined || one.rest === other.rest);
}

interface Placing {
  readonly placesOf: (clause: Clause) => readonly string[];
  readonly isOnClusters: boolean;
}

/**
 * One statement about the leading rows. "A and B in X and Y" claims all four pairs of app and place. If a pair is missing, the
 * statement is tried without versions. If a pair is still missing, the rows are named one by one.
 */
function statementOf(leading: readonly Clause[], all: readonly Clause[]): Statement {
  const [first] = leading as [Clause];
  const { kind, row, more, moreRemoved } = leading.find((it) => it.row.remarks?.changedSince !== undefined) ?? first;
  const prefix = prefixOf(row, leading);
  const rowsOf = (clauses: readonly Clause[]) => clauses.map((it) => it.row);
  const mayJoin = hasOneOwner(rowsOf(all)) && leading.every((it) => it.more === more);
  const joined = mayJoin ? joinedRows(rowsOf(leading), rowsOf(all)) : undefined;
  if (joined !== undefined) return { prefix, more, moreRemoved, kind, ...joined, isOnClusters: false };
  for (const shown of [(app: NamedApp) => app, withoutVersion])
    for (const { placesOf, isOnClusters } of placings(leading, all)) {
      const textOf = (app: NamedApp) => appText(shown(app));
      const apps = [...new Map(leading.flatMap((it) => it.apps.map((app) => [textOf(app), shown(app)] as const))).values()];
      const places = [...new Set(leading.flatMap(placesOf))];
      const pairs = leading.flatMap((it) => it.apps.flatMap((app) => placesOf(it).map((one) => `${textOf(app)}\n${one}`)));
      if (new Set(pairs).size === apps.length * places.length && leading.every((it) => it.more === more))
        return { prefix, apps, more, moreRemoved, kind, places: places.filter(Boolean), isOnClusters };
    }
  const nameOf = stageNaming(rowsOf(all));
  const apps = [{ name: "This pull request" }, ...(prefix === "" && isSuccess(first) ? removedApps(leading, nameOf) : [])];
  return { apps, more: 0, kind, places: leading.map((it) => nameOf(it.row)), isOnClusters: false };
}

/** The removed apps of rows that have different apps, each with its own places. */
function removedApps(leading: readonly Clause[], nameOf: RowNaming): readonly NamedApp[] {
  const found = leading.flatMap(({ row, apps, on }) =>
    apps
      .filter((it) => it.isRemoved)
      .map((app) => ({ app, place: app.stage ?? (on ? enumerated(placeNames(on)) : nameOf(row)) })),
  );
  return [...Map.groupBy(found, (it) => it.app.name).values()].flatMap((same) =>
    same.slice(0, 1).map(({ app }) => ({ ...app, stage: enumerated([...new Set(same.map((it) => it.place))]) })),
  );
}

/** The ways to say where the rows are, the best first: by stage, or if there is none, by the names or the number of clusters. */
function placings(leading: readonly Clause[], all: readonly Clause[]): readonly Placing[] {
  const placesOf = ({ on, stage }: Clause) => (on === undefined ? [stage] : placeNames(on));
  const wholePlacesOf = (it: Clause) => placesOf({ ...it, on: it.on && { ...it.on, partly: undefined } });
  // Apps that are in different places have those in their own texts.
  const isPlaced = (it: Clause) => it.stage !== "" || it.row.apps?.on !== undefined;
  const hasPlaces =
    leading.some((it) => it.row.apps?.on !== undefined) && leading.every(isPlaced) && areDistinct(all, wholePlacesOf);
  const isOnClusters = leading.every((it) => it.on?.stages.length === 0);
  return [...(hasPlaces ? [{ placesOf, isOnClusters }] : []), ...placingsOfRows(leading, all)];
}

/** For rows whose apps have no places of their own. */
function placingsOfRows(leading: readonly Clause[], all: readonly Clause[]): readonly Placing[] {
  const hasNoStage = all.every((it) => it.stage === "");
  const namesOf = ({ row }: Clause) => namedClusters(row.apps, concernedCount(row), row.total);
  const ownNamesOf = ({ row }: Clause) => namedClusters(row.apps, row.total, row.total);
  const hasNames = hasNoStage && leading.every((it) => namesOf(it).length > 0) && areDistinct(all, ownNamesOf);
  const byNames = hasNames ? [{ placesOf: namesOf, isOnClusters: true }] : [];
  const isDistinct = areDistinct(all, (it) => [it.stage]);
  if (!isDistinct || !hasNoStage)
    return [...byNames, { placesOf: (it) => [(isDistinct && it.stage) || it.name], isOnClusters: false }];
  const [counted = "", ...others] = new Set(leading.map((it) => clustersOf(it.row)));
  return [...byNames, { placesOf: () => [others.length === 0 ? counted : ""], isOnClusters: true }];
}

/**
 * True if app and place tell the rows apart. That fails, for example, if each cluster of a stage has its own GitRepo. The caller
 * then needs the rows' names.
 */
function areDistinct(clauses: readonly Clause[], placesOf: (clause: Clause) => readonly string[]): boolean {
  const keys = clauses.flatMap((clause) => {
    const apps = [...new Set(clause.apps.map((it) => `${it.name}\n${it.stage}`))];
    return apps.flatMap((app) => placesOf(clause).map((place) => `${app}\n${place}`));
  });
  return new Set(keys).size === keys.length && hasOneOwner(clauses.map((it) => it.row));
}

/** Some states describe only the change, and not the app: an app may run well after a revert. */
function prefixOf({ state, previewOf }: CommentRow, leading: readonly Clause[]): string {
  if (previewOf !== undefined) return "The preview of ";
  if (state === "replaced" && leading.every((it) => it.row.remarks?.isSuperseded !== true)) return "Part of this change to ";
  return ["reverted", "replaced", "unconfirmed", "rewritten"].includes(state) ? "This change to " : "";
}

/** The number of clusters that the row's state is true of. It is 0 if Fleet cannot apply the commit. */
function concernedCount(row: CommentRow): number {
  const { state, failed, ready, total } = row;
  if (state === "failed") return failed;
  if (state === "deployed") return ready;
  return waitOf(row) === undefined ? total : total - ready;
}

function clustersOf(row: CommentRow): string {
  return concernedCount(row) === 0 ? "" : clustersText(concernedCount(row), row.total);
}

/** `prod is deploying`. */
function openText(open: readonly Clause[], all: readonly Clause[]): string {
  const isByStage = new Set(all.map((it) => it.stage)).size === all.length;
  const subjects = open.map((it) => (isByStage && cut(it.stage, limits.nameInTextMax)) || it.name);
  const state = lowered(verdictWords[open.every((it) => waitOf(it.row) !== undefined) ? "waiting" : "underWay"].label);
  return `${enumerated(subjects)} ${subjects.length === 1 ? "is" : "are"} ${state}`;
}
