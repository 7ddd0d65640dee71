import type { Writable } from "node:stream";
import { appVersionOf } from "../../core/app/version.ts";
import { objectNameOf } from "../../core/fleet/helm-op.ts";
import { valuesRemark } from "../../core/fleet/values-remark.ts";
import { versionText } from "../../core/history/recognised.ts";
import type { Recognised, RolloutHistory } from "../../core/history/rollout-history.ts";
import { cut } from "../../core/text/cut.ts";
import { duration } from "../explain/duration.ts";
import { withShortSha } from "../../core/text/short-version.ts";
import { versionWidth } from "./column-widths.ts";

/** How an answer is shown. */
export interface View {
  readonly now: number;
  /** The minutes by which the reader's clock was ahead of UTC at a time. */
  readonly offsetAt: (ms: number) => number;
  /** No line is wider than this. It is Infinity for `-o wide`, which shows everything. */
  readonly width: number;
  readonly showsNamespaces: boolean;
}

/** The width of lines that do not go to a terminal. */
const pipeWidth = 100;

/** The value of `View.width` for the flag `--output`. */
export function widthFor(output: string, stdout: Writable & { readonly columns?: number }): number {
  return output === "wide" ? Infinity : stdout.columns || pipeWidth;
}

/** An answer in both forms. Only the one that is printed is made. */
export interface Answer {
  readonly text: () => string;
  readonly json: () => object;
}

/** `2026-11-23 14:30:05 +01:00`. Each time has its zone, so that it can be given to `--at`, or to a colleague elsewhere. */
export function timeText(ms: number, { offsetAt }: Pick<View, "offsetAt">): string {
  const offset = offsetAt(ms);
  const clock = (minutes: number) => new Date(minutes * 60_000).toISOString().slice(11, 16);
  const zone = offset === 0 ? "UTC" : `${offset < 0 ? "-" : "+"}${clock(Math.abs(offset))}`;
  return `${new Date(ms + offset * 60_000).toISOString().slice(0, 19).replace("T", " ")} ${zone}`;
}

/** `5 h ago`; "" if the time is not known. */
export function agoText(ms: number | undefined, { now }: View): string {
  return ms === undefined ? "" : `${duration(now - ms)} ago`;
}

/** A time for JSON; null if there is none. */
export function timeJson(ms: number | undefined): string | null {
  return ms === undefined ? null : new Date(ms).toISOString();
}

export function placeJson({ namespace, gitRepo, target, whole, bundle }: RolloutHistory): object {
  return { namespace, gitRepo, target, ...(whole && { bundle: bundle?.name }) };
}

/** This keeps one long cell from widening every row. `-o wide` shows all. */
const authorWidth = 20;

export function authorText(author: string, { width }: View): string {
  return width === Infinity ? author : cut(author, authorWidth);
}

/** Every version, each with its name. */
export function versionsText({ versions = [] }: Recognised = {}): string {
  return [...new Set(versions.map(versionText))].join(", ");
}

const ownerWidthMin = 9;

/** The app's version: `2.4.1`, `chart 1.2.0`, `redis 7.4`. `-o wide` shows all. */
export function versionCell(app: string, known: Recognised | undefined, { width }: View): string {
  if (width === Infinity) return versionsText(known);
  const shown = appVersionOf(objectNameOf(app), known?.versions);
  if (shown === undefined) return "";
  const version = withShortSha(shown.version) + valuesRemark(shown);
  // A table cuts a cell at its end, so a long owner gives way to the number.
  const owner = cut(shown.of ?? "", Math.max(ownerWidthMin, versionWidth - version.length - 1));
  return `${owner} ${version}`.trimStart();
}
