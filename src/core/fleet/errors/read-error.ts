import { type ShellArgument, buildShellCommand } from "../../text/shell-command.ts";
import { limits } from "../../limits.ts";
import { sanitizeText } from "../raw-value.ts";
import { withheldPlaceholder } from "./safe-patterns.ts";
import { redactError } from "./redact-error.ts";
import { stripDumps } from "./strip-dumps.ts";
import { stripTokens } from "./strip-tokens.ts";

declare const isSanitized: unique symbol;

/** An error of a Fleet object, reduced to what may leave the cluster (docs/reference/errors.md). Only this file creates one. */
export type ErrorText = string & { readonly [isSanitized]: true };

/** Describes the object that has an error. */
export interface ErrorSource {
  /** True if the error may quote a Secret's values, whatever it is about. */
  readonly mayQuoteSecret: boolean;
  /** The arguments of `kubectl get` that find the object. They name no cluster, so that equal errors stay equal. */
  readonly object: readonly ShellArgument[];
}

export const noError = "" as ErrorText;

/** The number of characters of an error that are read. It is large, because the cause may follow the dump of a whole object. */
const readMax = 1_000_000;

/** `ErrApplied(2) [Cluster fleet-default/c1: …]`: Fleet repeats a cluster's error on every object above it. */
const summary =
  /\b(?:ErrApplied|NotReady|Modified|OutOfSync|Pending|WaitApplied|WaitingForDependency|Missing|Orphaned)\(\d+\)(?= \[)/;

/** Matches the errors of Kubernetes, Helm and Fleet that are about a Secret. */
const aboutSecret =
  /(?<![\w./-])(?:Secret(?: \\*"(?![-a-z0-9.]{1,253}\\*" not found)| in version| [-a-z0-9]+\/|\/|\.(?:data|stringData))|secret\.v1 |v1\.Secret\b|secrets \\*"[^"]{0,254}" is forbidden)|\b[kK]ind\\*"?[=: ] ?\\*"?Secret\b|\bResource=secrets\b|handled as a Secret\b/;

const hintPrefix = "\nWithheld, as it may come from a Secret. See: ";

/** The last line of an error that was redacted because of its receiver, and not because of a Secret (core/message/public). */
export const publicRepositoryHint = "\nWithheld, as this repository is not known to be private. Fleet shows the full error.";

/** Reads the text of a condition. If a part is withheld, a last line names the command that shows it. */
export function readError(raw: unknown, source: ErrorSource): ErrorText {
  return appendHint(sanitizeError(raw, source.mayQuoteSecret), source);
}

/**
 * Builds the error of one resource: `Deployment shop/web: Replicas: 0/1`. `about` has only names and Signalman's own text, so it
 * is not filtered. `details` are the resource's own messages.
 */
export function readResourceError(
  { kind, about, details = [] }: { readonly kind: unknown; readonly about: string; readonly details?: readonly unknown[] },
  source: ErrorSource,
): ErrorText {
  const texts = details
    .map((it) => rewordDetail(sanitizeError(it, source.mayQuoteSecret || kind === "Secret")))
    .filter((it) => it !== "");
  return appendHint(
    sanitizeText(texts.length === 0 ? about : `${about}: ${texts.join(", ")}`, limits.conditionMessageMax),
    source,
  );
}

/** Two errors of one object in one text, with at most one hint. Either may be empty. */
export function joinErrors(first: ErrorText, second: ErrorText): ErrorText {
  if (first === noError || second === noError) return first || second;
  const [one, hint] = splitKubectlHint(first);
  const [other, otherHint] = splitKubectlHint(second);
  return (sanitizeText(`${one}; ${other}`, limits.conditionMessageMax) + (hint || otherHint)) as ErrorText;
}

/**
 * Replaces texts such as `Pending termination: 1`. They read as if the old Pods were the problem, but those only stay until the
 * new Pods are ready. In a recording, the number may be withheld.
 */
function rewordDetail(detail: string): string {
  return detail
    .replace(/\.$/, "")
    .replace(/^(?:Pending termination: (?:\d+|\[withheld\])|Updated: \d+\/\d+)$/, "new Pods are not ready");
}

/**
 * Reduces an error to the text that may leave the cluster. Printed objects and tokens are always removed. If the error may quote
 * a Secret, only its recognized parts are kept. Fleet's `summary` is cut after its first count, because it does not show whether
 * the bundles that it quotes use a Secret.
 */
export function sanitizeError(raw: unknown, mayQuoteSecret: boolean): string {
  if (typeof raw !== "string" || raw === "") return "";
  const whole = raw.slice(0, readMax);
  const summaryMatch = summary.exec(whole);
  const own = summaryMatch === null ? whole : whole.slice(0, summaryMatch.index);
  // Tokens are removed before the last cut, because half of a token might not be recognised.
  const plain = stripTokens(sanitizeText(stripDumps(own), 4 * limits.conditionMessageMax));
  // A summary that was already cut, such as `ErrApplied(2)`, quotes nothing.
  const isSummaryOnly = /^\w+\(\d+\)$/.test(own);
  const shouldRedact = !isSummaryOnly && (mayQuoteSecret || aboutSecret.test(own));
  return sanitizeText(
    (shouldRedact ? truncateRedacted(redactError(plain)) : plain) + (summaryMatch?.[0] ?? ""),
    limits.conditionMessageMax,
  );
}

/**
 * Truncates a redacted text at the end of a clause. A recording is redacted again when read, and half a pattern would not match.
 */
function truncateRedacted(redacted: string): string {
  if (redacted.length <= limits.conditionMessageMax) return redacted;
  const start = redacted.slice(0, limits.conditionMessageMax - withheldPlaceholder.length);
  return redactError(start.slice(0, Math.max(start.lastIndexOf(", "), 0)) || start);
}

function appendHint(text: string, { object }: ErrorSource): ErrorText {
  if (!text.includes(withheldPlaceholder)) return text as ErrorText;
  return (text + hintPrefix + buildShellCommand(["kubectl", "get", ...object, { "-o": "yaml" }])) as ErrorText;
}

/** Splits an error into its text and the last line that explains its gaps. That line is "" if nothing is withheld. */
export function splitKubectlHint(text: string): readonly [error: string, hint: string] {
  if (text.endsWith(publicRepositoryHint)) return [text.slice(0, -publicRepositoryHint.length), publicRepositoryHint];
  const start = text.lastIndexOf(`${hintPrefix}kubectl get `);
  const hint = start < 0 ? "" : text.slice(start);
  return /^\n[^\n]{1,400} -o yaml$/.test(hint) ? [text.slice(0, start), hint] : [text, ""];
}
