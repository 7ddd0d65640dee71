import { execFileSync } from "node:child_process";
import { setTimeout as delay } from "node:timers/promises";
import { nodeFlags } from "../../simulator/product-process.ts";
import { atMost, type Figure } from "../figure.ts";
import { readFigures } from "../product-figures.ts";
import { withWorld, type World } from "../world.ts";

/**
 * Figure 6: the time from process start to `/readyz`, and the resources of an idle process. Takes the best of a few runs, because
 * the machine has other load.
 */
export const start: Figure = {
  name: "start",
  title: "Start, and an idle process",
  async run({ isQuick, server }) {
    const rounds = isQuick ? 1 : 5;
    return withWorld(server, async (world) => {
      const starts = [];
      for (let round = 0; round < rounds; round += 1) starts.push(await startOnce(world, isQuick ? 100 : 3_000));
      const readyMs = Math.min(...starts.map((it) => it.readyMs));
      const rssMb = Math.min(...starts.map((it) => it.rssMb));
      const cpuMs = Math.min(...starts.map((it) => it.cpuMs));
      const bare = "process.stdout.write(JSON.stringify([performance.now(), process.memoryUsage.rss() / 1e6]))";
      const [bareMs = 0, bareMb = 0] = best(rounds, bare);
      return {
        setting: `the best of ${rounds}, ${server} API server; the floor is Node with an empty program`,
        measures: [
          { what: "ready", value: readyMs, unit: "ms", floor: bareMs, aim: atMost(readyMs, 1_000, "1,000") },
          { what: "CPU until ready", value: cpuMs, unit: "ms", floor: null, aim: null },
          { what: "RSS, idle", value: rssMb, unit: "MB", floor: bareMb, aim: atMost(rssMb, 110, "110") },
        ],
      };
    });
  },
};

async function startOnce(world: World, idleMs: number): Promise<{ readyMs: number; rssMb: number; cpuMs: number }> {
  const begun = performance.now();
  const product = await world.startProduct();
  const readyMs = performance.now() - begun;
  const { cpuSeconds } = await readFigures(product);
  await delay(idleMs);
  const { rssMb } = await readFigures(product);
  await product.stop();
  return { readyMs, rssMb, cpuMs: cpuSeconds * 1_000 };
}

/** Runs a program that prints a list of numbers `rounds` times, and returns the smallest number at each index. */
function best(rounds: number, program: string): readonly number[] {
  const lists = Array.from({ length: rounds }, () => {
    const output = execFileSync(process.execPath, [...nodeFlags, "--input-type=module", "-e", program], { encoding: "utf8" });
    return JSON.parse(output) as number[];
  });
  return (lists[0] ?? []).map((_, index) => Math.min(...lists.map((list) => list[index] ?? Infinity)));
}
