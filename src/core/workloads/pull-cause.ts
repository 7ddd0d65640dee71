import { sanitizeError } from "../fleet/errors/read-error.ts";
import { getShortImageName } from "../fleet/image-name.ts";
import { type PodFinding, type FindingFormatter, type MessagePattern, quoteMax } from "./finding.ts";

/** Each reason for which the kubelet lets a container wait for its image, with the text to use if the message adds nothing. */
const imageReasons = new Map([
  ["ErrImagePull", ""],
  ["ImagePullBackOff", ""],
  ["ErrImageNeverPull", "imagePullPolicy is Never"],
  ["InvalidImageName", "its name is not valid"],
  ["ImageInspectError", "the node cannot inspect it"],
  ["RegistryUnavailable", "the registry is unavailable"],
  ["SignatureValidationFailed", "its signature is not accepted"],
]);

/** Matches a registry's denial of access. "failed to authorize" is omitted: it precedes every error of a token request. */
const accessDenied =
  /access denied|\bunauthorized\b|\b403 Forbidden|(?:status(?: ?code)?(?: from registry)?|HTTP):? 40[13]\b|(?:^|[:\n] ?)denied\b|resource is denied|authorization failed|authentication required|no basic auth credentials|no pull access|invalid username/i;
const notFound =
  /(?:: |NAME |image |manifest |repository |404 )not found|(?:manifest|name) unknown|was deleted or has expired|(?:status(?: ?code)?|HTTP):? 404\b/i;
/**
 * Errors with "not found" although the image may exist: something is missing in containerd's store, or the token URL is wrong.
 */
const unrelatedNotFound = /failed to (?:authorize|extract|prepare|unpack|get)|content digest|parent snapshot|\blease\b/;

/** The first match wins. Errors from a later step of a pull come first, because they are more specific. */
const pullErrors: readonly MessagePattern[] = [
  [/no space left on device|disk quota exceeded|not enough space on the disk/i, "the node's disk is full"],
  [/signature validation failed|SignatureValidationFailed|Source image rejected/, "its signature is not accepted"],
  [
    /no match for platform|no matching manifest|no image found in (?:manifest list|image index)/,
    "not built for the node's platform",
  ],
  [/cannot be used on this platform/, "not built for the node's platform"],
  [/schema ?1\b|manifest version 2, schema 1|no longer supported since containerd/i, "its format is too old"],
  [/short[- ]name/, "its name must include a registry"],
  [/could not fetch content descriptor .{0,200}not found|blob unknown|unknown blob/, "a layer is missing from the registry"],
  [new RegExp(`^(?![^]*(?:${accessDenied.source}|${unrelatedNotFound.source}))[^]*(?:${notFound.source})`, "i"), "not found"],
  [/412 Precondition Failed|due to configured policy/, "the registry's policy forbids it"],
  [/toomanyrequests|too many requests|quota (?:has been )?exceeded/i, "rate limit"],
  // The kubelet itself throttles the pulls of Pods that start together, and a later attempt succeeds.
  [/pull QPS exceeded/, "the kubelet's pull rate limit", "slow"],
  [/x509:/, "the registry's certificate is not trusted"],
  [/HTTP response to HTTPS client|does not look like a TLS handshake/, "the registry does not use HTTPS"],
  // A bare "Forbidden" after a request is the response of a proxy.
  [/(?:dial|read|proxyconnect) tcp|no such host|TLS handshake timeout|waiting for connection/, "the registry cannot be reached"],
  [/(?:Get|Head) NAME: (?:EOF|Forbidden|Proxy Authentication Required)/, "the registry cannot be reached"],
  [/\b50[0234] [A-Z]|Service Unavailable|Bad Gateway|registry is unavailable|RegistryUnavailable/, "the registry is unavailable"],
  [/deadline exceeded|timeout exceeded|i\/o timeout/i, "timed out"],
];

/**
 * Matches the gap between two errors, by the words that begin a runtime's error. The kubelet tries each credential that fits, and
 * lists the errors as `[one, other]`.
 */
const attemptSeparator =
  /, (?=rpc error: |failed to (?:pull|resolve) |Error response from daemon|unable to pull |(?:Error )?(?:initializing source|reading manifest)|copying system image|context (?:canceled|deadline))/;

/** Why an image cannot be pulled; undefined if the container waits for something else. */
export function diagnosePull(
  { image, reason, message }: { readonly image: string; readonly reason: string; readonly message: string },
  { subject, quote }: FindingFormatter,
): PodFinding | undefined {
  const reasonText = imageReasons.get(reason);
  if (reasonText === undefined) return undefined;
  const [, why = reasonText, kind = "image"] = selectPullError(maskNames(message, image)) ?? [];
  const whole = sanitizeError(image, false);
  const shown = quote(whole.length > quoteMax ? getShortImageName(whole) : whole);
  return { kind, text: `${subject}: image ${shown} cannot be pulled${why && `: ${why}`}` };
}

function selectPullError(message: string): MessagePattern | undefined {
  const attempts = message.split(attemptSeparator).map(stripFallbackErrors);
  const known = pullErrors.find(([pattern]) => attempts.some((it) => pattern.test(it)));
  // One denied credential is not the cause if another credential got further, even with an unknown error.
  return (
    known ?? (attempts.every((it) => accessDenied.test(it)) ? [accessDenied, "access denied, or no such repository"] : undefined)
  );
}

/**
 * Keeps only the registry's own error. CRI-O also queries mirrors, which need not have the image, and tries it as an artifact.
 */
function stripFallbackErrors(error: string): string {
  return error.replace(/; artifact err: [^]*/, "").replace(/\(Mirrors also failed: [^]*\]\): /, "");
}

/** Replaces the names of images, tags, hosts and files by "NAME", because a name may contain words that the patterns match. */
function maskNames(message: string, image: string): string {
  const isName = (word: string) => word === image || (/\w(?:[./]|:\/\/)\w/.test(word) && word !== "i/o");
  return message
    .replaceAll(/"[^"\n]{0,2000}"/g, "NAME")
    .replaceAll(/(?<=reading manifest |Tag |access denied for )\S+/g, "NAME")
    .replaceAll(/[^\s[\](),;]{0,1000}[^\s[\](),;:]/g, (word) => (isName(word) ? "NAME" : word));
}
