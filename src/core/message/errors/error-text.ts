import { splitKubectlHint } from "../../fleet/errors/read-error.ts";
import { limits } from "../../limits.ts";
import { truncate } from "../../text/truncate.ts";
import { toOneLine, toPrintable } from "../../text/one-line.ts";
import { truncateError } from "./truncate-error.ts";
import { errorSeparator, splitJoinedErrors } from "../../fleet/errors/joined-errors.ts";
import { splitListedErrors } from "./listed-errors.ts";

/** Go wraps errors as `action: cause: cause`. These patterns match actions that mean nothing to a user of Fleet. */
const wrappers = [
  /^error while running post render on files$/,
  /^failed to process bundle$/,
  /^loading directory \S+, .+$/,
  /^failed to read \S+ relative to .+$/,
  /^error converting YAML to JSON$/,
  /^server-side apply failed for object .+$/,
  /^cannot (patch|create|update|delete) ".*" with kind \S+$/,
  /^(unable|failed) to (build|create|update|install|upgrade|deploy|perform|apply|process|get|parse) .+$/,
  /^(error|failed) (validating|parsing|reading|creating|updating|while|during) .+$/,
  /^failed to clone .+$/,
  /^unexpected error$/,
  /^error$/i,
  /^not installed$/,
  /^(INSTALLATION|UPGRADE|ROLLBACK) FAILED$/,
  /^error validating (""|data)$/,
  /^rpc error$/,
  /^\d+ errors? occurred$/,
];

/**
 * Reduces one of Fleet's error messages to its cause, without wrappers and advice. Takes untrusted text and
 * returns one printable line, or "" for an empty message. The patterns come from real Fleets (test/recordings). Text that is not
 * recognised stays unchanged.
 */
export function summarizeError(message: string): string {
  const text = extractLastLogError(splitKubectlHint(message)[0].slice(0, 2 * limits.conditionMessageMax));
  const joined = splitJoinedErrors(text);
  if (joined === null) return extractCause(text);
  return joined
    .map(({ location, error }) => (location === "" ? extractCause(error) : `${toOneLine(location)}: ${extractCause(error)}`))
    .join(errorSeparator);
}

/** Shortens each error of a list separately, so that no pattern matches from one error's field to the next error's cause. */
function extractCause(error: string): string {
  return splitListedErrors(stripAdvice(error))
    .map((it) => rephrase(shortenFetchError(unwrap(it))))
    .join(errorSeparator);
}

/**
 * The whole message for a fenced block, with line ends, in at most `max` code points. The hint at its end, a command that shows
 * the withheld text, does not count towards `max`.
 */
export function formatErrorBlock(message: string, max: number = limits.conditionMessageMax): string {
  const [error, hint] = splitKubectlHint(message);
  return truncate(toPrintable(error.slice(0, 4 * max)).trim(), max) + toPrintable(hint);
}

/**
 * Returns the whole error message if it fits, otherwise only its cause (`summarizeError`). `max` counts as in `formatErrorBlock`.
 */
export function shortenError(message: string, max: number): string {
  const [error, hint] = splitKubectlHint(message);
  return error.length <= max ? message : truncateError(summarizeError(error), max) + hint;
}

