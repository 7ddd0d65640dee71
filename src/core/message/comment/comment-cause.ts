import { limits } from "../../limits.ts";
import { remedyAdvice, formatRemedyIntro } from "../../verdict/failures/remedies.ts";
import { escapeMarkdown, formatFencedBlock } from "../../text/escape-markdown.ts";
import { formatClusterCount, joinWithAnd, describeMovedFolder } from "../sentences/app-text.ts";
import type { CommentRow } from "./comment-row.ts";
import { getRowApps, getRowGitRepoName, type RowNamer } from "./comment-names.ts";
import { truncateError } from "../errors/truncate-error.ts";
import { formatErrorBlock } from "../errors/error-text.ts";
import { formatNameList } from "../sentences/names.ts";
import { formatWorkloadLink } from "../links/workload-link.ts";
import { getRetryAdvice } from "../sentences/failure-sentence.ts";
import { type Sentence, parseOptionalCause } from "../sentences/sentence.ts";
import { getRowVerdict } from "./row-verdict.ts";
import {
  applyRowAppNames,
  formatCauseForNote,
  describeRowCause,
  splitRowError,
  formatCauseSentence,
  listCauseForms,
  findSharedSentence,
  getRowCauseSentence,
  setSeenOn,
  stripSentenceSeenOn,
} from "./row-cause.ts";
import { type VerdictKind, verdictTexts } from "../sentences/verdict-labels.ts";
import { causeMax } from "../sentences/cause-first.ts";
import { formatSameCauseNote, type NonEmptyRows, type SharedCause, groupRowsByCause } from "./shared-causes.ts";

/** The parts of the comment above a note that the note's wording depends on. */
interface NoteContext {
  readonly getRowName: RowNamer;
  /** The text of the comment's first line. */
  readonly verdict: string;
}

/** The notes on why rows fail or wait, in Markdown. Rows with the same cause share a note. A note about all rows names no row. */
export function formatCauseNotes(rows: readonly CommentRow[], context: NoteContext): string[] {
  const rowsWithCause = rows.filter((it) => getRowCauseSentence(it) !== undefined);
  const groups = groupRowsByCause(rowsWithCause, formatMostGeneralCause, getNoteKind);
  return groups.map((it) => formatCauseNote(it, context, rows.length));
}

/** The cause without the details in which stages differ, such as its start time and a resource's namespace. */
function formatMostGeneralCause(row: CommentRow): string {
  return listCauseForms(row).map(formatCauseSentence).at(-1) ?? "";
}

/** Rows share a note only if they agree in these facts, which select its title (`formatNoteTitle`). */
function getNoteKind({ state, isDrift, failed }: CommentRow): string {
  const hasFailedClusters = failed > 0;
  return JSON.stringify([state, isDrift, hasFailedClusters]);
}

/**
 * Formats one note: the cause, and a title unless the first line already states what happened and where. The full error follows
 * in a collapsed block if it has more detail than the cause.
 */
function formatCauseNote(shared: SharedCause, { getRowName, verdict: firstLine }: NoteContext, rowCount: number): string {
  const rows: NonEmptyRows = [...shared.shown, ...shared.similar];
  const [first] = rows;
  const total = sumFailedClusters(rows);
  const shownTotal = sumFailedClusters(shared.shown);
  const where = rows.length < rowCount ? ` in ${joinWithAnd(rows.map(getRowName))}` : "";
  const needsTitle = where !== "" || doesTitleAddFacts(first, { total: total.failed, shown: shownTotal.failed });
  const title = needsTitle ? formatNoteTitle(total, where) : "";
  const clusters = first.state === "failed" ? { names: shownTotal.failedNames, count: shownTotal.failed } : {};
  const cause = formatCauseForNote(
    { ...findSharedSentence(shared.shown), ...clusters },
    { rows, above: `${firstLine} ${escapeMarkdown(title)}` },
  );
  // A failure without failed clusters means that Fleet could not apply the commit.
  const advice = first.state === "failed" && first.failed === 0 ? getRetryAdvice(first.failureMessage) : "";
  const fullError = getFullError(first);
  return [
    ...(title === "" ? [] : [`**${escapeMarkdown(title)}**`]),
    ...(cause === "" ? [] : [`> ${escapeMarkdown(cause)}\n`]),
    ...formatSameCauseNote(shared, getRowName),
    ...formatWorkloadLink(first),
    ...(advice === "" ? [] : [`${advice}\n`]),
    ...(fullError === "" ? [] : [formatDetailsBlock("Full error", formatFencedBlock(fullError))]),
    ...formatRemedyNote(rows),
  ].join("\n");
}

/**
 * For a note about all rows: true if its title says more than the comment's first line and the quoted cause do.
 * `failedClusters` has the counts for all rows of the note, and for the rows whose text it quotes.
 */
function doesTitleAddFacts(first: CommentRow, failedClusters: { readonly total: number; readonly shown: number }): boolean {
  // The title would only repeat the state, such as that the rows are waiting.
  if (first.state !== "failed") return false;
  // The title says "Fleet could not apply this commit".
  if (first.failed === 0) return true;
  // The quoted cause covers only some of the failed clusters, and the title counts all.
  if (failedClusters.shown !== failedClusters.total) return true;
  return !statedFailureKinds.has(getRowVerdict(first).kind);
}

/**
 * The verdicts for which the first line states the failure itself; "edited" is that of a row with `isDrift`. With "heldUp", for
 * example, the first line only says "is blocked".
 */
const statedFailureKinds: ReadonlySet<VerdictKind> = new Set<VerdictKind>(["failed", "edited"]);

