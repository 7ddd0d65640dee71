import { safeText } from "../fleet/errors/read-error.ts";
import { shortImageName } from "../fleet/image-name.ts";
import { type Finding, type Phrasing, type Wording, quoteMax } from "./finding.ts";

/** Each reason for which the kubelet lets a container wait for its image, and what the reason alone says. */
const imageReasons = new Map([
  ["ErrImagePull", ""],
  ["ImagePullBackOff", ""],
  ["ErrImageNeverPull", "imagePullPolicy is Never"],
  ["InvalidImageName", "its name is not valid"],
  ["ImageInspectError", "the node cannot inspect it"],
  ["RegistryUnavailable", "the registry is unavailable"],
  ["SignatureValidationFailed", "its signature is not accepted"],
]);

/** Matches a registry's refusal of access. "failed to authorize" is left out: it precedes every error of a token request. */
const refusal =
  /access denied|\bunauthorized\b|\b403 Forbidden|(?:status(?: ?code)?(?: from registry)?|HTTP):? 40[13]\b|(?:^|[:\n] ?)denied\b|resource is denied|authorization failed|authentication required|no basic auth credentials|no pull access|invalid username/i;
const absence =
  /(?:: |NAME |image |manifest |repository |404 )not found|(?:manifest|name) unknown|was deleted or has expired|(?:status(?: ?code)?|HTTP):? 404\b/i;
/** Errors that say "not found" although the image may exist: containerd's store lacks something, or the token URL is wrong. */
const otherAbsence = /failed to (?:authorize|extract|prepare|unpack|get)|content digest|parent snapshot|\blease\b/;

/** The first match wins. Errors from a later step of a pull come first, because they say more about the cause. */
const pullErrors: readonly Wording[] = [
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
  [new RegExp(`^(?![^]*(?:${refusal.source}|${otherAbsence.source}))[^]*(?:${absence.source})`, "i"), "not found"],
  [/412 Precondition Failed|due to configured policy/, "the registry's policy forbids it"],
  [/toomanyrequests|too many requests|quota (?:has been )?exceeded/i, "rate limit"],
  // The kubelet itself spaces the pulls of Pods that start together, and a later try passes.
  [/pull QPS exceeded/, "the kubelet's pull rate limit", "slow"],
  [/x509:/, "the registry's certificate is not trusted"],
  [/HTTP response to HTTPS client|does not look like a TLS handshake/, "the registry does not use HTTPS"],
  // A bare "Forbidden" after a request is the answer of a proxy.
  [/(?:dial|read|proxyconnect) tcp|no such host|TLS handshake timeout|waiting for connection/, "the registry cannot be reached"],
  [/(?:Get|Head) NAME: (?:EOF|Forbidden|Proxy Authentication Required)/, "the registry cannot be reached"],
  [/\b50[0234] [A-Z]|Service Unavailable|Bad Gateway|registry is unavailable|RegistryUnavailable/, "the registry is unavailable"],
  [/deadline exceeded|timeout exceeded|i\/o timeout/i, "timed out"],
];

/**
 * Matches the gap between two errors, by the words that begin a runtime's error. The kubelet tries each credential that fits, and
 * lists the errors as `[one, other]`.
 */
const nextTry =
  /, (?=rpc error: |failed to (?:pull|resolve) |Error response from daemon|unable to pull |(?:Error )?(?:initializing source|reading manifest)|copying system image|context (?:canceled|deadline))/;

/** Why an image cannot be pulled; undefined if the container waits for something else. */
export function pullFinding(
  { image, reason, message }: { readonly image: string; readonly reason: string; readonly message: string },
  { subject, quote }: Phrasing,
): Finding | undefined {
  const ofReason = imageReasons.get(reason);
  if (ofReason === undefined) return undefined;
  const [, why = ofReason, kind = "image"] = mostTellingError(withoutNames(message, image)) ?? [];
  const whole = safeText(image, false);
  const shown = quote(whole.length > quoteMax ? shortImageName(whole) : whole);
  return { kind, text: `${subject}: image ${shown} cannot be pulled${why && `: ${why}`}` };
}

function mostTellingError(message: string): Wording | undefined {
  const tries = message.split(nextTry).map(ownError);
  const known = pullErrors.find(([pattern]) => tries.some((it) => pattern.test(it)));
  // The refusal of one credential is not the cause if another credential got further, even with an unknown error.
  return known ?? (tries.every((it) => refusal.test(it)) ? [refusal, "access denied, or no such repository"] : undefined);
}

/**
 * Keeps only the registry's own answer. CRI-O also asks mirrors, which need not have the image, and tries the image as an
 * artifact.
 */
function ownError(error: string): string {
  return error.replace(/; artifact err: [^]*/, "").replace(/\(Mirrors also failed: [^]*\]\): /, "");
}

/** Replaces the names of images, tags, hosts and files by "NAME", because a name may contain words that the patterns match. */
function withoutNames(message: string, image: string): string {
  const isName = (word: string) => word === image || (/\w(?:[./]|:\/\/)\w/.test(word) && word !== "i/o");
  return message
    .replaceAll(/"[^"\n]{0,2000}"/g, "NAME")
    .replaceAll(/(?<=reading manifest |Tag |access denied for )\S+/g, "NAME")
    .replaceAll(/[^\s[\](),;]{0,1000}[^\s[\](),;:]/g, (word) => (isName(word) ? "NAME" : word));
}
