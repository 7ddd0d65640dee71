import type { Route, Subject } from "./configuration.ts";
import type { PagerEvent } from "./pager.ts";

export const minuteMs = 60_000;

export interface Outage extends Subject {
  readonly fromMs: number;
  /** Infinity while it lasts. */
  toMs: number;
}

/** The configuration from one step to the next. */
export interface State {
  readonly fromMs: number;
  readonly findRoutes: (subject: Subject) => readonly Route[];
  /** The routes if the default had no `when` and no selector. */
  readonly findUnfilteredRoutes: (subject: Subject) => readonly Route[];
  /** False for a wrong URL, and while the Secret has a wrong key. */
  readonly accepts: (receiver: string) => boolean;
  /** The value of each Secret. A service's Secret has the service's name. */
  readonly secrets: ReadonlyMap<string, string>;
  /** True while the pager responds with 503. */
  readonly isPagerDown: boolean;
  /** True if anything is suspended or muted, or the default is deleted. */
  readonly isSuspended: boolean;
}

/** The checker's entire input: what was down, what was configured, and what the pager accepted. */
export interface History {
  readonly outages: readonly Outage[];
  readonly states: readonly State[];
  /** When Signalman restarted. */
  readonly startsMs: readonly number[];
  readonly events: readonly PagerEvent[];
  readonly endMs: number;
}

/** The states that applied at any time from `fromMs` up to, but not including, `toMs`. */
export function listStates({ states }: History, fromMs: number, toMs: number): readonly State[] {
  return states.filter((it, index) => it.fromMs < toMs && (states[index + 1]?.fromMs ?? Infinity) > fromMs);
}

export function formatTime(ms: number): string {
  return new Date(ms).toISOString().slice(11, 19);
}
