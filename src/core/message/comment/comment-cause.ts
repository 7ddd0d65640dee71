import { limits } from "../../limits.ts";
import { remedyAdvice, remedyPlace } from "../../verdict/failures/remedies.ts";
import { escapeMarkdown, fencedBlock } from "../../text/escape-markdown.ts";
import { clustersText, enumerated, movedOutText } from "../sentences/app-words.ts";
import { type CommentRow, waitOf } from "./comment-row.ts";
import { appsOfRow, gitRepoName, type RowNaming } from "./comment-words.ts";
import { cutToCause } from "../errors/cut-to-cause.ts";
import { errorBlock, errorLine } from "../errors/error-text.ts";
import { listNames } from "../sentences/names.ts";
import { workloadLink } from "../links/workload-link.ts";
import { retryAdvice } from "../sentences/failure-sentence.ts";
import { bundleCause, causeAbout, causeText, withoutTime } from "../sentences/cause-text.ts";
import { type Sentence, causeIn, writeSentence } from "../sentences/sentence.ts";
import { readFailureMessage } from "../../released/cause.ts";

/** About three lines of a comment. */
const causeMax = 240;

type Rows = [CommentRow, ...CommentRow[]];

/** What a note needs to know of the text above it. */
interface Above {
  readonly nameOf: RowNaming;
  /** The comment's first line. */
  readonly verdict: string;
}

/** The notes on why rows fail or wait, in Markdown. Rows with the same cause share a note. A note about all rows names no row. */
export function causeNotes(rows: readonly CommentRow[], { nameOf, verdict }: Above): string[] {
  const troubled = rows.filter((it) => whyOf(it) !== undefined);
  const alike = Map.groupBy(troubled, (it) =>
    JSON.stringify([it.state, it.isDrift, it.failed > 0, generalForms(it).map(formText).at(-1)]),
  );
  return [...alike.values()].map((same) => causeNote(same as Rows, same.length < rows.length ? nameOf : undefined, verdict));
}

/** One note: a title and the cause. The whole error follows in a folded block, if it says more than the cause. */
function causeNote(rows: Rows, nameOf: RowNaming | undefined, verdict: string): string {
  const [first] = rows;
  const title = titleOf(sumOf(rows), nameOf === undefined ? "" : ` in ${enumerated(rows.map(nameOf))}`);
  const forms = rows.map((it) => generalForms(it).map(formText));
  const form = generalForms(first).find((_, index) => forms.every((it) => it[index] === forms[0]?.[index]));
  const shared = aboutApps(form ?? { opening: "" }, first);
  const seenOn = [...new Set(rows.flatMap((it) => whyOf(it)?.cause?.seenOn ?? []))];
  const cause = formText(seenOn.length === 0 ? shared : withoutSaid(shared, { seenOn, rows, verdict, title }));
  const whole = first.state === "failed" ? errorBlock(first.failureMessage) : "";
  const said = cutToCause(causeOf(first) ?? "", causeMax);
  const advice = first.state === "failed" && first.failed === 0 ? retryAdvice(first.failureMessage) : "";
  const isAllSaid =
    whole === "" ||
    whole === said ||
    whole === `${errorOf(first).bundle}: ${said}` ||
    (seenOn.length > 0 && whole.endsWith(said));
  return [
    ...(first.state === "failed" || nameOf !== undefined ? [`**${escapeMarkdown(title)}**`] : []),
    `${quoted(cause)}\n`,
    ...workloadLink(first),
    ...(advice === "" ? [] : [`${advice}\n`]),
    ...(isAllSaid ? [] : [folded("The whole error", fencedBlock(whole))]),
    ...remedyNote(rows),
  ].join("\n");
}

interface Said {
  readonly seenOn: readonly string[];
  readonly rows: readonly CommentRow[];
  /** The comment's first line, in Markdown. */
  readonly verdict: string;
  readonly title?: string;
}