/** Takes the text of the last error line from a Job's log (`time="…" level=fatal msg="…"`): that error ended the Job. */
function extractLastLogError(message: string): string {
  const texts = [...message.matchAll(/\blevel=(?:fatal|error) msg=("(?:[^"\\]|\\.)*"|\S+)/g)];
  const text = texts.at(-1)?.[1];
  if (text === undefined) return message;
  if (!text.startsWith('"')) return text;
  const unquoted = text.slice(1, -1);
  return unquoted.replaceAll(/\\(["\\])/g, "$1").replaceAll(String.raw`\n`, "\n");
}

/** kubectl's libraries add advice in a line of its own. */
function stripAdvice(message: string): string {
  return message.replaceAll(/\n(ensure CRDs are installed first|if you choose to ignore these errors.*)/g, "");
}

/** Drops each wrapper at the front that is followed by a cause. */
function unwrap(line: string): string {
  let rest = line;
  for (;;) {
    const end = rest.indexOf(": ");
    if (end < 0) return rest;
    const first = rest.slice(0, end);
    if (!wrappers.some((wrapper) => wrapper.test(first))) return rest;
    rest = rest.slice(end + 2);
  }
}

/** The inner steps of a chart's download, most of which repeat its URL. */
const fetchSteps =
  /(?<=: )(?:(?:helm chart download|failed to perform "\w+" on source|unexpected client error|(?:cloning|shallow clone of|downloading|GET|HEAD|Get) \S+): |unexpected requesting \S+ )/g;

/**
 * Reduces a chart download error to what was fetched and why that failed. If Helm cannot fetch the index of a dependency's
 * repository, it continues, and later reports only a missing cache file.
 */
function shortenFetchError(line: string): string {
  if (/^(?:downloading OCI chart|retrieving file) from /.test(line)) return line.replaceAll(fetchSteps, "");
  return line.replace(/no cached repository for helm-manager-.*/, "the index of a chart repository could not be fetched");
}

/** Shortens well-known error messages; each rule has a recording or a source beside its test. */
function rephrase(line: string): string {
  return (
    line
      .replace(/ modified (?:\{…\}|\[withheld\])$/, " modified")
      .replace(/^reading (\S+): (?:error converting YAML to JSON: )?(?:yaml: )?/, "invalid $1: ")
      .replace(/^resource mapping not found for name: "[^"]*" namespace: "[^"]*" from "[^"]*": /, "")
      .replace(/^((?:\w+\.)*\w+ "[^"]*") is invalid: \[?/, "$1: ")
      .replace(/: (?:Forbidden|Required value|Unsupported value|Duplicate value): /, ": ")
      .replace(/: Invalid value: (?:(?:(?!Invalid value: ).){0,2000}: )?(?=field is immutable)/, ": ")
      .replace(": Invalid value: {…}: ", ": ")
      .replace(/: Invalid value: ("[^"]*"|-?\d+|\[withheld\]): /, ": $1: ")
      .replaceAll(/ \(e\.g\. .{0,200}?regex used for validation is '[^']*'\)/g, "")
      .replace(/ReplicaSet "[^"]*" has timed out progressing, /, "new Pods are not ready, ")
      .replace(/(targeting error: cluster \S+) in namespace \S+: (?:failed to render helm values template: )?/, "$1: ")
      .replace(/template: values:\d+:\d+: executing "values" at <[^>]*>: /, "")
      .replace(/^.*no bundles matching labels (.*) in namespace.*/, (_, labels: string) => describeMissingBundle(labels))
      // The states are dropped from a long list of dependencies, so that the names survive truncation.
      .replace(
        /^(?=.{200})waiting for dependent bundle\(s\) .*/,
        (it) => `dependent bundle(s) are not ready: [${parseDependencyNames(it).join(" ")}]`,
      )
      .replace(/Pending termination: (?:\d+|\[withheld\])/, "new Pods are not ready")
      .replace(/^Get "([^"?]*)[^"]*": dial tcp \S+: /, "$1: ")
      // Fleet omits the opening bracket in some messages.
      .replace(/^(\S+ \S+) \[?(?:progressing|failed|error)\] /, "$1: ")
      .replace(/[\s.]*, skipping submodule clone$/, "")
      .trim()
  );
}

function describeMissingBundle(labels: string): string {
  return `dependsOn: bundle ${/bundle-name=([^,]+)/.exec(labels)?.[1] ?? `with labels ${labels}`} does not exist on the cluster`;
}

/**
 * The bundles named in a dependency wait: `[db queue]` up to Fleet 0.16.1, and `db (state: NotReady, accepted: Ready); …` in
 * later versions.
 */
export function parseDependencyNames(message: string): readonly string[] {
  const listed = /not ready: \[([^\]]+)\]/.exec(message)?.[1]?.split(" ");
  return listed ?? [...message.matchAll(/(?<=[:;] )[-a-z0-9.]+(?= \(state: )/g)].map(([name]) => name);
}
