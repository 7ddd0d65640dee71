/**
 * Readers for a value of unknown shape. Each returns the requested type or a default ("", 0, false, empty), and never throws.
 * Fleet omits false and 0, and an object edited by hand may hold anything.
 */
import { stripUrlCredentials } from "./strip-credentials.ts";

/** Names, ids and label values: Kubernetes allows 253, Fleet's deploymentIDs reach some 200, repository addresses 500. */
const identifierMax = 512;

export type RawObject = Readonly<Record<string, unknown>>;

const emptyObject: RawObject = Object.freeze({});

/** null if the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** The text itself if it is not JSON. */
export function parseJsonOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

export function toObject(value: unknown): RawObject {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as RawObject) : emptyObject;
}

export function toArray(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function isTrue(value: unknown): boolean {
  return value === true;
}

/** A finite number, or one written as a string (labels and annotations hold "3"). */
export function toNumber(value: unknown): number {
  const number = typeof value === "string" && value !== "" ? Number(value) : value;
  return typeof number === "number" && Number.isFinite(number) ? number : 0;
}

/** A name, id or SHA, without control characters and cut to a length that fits every valid Kubernetes name. */
export function toName(value: unknown): string {
  return typeof value === "string" ? sanitizeText(value, identifierMax) : "";
}

/** True for a name that Kubernetes allows for most kinds. It needs no escaping in a shell or a URL. */
export function isObjectName(text: string): boolean {
  return /^[a-z0-9][-a-z0-9.]{0,252}$/.test(text);
}

/** An address without its credentials, however long these are. */
export function toSafeUrl(value: unknown): string {
  return typeof value === "string" ? toName(stripUrlCredentials(value)) : "";
}

/** Milliseconds since the epoch of an RFC 3339 time; 0 if the value is not a time. */
export function parseTimeMs(value: unknown): number {
  const timeMs = typeof value === "string" ? Date.parse(value) : Number.NaN;
  return Number.isNaN(timeMs) ? 0 : timeMs;
}

const unitMs: Readonly<Record<string, number>> = { ns: 1e-6, us: 1e-3, µs: 1e-3, ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** Milliseconds of a Go duration ("1h0m0s", "2s"), as metav1.Duration writes it; 0 if the value is not a duration. */
export function parseGoDurationMs(value: unknown): number {
  if (typeof value !== "string" || value.length > 64 || !/^(?:\d+(?:\.\d+)?(?:ns|us|µs|ms|s|m|h))+$/.test(value)) return 0;
  let sumMs = 0;
  for (const [, count, unit] of value.matchAll(/([\d.]+)(ns|us|µs|ms|s|m|h)/g))
    sumMs += Number(count) * (unitMs[unit ?? ""] ?? 0);
  return sumMs;
}

/** Labels or annotations: the entries whose values are strings. */
export function toStringMap(value: unknown): Readonly<Record<string, string>> {
  const texts: Record<string, string> = {};
  for (const [key, text] of Object.entries(toObject(value))) if (typeof text === "string") texts[key] = toName(text);
  return texts;
}

// oxlint-disable-next-line no-control-regex -- matches them on purpose: C0 but \t and \n, DEL, C1, bidirectional overrides
const controlCharacters = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g;

/** Truncates a text by code points, and replaces control characters except line feed and tab. */
export function sanitizeText(text: string, codePointsMax: number): string {
  return truncate(text, codePointsMax).replace(controlCharacters, " ").toWellFormed();
}

function truncate(text: string, codePointsMax: number): string {
  if (text.length <= codePointsMax) return text;
  let end = 0;
  let beforeLast = 0;
  // The rest of a huge text is never looked at.
  for (let count = 0; count < codePointsMax && end < text.length; count++) {
    beforeLast = end;
    end += (text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1;
  }
  return end >= text.length ? text : `${text.slice(0, beforeLast)}…`;
}
