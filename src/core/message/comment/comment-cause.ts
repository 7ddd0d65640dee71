import { limits } from "../../limits.ts";
import { remedyAdvice, remedyPlace } from "../../verdict/failures/remedies.ts";
import { escapeMarkdown, fencedBlock } from "../../text/escape-markdown.ts";
import { clustersText, enumerated, movedOutText } from "../sentences/app-words.ts";
import type { CommentRow } from "./comment-row.ts";
import { appsOfRow, gitRepoName, type RowNaming } from "./comment-words.ts";
import { cutToCause } from "../errors/cut-to-cause.ts";
import { errorBlock } from "../errors/error-text.ts";
import { listNames } from "../sentences/names.ts";
import { workloadLink } from "../links/workload-link.ts";
import { retryAdvice } from "../sentences/failure-sentence.ts";
import { type Sentence, causeIn } from "../sentences/sentence.ts";
import { rowVerdict } from "./row-verdict.ts";
import {
  aboutApps,
  belowText,
  causeOf,
  errorOf,
  formText,
  generalForms,
  sharedSentence,
  whyOf,
  withSeenOn,
  withoutCluster,
} from "./row-cause.ts";
import { type VerdictKind, verdictWords } from "../sentences/verdict-words.ts";
import { causeMax } from "../sentences/cause-first.ts";
import { alikeNote, type Rows, type SharedCause, sharedCauses } from "./shared-causes.ts";

/** What a note needs to know of the text above it. */
interface Above {
  readonly nameOf: RowNaming;
  /** The comment's first line. */
  readonly verdict: string;
}

/** The notes on why rows fail or wait, in Markdown. Rows with the same cause share a note. A note about all rows names no row. */
export function causeNotes(rows: readonly CommentRow[], above: Above): string[] {
  const troubled = rows.filter((it) => whyOf(it) !== undefined);
  return sharedCauses(
    troubled,
    (it) => generalForms(it).map(formText).at(-1) ?? "",
    (it) => JSON.stringify([it.state, it.isDrift, it.failed > 0]),
  ).map((it) => causeNote(it, above, rows.length));
}

/**
 * One note: the cause, and a title unless the first line has said what happened where. Full error follows in a folded block,
 * if it says more than the cause.
 */
function causeNote(shared: SharedCause, { nameOf, verdict }: Above, rowCount: number): string {
  const rows: Rows = [...shared.shown, ...shared.alike];
  const [first] = rows;
  const [sum, ofShown] = [sumOf(rows), sumOf(shared.shown)];
  const hasAllClusters = first.failed > 0 && ofShown.failed === sum.failed;
  const isTold = first.state !== "failed" || (hasAllClusters && ownFailures.has(rowVerdict(first).kind));
  const where = rows.length < rowCount ? ` in ${enumerated(rows.map(nameOf))}` : "";
  const title = where === "" && isTold ? "" : titleOf(sum, where);
  const clusters = first.state === "failed" ? { names: ofShown.failedNames, count: ofShown.failed } : {};
  const cause = belowText(
    { ...sharedSentence(shared.shown), ...clusters },
    { rows, above: `${verdict} ${escapeMarkdown(title)}` },
  );
  const advice = first.state === "failed" && first.failed === 0 ? retryAdvice(first.failureMessage) : "";
  const whole = wholeErrorOf(first);
  return [
    ...(title === "" ? [] : [`**${escapeMarkdown(title)}**`]),
    ...(cause === "" ? [] : [`> ${escapeMarkdown(cause)}\n`]),
    ...alikeNote(shared, nameOf),
    ...workloadLink(first),
    ...(advice === "" ? [] : [`${advice}\n`]),
    ...(whole === "" ? [] : [folded("Full error", fencedBlock(whole))]),
    ...remedyNote(rows),
  ].join("\n");
}

const ownFailures: ReadonlySet<VerdictKind> = new Set<VerdictKind>(["failed", "edited"]);

/** Fleet's whole message; "" if the cause says it all. */
function wholeErrorOf(row: CommentRow): string {
  const whole = row.state === "failed" ? errorBlock(row.failureMessage) : "";
  const said = cutToCause(causeOf(row) ?? "", causeMax);
  const isOfPods = whyOf(row)?.cause?.seenOn !== undefined;
  return whole === said || whole === `${errorOf(row).bundle}: ${said}` || (isOfPods && whole.endsWith(said)) ? "" : whole;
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
export function formerCauseNotes(rows: readonly CommentRow[], { nameOf, verdict }: Above): string[] {
  const troubled = rows.filter((it) => it.formerCause);
  return sharedCauses(troubled, (it) => formText(withoutCluster(formerSentence(it)))).map((it) => {
    const cause = belowText(withSeenOn(formerSentence(it.shown[0]), it.shown.map(formerSentence)), { rows, above: verdict });
    return ["**Previous error**", `> ${escapeMarkdown(cause)}\n`, ...alikeNote(it, nameOf)].join("\n");
  });
}

function formerSentence(row: CommentRow): Sentence {
  return aboutApps({ opening: "", cause: causeIn(row.formerCause) }, row);
}

/** `2 clusters failed in prod: c1, c7`, as plain text. */
function titleOf({ state, failed, failedNames, isDrift, hasRun }: CommentRow, where: string): string {
  if (state !== "failed") return `${hasRun === true ? "Deployed, then crashing" : verdictWords.waiting.label}${where}`;
  if (failed === 0) return `Fleet could not apply this commit${where}`;
  const what = isDrift === true ? verdictWords.edited.label : `${clustersText(failed)} failed`;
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
