import { hash } from "node:crypto";
import { isVersionText } from "../fleet/helm-op.ts";
import type { Escaping } from "./escaping.ts";
import { escapeDiscord, escapeMarkdown, escapeSlack } from "../text/escape-markdown.ts";
import { limits } from "../limits.ts";
import { truncate } from "../text/truncate.ts";
import { toPlainJson, createTooDeepError } from "./plain-json.ts";
import type { HelperName } from "./syntax.ts";

/** True if the helper's result needs no further escaping. JSON is not safe in a URL or in Markdown. */
export function isHelperResultSafe(name: HelperName, escaping: Escaping): boolean {
  return (name === "json" && escaping === "json") || (name === "md" && escaping === "markdown");
}

/**
 * Calls a template helper:
 * - `json x`: x as JSON, with its quotes; escaped again only in a URL or in Markdown.
 * - `md x`: x as literal text in Markdown (no formatting, mentions, links, HTML comments).
 * - `discord x`: the same for Discord.
 * - `slack x`: x without mentions and links in Slack.
 * - `short sha`: the first 7 characters; a chart's version stays whole.
 * - `hash x`: the first 40 hex digits of the SHA-256 of x.
 * - `date t`: `2026-11-23 12:00 UTC`, from an ISO time or from milliseconds; other values stay unchanged.
 * - `seconds t`: the same time in seconds since 1970; null if t is not a time.
 * - `cut x n`: the first n entries of a list, or at most n characters of a text, ending with "…" if it was longer.
 * - `more x n`: the number of entries that `cut x n` leaves out.
 * - `eq a b`, `lt a b`, `gt a b`: whether a is equal to b, less than b, greater than b.
 */
export function callHelper(name: HelperName, [value, other]: readonly unknown[]): unknown {
  switch (name) {
    case "json":
      return toPlainJson(value);
    case "md":
      return escapeMarkdown(stringifyValue(value));
    case "discord":
      return escapeDiscord(stringifyValue(value));
    case "slack":
      return escapeSlack(stringifyValue(value));
    case "short":
      return shorten(stringifyValue(value));
    case "hash":
      return hash("sha256", stringifyValue(value)).slice(0, 40);
    case "date":
      return formatMinute(value);
    case "seconds":
      return toSeconds(value);
    case "cut":
      return Array.isArray(value) ? value.slice(0, toCount(other)) : truncate(stringifyValue(value), toCount(other));
    case "more":
      return Array.isArray(value) ? Math.max(0, value.length - toCount(other)) : 0;
    case "eq":
      return (value ?? null) === (other ?? null);
    case "lt":
      return isLess(value, other);
    case "gt":
      return isLess(other, value);
  }
}

/** Compares two numbers by value, or two strings by character (which also orders ISO times). False for any other pair. */
function isLess(one: unknown, other: unknown): boolean {
  if (typeof one === "number" && typeof other === "number") return one < other;
  return typeof one === "string" && typeof other === "string" && one < other;
}

function toCount(value: unknown): number {
  return typeof value === "number" && value > 0 ? Math.floor(value) : 0;
}

/**
 * A value as Handlebars writes it, by JavaScript's rules: null is nothing, a list is joined by commas, an object is "[object
 * Object]".
 *
 * @throws RangeError if lists are nested deeper than `limits.templateDataDepthMax`.
 */
export function stringifyValue(value: unknown, depth = 0): string {
  if (value === null || value === undefined) return "";
  if (Array.isArray(value)) {
    if (depth >= limits.templateDataDepthMax) throw createTooDeepError();
    return value.map((it) => stringifyValue(it, depth + 1)).join(",");
  }
  if (typeof value === "string") return value;
  return typeof value === "number" || typeof value === "boolean" ? String(value) : "[object Object]";
}

function formatMinute(value: unknown): string {
  const ms = toMilliseconds(value);
  return ms === null ? stringifyValue(value) : `${new Date(ms).toISOString().slice(0, -8).replace("T", " ")} UTC`;
}

function toSeconds(value: unknown): number | null {
  const ms = toMilliseconds(value);
  return ms === null ? null : Math.floor(ms / 1_000);
}

/** Milliseconds since 1970, from an ISO time or a number; null if the value is not a time. */
function toMilliseconds(value: unknown): number | null {
  const ms = typeof value === "string" ? Date.parse(value) : value;
  return typeof ms === "number" && Math.abs(ms) <= 8.64e15 ? ms : null;
}

function shorten(text: string): string {
  return isVersionText(text) ? text : Array.from(text.slice(0, 14)).slice(0, 7).join("");
}
