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

/** Only the registry's answer is a refusal. "failed to authorize" precedes every error of the request for a token. */
const refusal =
  /access denied|\bunauthorized\b|\b403 Forbidden|(?:status(?: ?code)?(?: from registry)?|HTTP):? 40[13]\b|(?:^|[:\n] ?)denied\b|resource is denied|authorization failed|authentication required|no basic auth credentials|no pull access|invalid username/i;
const absence =
  /(?:: |NAME |image |manifest |repository |404 )not found|(?:manifest|name) unknown|was deleted or has expired|(?:status(?: ?code)?|HTTP):? 404\b/i;
/** containerd ends with "not found" also if its own store lacks something, or the address for tokens is wrong. */
const otherAbsence = /failed to (?:authorize|extract|prepare|unpack|get)|content digest|parent snapshot|\blease\b/;

/** The further a try has come, the more it tells. */
const pullErrors: readonly Wording[] = [
  [/no space left on device|disk quota exceeded|not enough space on the disk/i, "the node's disk is full"],
  [/signature validation failed|SignatureValidationFailed|Source image rejected/, "its signature is not accepted"],
  [
    /no match for platform|no matching manifest|no image found in (?:manifest list|image index)/,
    "not built for the node's platform",
  ],
  [/cannot be used on this platform/, "not built for the node's platform"],
  [/schema ?1\b|manifest version 2, schema 1|no longer supported since containerd/i, "its format is too old"],
  [/short[- ]name/, "its name needs a registry"],
  [/could not fetch content descriptor .{0,200}not found|blob unknown|unknown blob/, "the registry lacks a part of it"],
  [new RegExp(`^(?![^]*(?:${refusal.source}|${otherAbsence.source}))[^]*(?:${absence.source})`, "i"), "not found"],
  [/412 Precondition Failed|due to configured policy/, "the registry's policy forbids it"],
  [/toomanyrequests|too many requests|quota (?:has been )?exceeded/i, "rate limit"],
  // The kubelet itself spaces the pulls of Pods that start together, and a later try passes.
  [/pull QPS exceeded/, "the node's own rate limit", "slow"],
  [/x509:/, "the registry's certificate is not trusted"],
  [/HTTP response to HTTPS client|does not look like a TLS handshake/, "the registry does not use HTTPS"],
  // A bare "Forbidden" after a request is the answer of a proxy.
  [/(?:dial|read|proxyconnect) tcp|no such host|TLS handshake timeout|waiting for connection/, "the registry cannot be reached"],
  [/(?:Get|Head) NAME: (?:EOF|Forbidden|Proxy Authentication Required)/, "the registry cannot be reached"],
  [/\b50[0234] [A-Z]|Service Unavailable|Bad Gateway|registry is unavailable|RegistryUnavailable/, "the registry is unavailable"],
  [/deadline exceeded|timeout exceeded|i\/o timeout/i, "timed out"],
];

/** The kubelet tries each credential that fits, and lists the errors as `[one, other]`. These words begin a runtime's error. */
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
  // One credential's refusal says nothing if another got further, even if its error is unknown.
  return known ?? (tries.every((it) => refusal.test(it)) ? [refusal, "access denied, or no such repository"] : undefined);
}

/** CRI-O also asks mirrors, which need not have the image, and then tries it as an artifact. The registry's own answer counts. */
function ownError(error: string): string {
  return error.replace(/; artifact err: [^]*/, "").replace(/\(Mirrors also failed: [^]*\]\): /, "");
}

/** The name of an image, a tag, a host or a file may have any of the words. */
function withoutNames(message: string, image: string): string {
  const isName = (word: string) => word === image || (/\w(?:[./]|:\/\/)\w/.test(word) && word !== "i/o");
  return message
    .replaceAll(/"[^"\n]{0,2000}"/g, "NAME")
    .replaceAll(/(?<=reading manifest |Tag |access denied for )\S+/g, "NAME")
    .replaceAll(/[^\s[\](),;]{0,1000}[^\s[\](),;:]/g, (word) => (isName(word) ? "NAME" : word));
}
