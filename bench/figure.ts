import type { ApiServer } from "./api-server.ts";

/** The settings of a measurement. */
export interface Measuring {
  /** True for tiny sizes, which only check that the benchmark runs. */
  readonly isQuick: boolean;
  /** The kind of API server that this machine can start. */
  readonly server: ApiServer["kind"];
}

/** One line of the table. */
export interface Measure {
  readonly what: string;
  readonly value: number;
  readonly unit: string;
  /** The result of a minimal program that does only this work, in the same run; null if there is no such baseline. */
  readonly floor: number | null;
  /** The design's goal for this figure; null if it has none. */
  readonly aim: { readonly text: string; readonly isMet: boolean } | null;
}

export interface FigureResult {
  /** The conditions of the measurement: the server and the sizes. */
  readonly setting: string;
  readonly measures: readonly Measure[];
}

/** One figure of the bench. */
export interface Figure {
  readonly name: string;
  readonly title: string;
  readonly run: (measuring: Measuring) => Promise<FigureResult>;
}

/** At most `max`. */
export function atMost(value: number, max: number, text: string): Measure["aim"] {
  return { text: `≤ ${text}`, isMet: value <= max };
}

/** At least `min`. */
export function atLeast(value: number, min: number, text: string): Measure["aim"] {
  return { text: `≥ ${text}`, isMet: value >= min };
}

/** The value below which `share` of the values lie (0.5: the median); NaN for an empty list. */
export function percentile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((one, other) => one - other);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;
}
