import { hash } from "node:crypto";
import { isVersion } from "../fleet/helm-op.ts";
import type { Escaping } from "./escaping.ts";
import { escapeDiscord, escapeMarkdown, escapeSlack } from "../text/escape-markdown.ts";
import { limits } from "../limits.ts";
import { cut } from "../text/cut.ts";
import { plainJson, tooDeep } from "./plain-json.ts";
import type { HelperName } from "./syntax.ts";

/** True if the helper's result needs no further escaping. JSON is not safe in a URL or in Markdown. */
export function isSafeIn(name: HelperName, escaping: Escaping): boolean {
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
      return plainJson(value);
    case "md":
      return escapeMarkdown(asText(value));
    case "discord":
      return escapeDiscord(asText(value));
    case "slack":
      return escapeSlack(asText(value));
    case "short":
      return short(asText(value));
    case "hash":
      return hash("sha256", asText(value)).slice(0, 40);
    case "date":
      return minute(value);
    case "seconds":
      return secondsOf(value);
    case "cut":
      return Array.isArray(value) ? value.slice(0, countOf(other)) : cut(asText(value), countOf(other));
    case "more":
      return Array.isArray(value) ? Math.max(0, value.length - countOf(other)) : 0;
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

function countOf(value: unknown): number {
  return typeof value === "number" && value > 0 ? Math.floor(value) : 0;
}

/**
 * A value as Handlebars writes it, by JavaScript's rules: null is nothing, a list is joined by commas, an object is "[object
 * Object]".
 *
 * @throws RangeError if lists are nested deeper than `limits.templateDataDepthMax`.
 */
export function asText(value: unknown, depth = 0): string {
  if (value === null || value === undefined) return "";
  if (Array.isArray(value)) {
    if (depth >= limits.templateDataDepthMax) throw tooDeep();
    return value.map((it) => asText(it, depth + 1)).join(",");
  }
  if (typeof value === "string") return value;
  return typeof value === "number" || typeof value === "boolean" ? String(value) : "[object Object]";
}

function minute(value: unknown): string {
  const ms = millisecondsOf(value);
  return ms === null ? asText(value) : `${new Date(ms).toISOString().slice(0, -8).replace("T", " ")} UTC`;
}

function secondsOf(value: unknown): number | null {
  const ms = millisecondsOf(value);
  return ms === null ? null : Math.floor(ms / 1_000);
}

/** Milliseconds since 1970, from an ISO time or a number; null if the value is not a time. */
function millisecondsOf(value: unknown): number | null {
  const ms = typeof value === "string" ? Date.parse(value) : value;
  return typeof ms === "number" && Math.abs(ms) <= 8.64e15 ? ms : null;
}

function short(text: string): string {
  return isVersion(text) ? text : Array.from(text.slice(0, 14)).slice(0, 7).join("");
}
