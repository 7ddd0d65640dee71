import { type Argument, shellCommand } from "../../text/shell-command.ts";
import { limits } from "../../limits.ts";
import { textOf } from "../raw-value.ts";
import { withheldMark } from "./known-forms.ts";
import { recognisedText } from "./recognised-text.ts";
import { withoutDumps } from "./without-dumps.ts";
import { withoutTokens } from "./without-tokens.ts";

declare const isRead: unique symbol;

/**
 * An error of one of Fleet's objects, with only what may leave the cluster (docs/reference/errors.md). Only this file makes one.
 */
export type ErrorText = string & { readonly [isRead]: true };

/** What is known of the object that has an error. */
export interface ErrorSource {
  /** True if the error may quote a Secret's values, whatever it is about. */
  readonly mayQuoteSecret: boolean;
  /** The arguments of `kubectl get` that find the object. They name no cluster, so that equal errors stay equal. */
  readonly object: readonly Argument[];
}

export const noError = "" as ErrorText;

/** The number of characters of an error that are read. It is large, because the cause may follow the dump of a whole object. */
const readMax = 1_000_000;

/** `ErrApplied(2) [Cluster fleet-default/c1: …]`: Fleet repeats a cluster's error on every object above it. */
const summary =
  /\b(?:ErrApplied|NotReady|Modified|OutOfSync|Pending|WaitApplied|WaitingForDependency|Missing|Orphaned)\(\d+\)(?= \[)/;

/** The ways in which Kubernetes, Helm and Fleet say that an error is about a Secret. */
const aboutSecret =
  /(?<![\w./-])(?:Secret(?: \\*"(?![-a-z0-9.]{1,253}\\*" not found)| in version| [-a-z0-9]+\/|\/|\.(?:data|stringData))|secret\.v1 |v1\.Secret\b|secrets \\*"[^"]{0,254}" is forbidden)|\b[kK]ind\\*"?[=: ] ?\\*"?Secret\b|\bResource=secrets\b|handled as a Secret\b/;

const hintStart = "\nWithheld, as it may come from a Secret. See: ";

/** Reads the text of a condition. If a part is withheld, a last line names the command that shows it. */
export function readError(raw: unknown, source: ErrorSource): ErrorText {
  return withHint(safeText(raw, source.mayQuoteSecret), source);
}

/**
 * Builds the error of one resource: `Deployment shop/web: Replicas: 0/1`. `about` has only names and Signalman's own text, so it
 * is not filtered. `details` are the resource's own messages.
 */
export function readResourceError(
  { kind, about, details = [] }: { readonly kind: unknown; readonly about: string; readonly details?: readonly unknown[] },
  source: ErrorSource,
): ErrorText {
  const texts = details.map((it) => reworded(safeText(it, source.mayQuoteSecret || kind === "Secret"))).filter((it) => it !== "");
  return withHint(textOf(texts.length === 0 ? about : `${about}: ${texts.join(", ")}`, limits.conditionMessageMax), source);
}

/** Two errors of one object in one text, with at most one hint. Either may be empty. */
export function joinErrors(first: ErrorText, second: ErrorText): ErrorText {
  if (first === noError || second === noError) return first || second;
  const [[one, hint], [other, otherHint]] = [splitHint(first), splitHint(second)];
  return (textOf(`${one}; ${other}`, limits.conditionMessageMax) + (hint || otherHint)) as ErrorText;
}

/**
 * Replaces texts such as `Pending termination: 1`. They read as if the old Pods were the problem, but those only stay until the
 * new Pods are ready. In a recording, the number may be withheld.
 */
function reworded(detail: string): string {
  return detail
    .replace(/\.$/, "")
    .replace(/^(?:Pending termination: (?:\d+|\[withheld\])|Updated: \d+\/\d+)$/, "new Pods are not ready");
}

/**
 * Reduces an error to the text that may leave the cluster. Printed objects and tokens are always removed. If the error may quote
 * a Secret, only its recognised parts are kept. Fleet's `summary` is cut after its first count, because it does not show whether
 * the bundles that it quotes use a Secret.
 */
export function safeText(raw: unknown, mayQuoteSecret: boolean): string {
  if (typeof raw !== "string" || raw === "") return "";
  const whole = raw.slice(0, readMax);
  const counted = summary.exec(whole);
  const own = counted === null ? whole : whole.slice(0, counted.index);
  // Tokens are removed before the last cut, because half of a token might not be recognised.
  const plain = withoutTokens(textOf(withoutDumps(own), 4 * limits.conditionMessageMax));
  const isSummaryOnly = /^\w+\(\d+\)$/.test(own);
  const isGuarded = !isSummaryOnly && (mayQuoteSecret || aboutSecret.test(own));
  return textOf((isGuarded ? withinLimit(recognisedText(plain)) : plain) + (counted?.[0] ?? ""), limits.conditionMessageMax);
}

/** Shortens a recognised text at the end of a clause. A recording is filtered again when read, and half a form would be lost. */
function withinLimit(known: string): string {
  if (known.length <= limits.conditionMessageMax) return known;
  const start = known.slice(0, limits.conditionMessageMax - withheldMark.length);
  return recognisedText(start.slice(0, Math.max(start.lastIndexOf(", "), 0)) || start);
}

function withHint(text: string, { object }: ErrorSource): ErrorText {
  if (!text.includes(withheldMark)) return text as ErrorText;
  return (text + hintStart + shellCommand(["kubectl", "get", ...object, { "-o": "yaml" }])) as ErrorText;
}

/** Splits an error into its text and its last line with the kubectl command. That line is "" if nothing is withheld. */
export function splitHint(text: string): readonly [error: string, hint: string] {
  const start = text.lastIndexOf(`${hintStart}kubectl get `);
  const hint = start < 0 ? "" : text.slice(start);
  return /^\n[^\n]{1,400} -o yaml$/.test(hint) ? [text.slice(0, start), hint] : [text, ""];
}
