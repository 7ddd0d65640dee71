import { availableParallelism, cpus, loadavg } from "node:os";

/** The machine on which the figures were measured, and its load. */
export interface Machine {
  readonly processor: string;
  readonly cores: number;
  readonly node: string;
  /** Runnable processes over the last minute, ours included. */
  readonly load: number;
}

export function describeMachine(): Machine {
  return {
    processor: cpus()[0]?.model ?? "unknown",
    cores: availableParallelism(),
    node: process.version,
    load: Math.round((loadavg()[0] ?? 0) * 10) / 10,
  };
}
