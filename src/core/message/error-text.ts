import { limits } from "../limits.ts";
import { cut } from "../template/cut.ts";
import { oneLine, printable } from "../template/one-line.ts";
import { cutToCause } from "./cut-to-cause.ts";

/** Go wraps errors as `action: cause: cause`. These patterns match actions that mean nothing to a user of Fleet. */
const wrappers = [
  /^error while running post render on files$/,
  /^failed to process bundle$/,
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
];

/** `State(n) [Cluster ns/name: message]` and `State(n) [Bundle name: message]`, Fleet's summaries of unready objects. */
const aggregate =
  /^(ErrApplied|NotReady|Modified|OutOfSync|Pending|WaitApplied|Missing|Orphaned)\(\d+\) \[(?:Cluster|Bundle) [^\s:\]]+(?:: (.*))?\]$/s;

/**
 * Reduces one of Fleet's error messages to its cause, without wrappers, advice and dumps of objects. Takes untrusted text and
 * returns one printable line, or "" for an empty message. The patterns come from real Fleets (test/recordings). Text that is not
 * recognised stays unchanged.
 */
export function errorLine(message: string): string {
  const own = aggregated(lastLogLine(message.slice(0, 2 * limits.conditionMessageMax)));
  return rephrase(unwrap(oneLine(withoutAdvice(own))));
}

/** `shop-web: the cause`; "" for an empty message. */
export function bundleErrorLine({ bundle, message }: { bundle: string; message: string }): string {
  const line = errorLine(message);
  return line === "" || bundle === "" ? line : `${cut(oneLine(bundle), limits.nameInTextMax)}: ${line}`;
}

/**
 * The whole message for a fenced block, with line ends, in at most `max` code points. Dumps of live objects are removed, because
 * they may hold a Secret's values.
 */
export function errorBlock(message: string, max: number = limits.conditionMessageMax): string {
  return cut(withoutDump(printable(message.slice(0, 4 * max))).trim(), max);
}

/** Returns the whole error message if it fits, else only its cause (`errorLine`). At most `max` code points. */
export function shortenError(message: string, max: number): string {
  return message.length <= max ? message : cutToCause(errorLine(message), max);
}

/** Picks the error from Fleet's list of states. If no entry has an error, picks a resource's own message. */
function aggregated(message: string): string {
  const entries = splitEntries(message);
  const parsed = entries.map((entry) => aggregate.exec(entry));
  if (!parsed.some((it) => it !== null)) return message;
  const withError = parsed.find((it) => it?.[2] !== undefined)?.[2];
  const aboutResource = entries.find((_, index) => parsed[index] === null);
  return withError ?? aboutResource ?? message;
}

/** Splits at `; `, but not inside of brackets: messages in them have semicolons of their own. */
function splitEntries(message: string): string[] {
  const entries: string[] = [];
  let depth = 0;
  let start = 0;
  for (let index = 0; index < message.length; index += 1) {
    const character = message[index];
    if (character === "[") depth += 1;
    if (character === "]") depth -= 1;
    if (depth > 0 || character !== ";" || message[index + 1] !== " ") continue;
    entries.push(message.slice(start, index));
    start = index + 2;
  }
  entries.push(message.slice(start));
  return entries;
}

/** Takes the text of the last error line from a Job's log (`time="…" level=fatal msg="…"`): that error ended the Job. */
function lastLogLine(message: string): string {
  const texts = [...message.matchAll(/\blevel=(?:fatal|error) msg=("(?:[^"\\]|\\.)*"|\S+)/g)];
  const text = texts.at(-1)?.[1];
  if (text === undefined) return message;
  return text.startsWith('"')
    ? text
        .slice(1, -1)
        .replaceAll(/\\(["\\])/g, "$1")
        .replaceAll(String.raw`\n`, "\n")
    : text;
}

/** kubectl's libraries add advice in a line of its own. */
function withoutAdvice(message: string): string {
  return message.replaceAll(/\n(ensure CRDs are installed first|if you choose to ignore these errors.*)/g, "");
}

/** Removes the JSON patch by which Fleet shows how a live resource differs. It is long, and may hold a Secret's values. */
function withoutDump(message: string): string {
  return message.replaceAll(/ modified \{[^\n]*?\}(?=;|$|\n|\])/g, " modified");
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

/** Shortens well-known error messages; each rule has a recording or a source beside its test. */
function rephrase(line: string): string {
  return (
    withoutDump(line)
      .replace(/^reading (\S+): (?:error converting YAML to JSON: )?(?:yaml: )?/, "invalid $1: ")
      .replace(/^resource mapping not found for name: "[^"]*" namespace: "[^"]*" from "[^"]*": /, "")
      .replace(/^((?:\w+\.)*\w+ "[^"]*") is invalid: \[?/, "$1: ")
      .replace(/: (?:Forbidden|Required value|Unsupported value|Duplicate value): /, ": ")
      .replace(/: Invalid value: (?:.{0,2000}: )?(?=field is immutable)/, ": ")
      .replace(/: Invalid value: ("[^"]*"|-?\d+): /, ": $1: ")
      .replaceAll(/ \(e\.g\. .{0,200}?regex used for validation is '[^']*'\)/g, "")
      .replace(/ReplicaSet "[^"]*" has timed out progressing, /, "new Pods are not ready, ")
      .replace(/(targeting error: cluster \S+) in namespace \S+: (?:failed to render helm values template: )?/, "$1: ")
      .replace(/template: values:\d+:\d+: executing "values" at <[^>]*>: /, "")
      .replace(/Pending termination: \d+/, "new Pods are not ready")
      .replace(/^Get "([^"?]*)[^"]*": dial tcp \S+: /, "$1: ")
      // Fleet omits the opening bracket in some messages.
      .replace(/^(\S+ \S+) \[?(?:progressing|failed|error)\] /, "$1: ")
      .replace(/[\s.]*, skipping submodule clone$/, "")
      .trim()
  );
}
