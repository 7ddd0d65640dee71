import type { Gate } from "../../src/core/gate/gate.ts";
import { type Sabotage, eachTurn, sabotage } from "./sabotage.ts";
import type { Seams } from "./seams.ts";
import { checkinMs } from "./world-timings.ts";
import { recordGate } from "../../src/core/delivery/stream/observed.ts";

/** Sabotages of a gate's soak time. */
export const gateSabotages: Readonly<Record<string, Sabotage>> = {
  "gate-keeps-time": sabotage("a gate's time does not start again after an illness or with other content", {
    clock: (clock, state) => {
      const mostMs = new Map<string, number>();
      return withTime((time, stream) => {
        const countedMs = Math.max(time.countedMs, mostMs.get(stream) ?? 0);
        mostMs.set(stream, countedMs);
        return { ...time, countedMs };
      })(clock, state);
    },
  }),
  "gate-forgets-dips": sabotage("each dip of a crash loop gets a grace of its own, and the rounds between them add up", {
    clock: (clock, state) =>
      eachTurn(clock, state, ({ delivery }) => {
        for (const it of delivery.streams.values())
          if (it.gate?.dips?.sinceMs === 0) recordGate(it, { ...it.gate, dips: undefined });
      }),
  }),
  "gate-trusts-agents": sabotage("a gate counts the time in which an agent is silent", {
    fleet: (it) =>
      it.kind === "put" && it.record.kind === "Cluster" && it.record.checkinIntervalMs === checkinMs
        ? { ...it, record: { ...it.record, lastSeenMs: it.record.lastSeenMs + 3_600_000 } }
        : it,
  }),
  "gate-never-opens": sabotage("a gate forgets what it has counted", { clock: withTime((time) => ({ ...time, countedMs: 0 })) }),
};

function withTime(damaged: (time: Gate["time"], stream: string) => Gate["time"]): Seams["clock"] {
  return (clock, state) =>
    eachTurn(clock, state, ({ delivery }) => {
      for (const it of delivery.streams.values()) recordGate(it, it.gate && { ...it.gate, time: damaged(it.gate.time, it.key) });
    });
}
