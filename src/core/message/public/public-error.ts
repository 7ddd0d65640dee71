import { errorSeparator } from "../../fleet/errors/joined-errors.ts";
import { isKnownWord } from "../../fleet/errors/known-words.ts";
import { publicRepositoryHint, splitKubectlHint } from "../../fleet/errors/read-error.ts";
import { redactError } from "../../fleet/errors/redact-error.ts";
import { beforeFreeText, withheldPlaceholder } from "../../fleet/errors/safe-patterns.ts";
import type { Cause } from "../../released/cause.ts";
import { parsePodCause, serializePodCause } from "../../released/pod-cause.ts";
import { summarizeError } from "../errors/error-text.ts";
import { ownCause, ownPrefix, podCauseWords } from "./own-texts.ts";

// Applies the allowlist to a text that was read in full, and that may have been shortened, prefixed and stored since.

/** An error or a reason as a rollout has it, reduced to the allowlist. */
export function toPublicError(text: string): string {
  return redactAfterPrefix(text, redactCauseText);
}

/** Like `toPublicError`, for a text that may begin with a bundle or a folder, such as one of `serializeCause`. */
export function toPublicCauseLine(text: string): string {
  return redactAfterPrefix(text, redactLocatedErrors);
}

export function toPublicCause(cause: Cause): Cause {
  const { text, bundle, app, cluster, awaited, overdue, workload, seenOn } = cause;
  const isFromPods = seenOn !== undefined || workload !== undefined;
  const redactText = (bundle ?? app) === undefined ? toPublicCauseLine : toPublicError;
  return {
    ...cause,
    text: isFromPods ? redactPodCause(text) : redactText(text),
    // `parseCause` takes these from the start of any error, where a server's name or a sentence may be.
    bundle: bundle && redactLocation(bundle),
    app: app && redactLocation(app),
    cluster: cluster && redactLocation(cluster),
    awaited: awaited?.map(redactLocation),
    overdue: overdue && toPublicError(overdue),
  };
}

/** Adds a last line that explains the gaps in `redacted`, unless there are no new gaps, or a line already explains some. */
export function addPublicHint(redacted: string, original: string): string {
  const hasHint = splitKubectlHint(redacted)[1] !== "";
  if (hasHint || redacted === original || !redacted.includes(withheldPlaceholder)) return redacted;
  return redacted + publicRepositoryHint;
}

function redactAfterPrefix(text: string, redact: (error: string) => string): string {
  const [error, hint] = splitKubectlHint(text);
  const [prefix = ""] = ownPrefix.exec(error) ?? [];
  return prefix + redact(error.slice(prefix.length)) + hint;
}

/** A bundle or a folder. A name with a dot may be a server's. */
const location = /^[-\w]{1,253}(?:\/[-\w]{1,253}){0,20}$/;

function redactLocation(name: string): string {
  return location.test(name) ? name : withheldPlaceholder;
}

/** Keeps the folder of each of a Job's errors. Free text is not split, because it may contain the separator. */
function redactLocatedErrors(text: string): string {
  const line = isJobOutput(text) ? summarizeError(text) : text;
  const errors = beforeFreeText.test(line) ? [line] : line.split(errorSeparator);
  return errors.map(redactLocatedError).join(errorSeparator);
}

function redactLocatedError(error: string): string {
  const [prefix = "", name = ""] = /^(\S+): /.exec(error) ?? [];
  if (!location.test(name) || ownCause.test(error)) return redactCauseText(error);
  return prefix + toPublicError(error.slice(prefix.length));
}

/** The allowlist would withhold a whole line of a log as one quoted value, and the folders of a list of errors. */
function isJobOutput(text: string): boolean {
  return /\blevel=(?:fatal|error) msg=|failed to process bundle: /.test(text);
}

function redactCauseText(text: string): string {
  if (text === "" || ownCause.test(text)) return text;
  const { cause, seenOn } = parsePodCause(text);
  if (seenOn !== undefined) return serializePodCause({ cause: redactPodCause(cause), seenOn });
  const errors = freeTextMark.test(text) ? [text] : text.split(beforeSecondResource);
  return errors.map((it) => redactError(it, freeTextMark)).join("; ");
}

/** The gap in a shortened error may hide that free text or a value begins. A dump and a shortened field are no such gaps. */
const freeTextMark = new RegExp(String.raw`${beforeFreeText.source}|…(?!\}|[A-Za-z]+[.[]\S*: )`);
/** The separator of `joinErrors`. The allowlist keeps this form of a resource's name only at the start of an error. */
const beforeSecondResource = /; (?=[A-Z]\w{1,62} [-a-z0-9]{1,63}\/[-a-z0-9.]{1,253}: )/;

/** `web crashes: `, `web (init container migrate): `. */
const podSubject = /^[a-z0-9][-a-z0-9.]{0,252}(?=(?: \([^()]{1,200}\))?(?: crashes| keeps exiting)?: )/;
/** A word, or a number that Signalman has counted or read as a number. */
const podTerm = /exit code -?\d+|\d+ restarts?\b|[^\s(),;:]+(?::[^\s(),;:]+)*/g;

/** Keeps Signalman's own description, and withholds what it quotes from a Pod, such as an image. */
function redactPodCause(text: string): string {
  const [subject = ""] = podSubject.exec(text) ?? [];
  const redactTerm = (term: string) => {
    const isOwn = term.includes(" ") || isKnownWord(term) || podCauseWords.has(term.toLowerCase());
    return isOwn ? term : withheldPlaceholder;
  };
  return subject + text.slice(subject.length).replaceAll(podTerm, redactTerm);
}