/** A Pod's cause without the names and the verb that the lines above it have said. */
function withoutSaid(sentence: Sentence, { seenOn, rows, verdict, title = "" }: Said): Sentence {
  const { opening, cause } = sentence;
  // A first line with several clusters does not say on which of them the Pods were read.
  const clusters = new Set(rows.flatMap((it) => it.apps?.clusters ?? []).map((it) => escapeMarkdown(it)));
  const wordsOf = (text: string) => text.split(/[\s,;:]+/);
  const words = new Set([...wordsOf(verdict).filter((it) => !clusters.has(it)), ...wordsOf(escapeMarkdown(title))]);
  const isSaid = (word: string) => words.has(escapeMarkdown(word));
  const { name = "", isCrashing = false } = (opening === "" && cause?.app === undefined && cause?.workload) || {};
  const isOwn = name !== "" && isSaid(name) && rows.every((row) => appsOfRow(row).apps.every((it) => it.name === name));
  const rest = isCrashing && !isSaid("crashes") ? { name: "", isCrashing } : undefined;
  const places = seenOn.every(isSaid) ? undefined : listNames(seenOn, seenOn.length);
  return { ...sentence, cause: cause && { ...cause, ...(isOwn && { workload: rest }), seenOn: places } };
}

/** Names the failed apps that the first line only counts. */
export function failedAppsNotes(rows: readonly CommentRow[]): string[] {
  const failed = rows.filter((it) => it.state === "failed" && it.by === undefined).map((it) => appsOfRow(it));
  const names = [...new Set(failed.flatMap((it) => it.apps.map((app) => app.name)))];
  const count = names.length + Math.max(0, ...failed.map((it) => it.more));
  return names.length <= limits.namesInDescriptionMax + 1
    ? []
    : [`Failed: ${escapeMarkdown(listNames(names, count, names.length))}\n`];
}

/** The notes on apps that were uninstalled because their folder moved out of the GitRepo's `paths`. */
export function moveNotes(rows: readonly CommentRow[]): string[] {
  const texts = rows.flatMap((row) => row.moves?.map((it) => movedOutText(it, gitRepoName(row))) ?? []);
  return [...new Set(texts)].map((it) => `> ${escapeMarkdown(it)}\n`);
}

/** The notes on what was wrong with a change that is no longer there, such as a change that failed and was reverted. */
export function formerCauseNotes(rows: readonly CommentRow[], verdict: string): string[] {
  const causes = rows.flatMap((it) => (it.formerCause ? aboutApps({ opening: "", cause: causeIn(it.formerCause) }, it) : []));
  return [...Map.groupBy(causes, (it) => formText(unseen(it)))].map(([text, same]) => {
    const seenOn = [...new Set(same.flatMap((it) => it.cause?.seenOn ?? []))];
    const shown = seenOn.length === 0 ? text : formText(withoutSaid(same[0] as Sentence, { seenOn, rows, verdict }));
    return `**What was wrong**\n${quoted(shown)}\n`;
  });
}

/** `2 clusters failed in prod: c1, c7`, as plain text. */
function titleOf({ state, failed, failedNames, isDrift, hasRun }: CommentRow, where: string): string {
  if (state !== "failed") return `${hasRun === true ? "Deployed, then crashing" : "Not deployed yet"}${where}`;
  if (failed === 0) return `Fleet could not apply this commit${where}`;
  const what = isDrift === true ? `Changed on ${clustersText(failed)}` : `${clustersText(failed)} failed`;
  return [what + where, listNames(failedNames, failed)].filter(Boolean).join(": ");
}

/** The cause as a Markdown quotation. Long lines wrap in a quotation, but not in a code block. */
export function quoted(cause: string): string {
  return `> ${escapeMarkdown(cutToCause(cause, causeMax))}`;
}

export function folded(summary: string, content: string): string {
  return `<details><summary>${summary}</summary>\n\n${content}\n\n</details>\n`;
}

/**
 * One row with the failed clusters of all rows. The targets of a GitRepo have different clusters, so their counts are added. Two
 * GitRepos may share clusters, so only the greatest sum counts.
 */
function sumOf(rows: Rows): CommentRow {
  const failedNames = [...new Set(rows.flatMap((it) => it.failedNames))];
  const ofGitRepos = [...Map.groupBy(rows, (it) => it.gitRepo).values()];
  const counts = ofGitRepos.map((same) => same.reduce((sum, it) => sum + it.failed, 0));
  return { ...rows[0], failedNames, failed: Math.max(failedNames.length, ...counts) };
}

