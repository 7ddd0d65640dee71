import {
  stripCrashVerb,
  parseBundleCause,
  applyAppNamesToCause,
  formatCause,
  stripSeenOn,
  stripCauseTime,
} from "../sentences/cause-text.ts";
import { type CommentRow, getRowWait } from "./comment-row.ts";
import { type Sentence, parseOptionalCause, formatSentence } from "../sentences/sentence.ts";
import { summarizeError } from "../errors/error-text.ts";
import { limits } from "../../limits.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { getRowApps, getRowGitRepoName } from "./comment-names.ts";
import { formatCauseFirst } from "../sentences/cause-first.ts";
import { parseFailureMessage } from "../../released/cause.ts";

// Builds the cause that a comment quotes below its first line. Rows whose causes differ only in details share one note, which
// shows what they have in common. In a `Sentence` here, the prefix describes a wait, usually by counts such as `2/5 clusters
// ready`. It is "" for a failure, or if there is only a cause. `cause.seenOn` is the cluster whose Pods showed the cause.

/** Why the row fails or waits, as plain text; undefined if the row has not failed and has no reason for waiting. */
export function describeRowCause(row: CommentRow): string | undefined {
  const why = getRowCauseSentence(row);
  return why && formatCauseSentence(applyRowAppNames(why, row));
}

export function getRowCauseSentence(row: CommentRow): Sentence | undefined {
  if (row.state !== "failed") return getRowWait(row);
  const { bundle, message } = splitRowError(row);
  const cause = bundle === "" ? parseOptionalCause(summarizeError(message)) : parseBundleCause({ bundle, message });
  return { prefix: "", cause: cause ?? { text: "Fleet did not report a reason." } };
}

export function applyRowAppNames(sentence: Sentence, row: CommentRow): Sentence {
  const { apps: listed, more } = getRowApps(row);
  return {
    ...sentence,
    cause: sentence.cause && applyAppNamesToCause(sentence.cause, { listed, more: more || undefined }, row.getAppName),
  };
}

export function formatCauseSentence(sentence: Sentence): string {
  return sentence.prefix === "" && sentence.cause ? formatCause(sentence.cause) : formatSentence(sentence, limits.summaryMax);
}

export function stripSentenceSeenOn(sentence: Sentence): Sentence {
  return { ...sentence, cause: sentence.cause && stripSeenOn(sentence.cause) };
}

/** The namespace in Kubernetes' name of a resource, `Deployment shop/web`. */
const resourceNamespace = /(?<=(?:^|: )[A-Z]\w{1,62} )[-a-z0-9]{1,63}\//;

/**
 * Four forms of the row's cause, from the exact one to the most general. Stages with the same problem can then share a note,
 * although they differ in counts and clusters, in the start time, in a resource's namespace, and in the bundle's name.
 * A form that does not apply repeats the previous one, because `findSharedSentence` compares the rows' forms by index.
 */
export function listCauseForms(row: CommentRow): readonly Sentence[] {
  const exact = stripSentenceSeenOn(getRowCauseSentence(row) ?? { prefix: "" });
  if (exact.cause === undefined) return [exact, exact, exact, exact];
  const { bundle = "", cluster, text } = exact.cause;
  const isNamedAfterGitRepo = cluster === undefined && `${bundle}-`.startsWith(`${getRowGitRepoName(row)}-`);
  const causeWithoutTime = { ...stripCauseTime(exact.cause), restarts: undefined };
  const causeWithoutNamespace = { ...causeWithoutTime, text: text.replace(resourceNamespace, "") };
  if (!isNamedAfterGitRepo)
    return [exact, ...[causeWithoutTime, causeWithoutNamespace, causeWithoutNamespace].map((cause) => ({ ...exact, cause }))];
  // The Bundle `shop-dev-cart` is `shop-prod-cart` in another stage's GitRepo, so the last form omits it. These general forms
  // also omit the counts and the names of the clusters.
  const causes = [causeWithoutTime, causeWithoutNamespace, { ...causeWithoutNamespace, bundle: undefined }];
  return [exact, ...causes.map((cause) => ({ prefix: "", cause }))];
}

/** Splits the row's error into bundle and message. Only an error from a cluster begins with the name of its bundle. */
export function splitRowError({ failed, failureMessage }: CommentRow): { bundle: string; message: string } {
  return failed > 0 ? parseFailureMessage(failureMessage) : { bundle: "", message: failureMessage };
}

/** The most exact form of the cause that all these rows have. */
export function findSharedSentence(rows: readonly [CommentRow, ...CommentRow[]]): Sentence {
  const forms = rows.map((it) => listCauseForms(it).map(formatCauseSentence));
  const form = listCauseForms(rows[0]).find((_, index) => forms.every((it) => it[index] === forms[0]?.[index]));
  const sentences = rows.flatMap((it) => getRowCauseSentence(it) ?? []);
  const sentence = applyRowAppNames(form ?? { prefix: "" }, rows[0]);
  // The prefix holds the counts. A sentence without a prefix is not specific to one row, so it lists the clusters of all rows.
  const names = [...new Set(sentences.flatMap((it) => (it.prefix === "" ? (it.names ?? []) : [])))];
  return setSeenOn(sentence.prefix === "" ? { ...sentence, names, count: names.length } : sentence, sentences);
}

/**
 * Sets `seenOn` to the first cluster on which one of the causes in `sentences` was seen. A sentence without counts also lists the
 * other such clusters.
 */
export function setSeenOn(sentence: Sentence, sentences: readonly Sentence[]): Sentence {
  const clusters = [...new Set(sentences.flatMap((it) => it.cause?.seenOn ?? []))];
  const names = [...new Set([...(sentence.names ?? []), ...clusters])];
  const listed = sentence.prefix === "" && clusters.length > 1 && { names, count: names.length };
  return { ...sentence, ...listed, cause: sentence.cause && { ...sentence.cause, seenOn: clusters[0] } };
}

interface CauseContext {
  readonly rows: readonly CommentRow[];
  /** The lines above the cause, in Markdown. */
  readonly above: string;
}

/** The cause as plain text, without the verb and the clusters that the lines above it already mention. */
export function formatCauseForNote(sentence: Sentence, { rows, above }: CauseContext): string {
  const words = new Set(above.split(/[\s,;:]+/));
  const isMentioned = (word: string) => words.has(escapeMarkdown(word));
  const { cause, names = [] } = sentence;
  const isCrashMentioned = rows.every((row) => row.podFault === "crash");
  // With only one cluster, there is no need to state where the Pods were read.
  const isOnlyCluster = cause?.seenOn !== undefined && rows.length === 1 && rows[0]?.total === 1;
  const clusters = names.length === 0 && isOnlyCluster ? { names: [cause.seenOn], count: 1 } : { names };
  const shown = { ...sentence, ...clusters, cause: cause && isCrashMentioned ? stripCrashVerb(cause) : cause };
  return formatCauseFirst(shown, limits.summaryMax, clusters.names.filter(isMentioned));
}
