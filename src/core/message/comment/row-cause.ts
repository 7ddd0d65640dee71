import type { CommentRow } from "./comment-row.ts";
import { belowCrash, bundleCause, causeAbout, causeText, unseen, withoutTime } from "../sentences/cause-text.ts";
import { waitOf } from "./comment-row.ts";
import { type Sentence, causeIn, writeSentence } from "../sentences/sentence.ts";
import { errorLine } from "../errors/error-text.ts";
import { limits } from "../../limits.ts";
import { escapeMarkdown } from "../../text/escape-markdown.ts";
import { appsOfRow, gitRepoName } from "./comment-words.ts";
import { writeCauseFirst } from "../sentences/cause-first.ts";
import { readFailureMessage } from "../../released/cause.ts";

/** Why the row fails or waits, as plain text; undefined if the row neither fails nor says what it waits for. */
export function causeOf(row: CommentRow): string | undefined {
  const why = whyOf(row);
  return why && formText(aboutApps(why, row));
}

export function whyOf(row: CommentRow): Sentence | undefined {
  if (row.state !== "failed") return waitOf(row);
  const { bundle, message } = errorOf(row);
  const cause = bundle === "" ? causeIn(errorLine(message)) : bundleCause({ bundle, message });
  return { opening: "", cause: cause ?? { text: "Fleet did not report a reason." } };
}

export function aboutApps(sentence: Sentence, row: CommentRow): Sentence {
  const { apps: listed, more } = appsOfRow(row);
  return { ...sentence, cause: sentence.cause && causeAbout(sentence.cause, { listed, more: more || undefined }, row.appNameOf) };
}

export function formText(sentence: Sentence): string {
  return sentence.opening === "" && sentence.cause ? causeText(sentence.cause) : writeSentence(sentence, limits.summaryMax);
}

export function withoutCluster(sentence: Sentence): Sentence {
  return { ...sentence, cause: sentence.cause && unseen(sentence.cause) };
}

/** The namespace in Kubernetes' name of a resource, `Deployment shop/web`. */
const resourceNamespace = /(?<=(?:^|: )[A-Z]\w{1,62} )[-a-z0-9]{1,63}\//;

/**
 * Four forms of the row's cause, from the exact one to the most general. Stages with the same trouble can then share a note,
 * although they differ in counts and clusters, in the start time, in a resource's namespace, and in the bundle's name.
 */
export function generalForms(row: CommentRow): readonly Sentence[] {
  const exact = withoutCluster(whyOf(row) ?? { opening: "" });
  if (exact.cause === undefined) return [exact, exact, exact, exact];
  const { bundle = "", cluster, text } = exact.cause;
  const isOwnBundle = cluster === undefined && `${bundle}-`.startsWith(`${gitRepoName(row)}-`);
  const timeless = { ...withoutTime(exact.cause), restarts: undefined };
  const anywhere = { ...timeless, text: text.replace(resourceNamespace, "") };
  const causes = [timeless, anywhere, isOwnBundle ? { ...anywhere, bundle: undefined } : anywhere];
  return [exact, ...causes.map((cause) => ({ ...(isOwnBundle ? { opening: "" } : exact), cause }))];
}

/** Splits the row's error into bundle and message. Only an error from a cluster begins with the name of its bundle. */
export function errorOf({ failed, failureMessage }: CommentRow): { bundle: string; message: string } {
  return failed > 0 ? readFailureMessage(failureMessage) : { bundle: "", message: failureMessage };
}

/** The most exact form of the cause that all these rows have. */
export function sharedSentence(rows: readonly [CommentRow, ...CommentRow[]]): Sentence {
  const forms = rows.map((it) => generalForms(it).map(formText));
  const form = generalForms(rows[0]).find((_, index) => forms.every((it) => it[index] === forms[0]?.[index]));
  const each = rows.flatMap((it) => whyOf(it) ?? []);
  const sentence = aboutApps(form ?? { opening: "" }, rows[0]);
  // Without counts, nothing ties the sentence to one row, so it has the clusters of all.
  const names = [...new Set(each.flatMap((it) => (it.opening === "" ? (it.names ?? []) : [])))];
  return withSeenOn(sentence.opening === "" ? { ...sentence, names, count: names.length } : sentence, each);
}

/** The sentence with the first cluster on which a cause of `each` was seen. Without counts, it lists the other such clusters. */
export function withSeenOn(sentence: Sentence, each: readonly Sentence[]): Sentence {
  const clusters = [...new Set(each.flatMap((it) => it.cause?.seenOn ?? []))];
  const names = [...new Set([...(sentence.names ?? []), ...clusters])];
  const listed = sentence.opening === "" && clusters.length > 1 && { names, count: names.length };
  return { ...sentence, ...listed, cause: sentence.cause && { ...sentence.cause, seenOn: clusters[0] } };
}

interface Surroundings {
  readonly rows: readonly CommentRow[];
  /** The lines above the cause, in Markdown. */
  readonly above: string;
}

/** The cause as plain text, without the verb and the clusters that the lines above it have said. */
export function belowText(sentence: Sentence, { rows, above }: Surroundings): string {
  const words = new Set(above.split(/[\s,;:]+/));
  const isSaid = (word: string) => words.has(escapeMarkdown(word));
  const { cause, names = [] } = sentence;
  const isCrashSaid = rows.every((row) => row.podFault === "crash");
  // With only one cluster, nothing needs to say on which of them the Pods were read.
  const isOnlyCluster = cause?.seenOn !== undefined && rows.length === 1 && rows[0]?.total === 1;
  const clusters = names.length === 0 && isOnlyCluster ? { names: [cause.seenOn], count: 1 } : { names };
  const shown = { ...sentence, ...clusters, cause: cause && isCrashSaid ? belowCrash(cause) : cause };
  return writeCauseFirst(shown, limits.summaryMax, clusters.names.filter(isSaid));
}
