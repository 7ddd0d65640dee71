import { measureBurst } from "../burst.ts";
import { atLeast, atMost, type Figure } from "../figure.ts";

export const burst = burstOf("burst", 1_000);
/** Shows costs that grow faster than the burst, and the cost of a message once V8 has compiled the code. */
export const largeBurst = burstOf("large-burst", 5_000);

/** Many GitRepos change at once. There is one receiver, and every message is stored before it is sent. */
function burstOf(name: string, size: number): Figure {
  return {
    name,
    title: `A burst: ${size.toLocaleString("en-US")} GitRepos change at once, one receiver`,
    async run({ isQuick, server }) {
      const count = isQuick ? 20 : size;
      const it = await measureBurst({ server, count, receivers: 1, expected: count, prepare: () => {} });
      return {
        setting: `${count} GitRepos, ${server} API server; the floor posts and stores nothing`,
        measures: [
          {
            what: "messages a second",
            value: it.messagesPerSecond,
            unit: "/s",
            floor: it.floorPerSecond,
            aim: atLeast(it.messagesPerSecond, 1_500, "1,500"),
          },
          { what: "p50 since the change", value: it.p50Ms, unit: "ms", floor: null, aim: null },
          { what: "p99 since the change", value: it.p99Ms, unit: "ms", floor: null, aim: null },
          {
            what: "writes a message",
            value: it.writesPerMessage,
            unit: "",
            floor: null,
            aim: atMost(it.writesPerMessage, 0.2, "0.2"),
          },
          {
            what: "CPU a message",
            value: it.cpuMsPerMessage,
            unit: "ms",
            floor: it.floorCpuMsPerMessage,
            aim: atMost(it.cpuMsPerMessage, 1.2, "1.2"),
          },
          { what: "RSS after the burst", value: it.rssMb, unit: "MB", floor: null, aim: null },
          { what: "longest hold", value: it.longestHoldMs, unit: "ms", floor: null, aim: atMost(it.longestHoldMs, 50, "50") },
        ],
      };
    },
  };
}