/** Fleet's full message; "" if it adds nothing to the cause. */
function getFullError(row: CommentRow): string {
  const fullError = row.state === "failed" ? formatErrorBlock(row.failureMessage) : "";
  const shownCause = truncateError(describeRowCause(row) ?? "", causeMax);
  const isFromPods = getRowCauseSentence(row)?.cause?.seenOn !== undefined;
  const repeatsCause =
    fullError === shownCause ||
    fullError === `${splitRowError(row).bundle}: ${shownCause}` ||
    (isFromPods && fullError.endsWith(shownCause));
  return repeatsCause ? "" : fullError;
}

/** Names the failed apps that the first line only counts. */
export function formatFailedAppsNotes(rows: readonly CommentRow[]): string[] {
  // A failed row with `by` is only blocked by another change.
  const failed = rows.filter((it) => it.state === "failed" && it.by === undefined).map((it) => getRowApps(it));
  const names = [...new Set(failed.flatMap((it) => it.apps.map((app) => app.name)))];
  const count = names.length + Math.max(0, ...failed.map((it) => it.more));
  // `joinWithAnd` lists one name more than the limit, instead of ending with "and 1 more".
  return names.length <= limits.namesInDescriptionMax + 1
    ? []
    : [`Failed: ${escapeMarkdown(formatNameList(names, count, names.length))}\n`];
}

/** The notes on apps that were uninstalled because their folder moved out of the GitRepo's `paths`. */
export function formatMoveNotes(rows: readonly CommentRow[]): string[] {
  const texts = rows.flatMap((row) => row.moves?.map((it) => describeMovedFolder(it, getRowGitRepoName(row))) ?? []);
  return [...new Set(texts)].map((it) => `> ${escapeMarkdown(it)}\n`);
}

/** The notes on the errors of a change that is no longer deployed, such as a change that failed and was reverted. */
export function formatPreviousCauseNotes(rows: readonly CommentRow[], { getRowName, verdict: firstLine }: NoteContext): string[] {
  const rowsWithCause = rows.filter((it) => it.previousCause);
  const groups = groupRowsByCause(rowsWithCause, (it) => formatCauseSentence(stripSentenceSeenOn(buildPreviousSentence(it))));
  return groups.map((group) => {
    const sentence = setSeenOn(buildPreviousSentence(group.shown[0]), group.shown.map(buildPreviousSentence));
    const cause = formatCauseForNote(sentence, { rows, above: firstLine });
    return ["**Previous error**", `> ${escapeMarkdown(cause)}\n`, ...formatSameCauseNote(group, getRowName)].join("\n");
  });
}

function buildPreviousSentence(row: CommentRow): Sentence {
  return applyRowAppNames({ prefix: "", cause: parseOptionalCause(row.previousCause) }, row);
}

/** `2 clusters failed in prod: c1, c7`, as plain text. */
function formatNoteTitle({ state, failed, failedNames, isDrift, hasRun }: CommentRow, where: string): string {
  if (state !== "failed") return `${hasRun === true ? "Deployed, then crashing" : verdictTexts.waiting.label}${where}`;
  if (failed === 0) return `Fleet could not apply this commit${where}`;
  const what = isDrift === true ? verdictTexts.edited.label : `${formatClusterCount(failed)} failed`;
  return [what + where, formatNameList(failedNames, failed)].filter(Boolean).join(": ");
}

/** The cause as a Markdown quotation. Long lines wrap in a quotation, but not in a code block. */
export function formatQuotedCause(cause: string): string {
  return `> ${escapeMarkdown(truncateError(cause, causeMax))}`;
}

export function formatDetailsBlock(summary: string, content: string): string {
  return `<details><summary>${summary}</summary>\n\n${content}\n\n</details>\n`;
}

/**
 * One row with the failed clusters of all rows. The targets of a GitRepo have different clusters, so their counts are added. Two
 * GitRepos may share clusters, so only the greatest sum counts.
 */
function sumFailedClusters(rows: NonEmptyRows): CommentRow {
  const failedNames = [...new Set(rows.flatMap((it) => it.failedNames))];
  const rowsByGitRepo = [...Map.groupBy(rows, (it) => it.gitRepo).values()];
  const counts = rowsByGitRepo.map((same) => same.reduce((sum, it) => sum + it.failed, 0));
  return { ...rows[0], failedNames, failed: Math.max(failedNames.length, ...counts) };
}

function formatRemedyNote(rows: NonEmptyRows): string[] {
  const entries = rows.flatMap((row) =>
    (row.remedies ?? []).map(
      (it) => `${escapeMarkdown(formatRemedyIntro(it, getRowGitRepoName(row)))}\n\n${formatFencedBlock(it.yaml, "yaml")}`,
    ),
  );
  return entries.length === 0
    ? []
    : [formatDetailsBlock("If a controller owns these fields", [remedyAdvice, ...new Set(entries)].join("\n\n"))];
}

/** The notes on other apps that were failing. They explain why the commit's status is red although the row is green. */
export function formatOtherFailureNotes(rows: readonly CommentRow[], getRowName: RowNamer): string[] {
  const affected = rows.filter((it) => it.notes?.otherFailingApps !== undefined);
  return [...Map.groupBy(affected, (it) => JSON.stringify(it.notes?.otherFailingApps)).values()].map((same) => {
    const { count = 0, names = [] } = same[0]?.notes?.otherFailingApps ?? {};
    const apps = names.map((it) => same[0]?.getAppName?.(it) ?? it);
    const where = same.length === rows.length ? "" : ` in ${joinWithAnd(same.map(getRowName))}`;
    const subject = formatNameList(apps, count) + where;
    return `ℹ️ ${escapeMarkdown(subject)}, which this pull request did not change, ${count === 1 ? "was" : "were"} not healthy at that time.\n`;
  });
}
