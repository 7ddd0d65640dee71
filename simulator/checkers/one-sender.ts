import type { Violation } from "./violation.ts";

/** A request that a process sent to GitHub or a receiver. */
export interface Sending {
  readonly ms: number;
  readonly process: string;
  /** A readable description. */
  readonly what: string;
}

/** The holder of the shard's Lease, from `fromMs` on. */
export interface Holding {
  readonly fromMs: number;
  readonly process: string;
}

/**
 * A tolerance: a new holder may send before the Lease's watch shows it, and the previous holder's last request may be logged
 * late.
 */
const noticeMs = 500;

/** Checks that only the Lease holder sends, so that two processes never send at once. */
export function oneSender({ sendings, holdings }: { sendings: readonly Sending[]; holdings: readonly Holding[] }): Violation[] {
  return sendings.flatMap(({ ms, process, what }): Violation[] => {
    const since = holdings.findLastIndex((it) => it.fromMs <= ms - noticeMs);
    const around = holdings.slice(Math.max(0, since)).filter((it) => it.fromMs <= ms + noticeMs);
    if (around.some((it) => it.process === process)) return [];
    const holder = around.map((it) => it.process).join(" and ") || "nobody";
    return [{ promise: "one sender", ms, text: `${process} sent "${what}" while ${holder} held the lease` }];
  });
}