function remedyNote(rows: Rows): string[] {
  const entries = rows.flatMap((row) =>
    (row.remedies ?? []).map((it) => `${escapeMarkdown(remedyPlace(it, gitRepoName(row)))}\n\n${fencedBlock(it.yaml, "yaml")}`),
  );
  return entries.length === 0
    ? []
    : [folded("If a controller owns these fields", [remedyAdvice, ...new Set(entries)].join("\n\n"))];
}

/** The notes on other apps that were failing. They explain why the commit's status is red although the row is green. */
export function neighbourNotes(rows: readonly CommentRow[], nameOf: RowNaming): string[] {
  const beside = rows.filter((it) => it.remarks?.failingBeside !== undefined);
  return [...Map.groupBy(beside, (it) => JSON.stringify(it.remarks?.failingBeside)).values()].map((same) => {
    const { count = 0, names = [] } = same[0]?.remarks?.failingBeside ?? {};
    const apps = names.map((it) => same[0]?.appNameOf?.(it) ?? it);
    const subject = `${listNames(apps, count)}${same.length === rows.length ? "" : ` in ${enumerated(same.map(nameOf))}`}`;
    return `ℹ️ ${escapeMarkdown(subject)}, which this pull request did not change, ${count === 1 ? "was" : "were"} not healthy at that time.\n`;
  });
}

/** Why the row fails or waits, as plain text; undefined if the row neither fails nor says what it waits for. */
export function causeOf(row: CommentRow): string | undefined {
  const why = whyOf(row);
  return why && formText(aboutApps(why, row));
}

function whyOf(row: CommentRow): Sentence | undefined {
  if (row.state !== "failed") return waitOf(row);
  const { bundle, message } = errorOf(row);
  const cause = bundle === "" ? causeIn(errorLine(message)) : bundleCause({ bundle, message });
  return { opening: "", cause: cause ?? { text: "Fleet gave no reason." } };
}

function aboutApps(sentence: Sentence, row: CommentRow): Sentence {
  const { apps: listed, more } = appsOfRow(row);
  return { ...sentence, cause: sentence.cause && causeAbout(sentence.cause, { listed, more: more || undefined }, row.appNameOf) };
}

function formText(sentence: Sentence): string {
  return sentence.opening === "" && sentence.cause ? causeText(sentence.cause) : writeSentence(sentence, limits.summaryMax);
}

function unseen(sentence: Sentence): Sentence {
  return { ...sentence, cause: sentence.cause && { ...sentence.cause, seenOn: undefined } };
}

/** The namespace in Kubernetes' name of a resource, `Deployment shop/web`. */
const resourceNamespace = /(?<=(?:^|: )[A-Z]\w{1,62} )[-a-z0-9]{1,63}\//;

/**
 * Four forms of the row's cause, from the exact one to the most general. Stages with the same trouble can then share a note,
 * although they differ in counts and clusters, in the start time, in a resource's namespace, and in the bundle's name.
 */
function generalForms(row: CommentRow): readonly Sentence[] {
  const exact = unseen(whyOf(row) ?? { opening: "" });
  if (exact.cause === undefined) return [exact, exact, exact, exact];
  const { bundle = "", cluster, text } = exact.cause;
  const isOwnBundle = cluster === undefined && `${bundle}-`.startsWith(`${gitRepoName(row)}-`);
  const timeless = { ...withoutTime(exact.cause), restarts: undefined };
  const anywhere = { ...timeless, text: text.replace(resourceNamespace, "") };
  const causes = [timeless, anywhere, isOwnBundle ? { ...anywhere, bundle: undefined } : anywhere];
  return [exact, ...causes.map((cause) => ({ ...(isOwnBundle ? { opening: "" } : exact), cause }))];
}

/** Splits the row's error into bundle and message. Only an error from a cluster begins with the name of its bundle. */
function errorOf({ failed, failureMessage }: CommentRow): { bundle: string; message: string } {
  return failed > 0 ? readFailureMessage(failureMessage) : { bundle: "", message: failureMessage };
}
