import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import type { Checker, Violation } from "./violation.ts";

/** Checks that a process sends nothing once a later process of its shard has begun. Requests in flight may arrive late. */
export const fencing: Checker<SimulatedWorld> = (world) => {
  const latest = new Map<string, number>();
  return world.ledger.entries.flatMap((entry): Violation[] => {
    if (!("process" in entry) || ("isLate" in entry && entry.isLate)) return [];
    const { process, ms, kind } = entry;
    const shard = world.begun[process - 1] ?? "";
    const before = latest.get(shard) ?? 0;
    latest.set(shard, Math.max(before, process));
    if (process >= before) return [];
    return [{ promise: "fencing", ms, text: `process ${process} sent a ${kind} while process ${before} was at work` }];
  });
};
