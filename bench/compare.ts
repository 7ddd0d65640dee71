import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { hasRealServer } from "./api-server.ts";
import { measureBurst } from "./burst.ts";
import { compiledProgram } from "./compiled.ts";
import { percentile } from "./figure.ts";
import { measureMostBundles } from "./figures/bundles.ts";
import { largeFleet } from "./figures/scale.ts";
import { describeMachine } from "./machine.ts";
import { measureScale } from "./scale.ts";

/**
 * Measures one figure with several versions of Signalman alternately, so that all run under the same load, and prints the
 * medians.
 * - Usage: node bench/compare.ts scale|bundles|burst CLONE…, where each CLONE is a folder in which `npm ci` has run
 * - --rounds 9: how often each program runs
 * - --simulated: runs the burst on the simulated API server, even if a real one is available
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "9" }, simulated: { type: "boolean", default: false } },
});
type Result = Readonly<Record<string, number>>;

const figures: Readonly<Record<string, (program: string) => Promise<Result>>> = {
  async scale(program) {
    const it = await measureScale(largeFleet, program);
    return {
      "µs an event": it.cpuMicrosPerEvent,
      "MB synced": it.rssSyncedMb,
      "MB after": it.rssAfterMb,
      "requests a rollout": it.gitHubCallsPerRollout,
    };
  },
  async bundles(program) {
    const measures = await measureMostBundles(program);
    return Object.fromEntries(measures.map(({ what, unit, value }) => [`${what} ${unit}`.trim(), value]));
  },
  async burst(program) {
    const server = hasRealServer() && !values.simulated ? "real" : "simulated";
    const it = await measureBurst({ server, count: 1_000, receivers: 1, expected: 1_000, prepare: () => {} }, program);
    const { cpuMsPerMessage: cpuMs, floorCpuMsPerMessage: floorMs } = it;
    return {
      "µs a message": cpuMs * 1_000,
      "µs of the floor": floorMs * 1_000,
      "times the floor": cpuMs / floorMs,
      "messages a second": it.messagesPerSecond,
      "longest hold ms": it.longestHoldMs,
      "MB after": it.rssMb,
      "writes for 1,000": it.writesPerMessage * 1_000,
    };
  },
};

const [name = "", ...paths] = positionals;
const measure = figures[name];
const rounds = Number(values.rounds);
if (measure === undefined || paths.length === 0 || !Number.isInteger(rounds) || rounds < 1) {
  console.error("Name a figure and the clones: node bench/compare.ts scale|bundles|burst [--rounds 9] [--simulated] CLONE…");
  process.exit(2);
}

const runs = paths.map((path) => ({ program: compiledProgram(resolve(path)), results: [] as Result[] }));
for (let round = 0; round < rounds; round += 1) {
  for (const { program, results } of round % 2 === 0 ? runs : runs.toReversed()) {
    const result = await measure(program);
    results.push(result);
    console.error(program, JSON.stringify(mediansOf([result])));
  }
}
console.table(Object.fromEntries(runs.map(({ program, results }) => [program, mediansOf(results)])));
console.log(describeMachine());

function mediansOf(results: readonly Result[]): Result {
  const medianOf = (what: string) =>
    percentile(
      results.map((it) => it[what] ?? Number.NaN),
      0.5,
    );
  return Object.fromEntries(Object.keys(results[0] ?? {}).map((what) => [what, Number(medianOf(what).toFixed(1))]));
}
