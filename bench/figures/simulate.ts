import { check } from "../../simulator/checkers/index.ts";
import { play } from "../../simulator/simulation/play.ts";
import { atLeast, atMost, type Figure } from "../figure.ts";

/** The seeds are fixed, so that every run simulates the same worlds. */
const firstSeed = 1;
/** The number of worlds that run before measuring. During these, V8's compilation takes as long as the worlds themselves. */
const warmUpWorlds = 3_000;

/** Figure 7: how many random worlds the simulation runs and checks per second of CPU time, in one process. */
export const simulate: Figure = {
  name: "simulate",
  title: "The simulation",
  async run({ isQuick }) {
    const worlds = isQuick ? 3 : 3_000;
    if (!isQuick) await playWorlds({ from: firstSeed, count: warmUpWorlds });
    const cpu = process.cpuUsage();
    const begunMs = performance.now();
    const broken = await playWorlds({ from: firstSeed + warmUpWorlds, count: worlds });
    const seconds = (performance.now() - begunMs) / 1_000;
    const rate = worlds / seconds;
    const { user, system } = process.cpuUsage(cpu);
    return {
      setting: `${worlds} worlds, one process, after ${isQuick ? 0 : warmUpWorlds} others`,
      measures: [
        { what: "worlds a second", value: rate, unit: "/s", floor: null, aim: atLeast(rate, 100, "100") },
        { what: "CPU a world", value: (user + system) / 1_000 / worlds, unit: "ms", floor: null, aim: null },
        { what: "worlds that broke a promise", value: broken, unit: "", floor: null, aim: atMost(broken, 0, "0") },
      ],
    };
  },
};

/** Returns the number of worlds that violated a guarantee. Throwing would lose every figure of the run. */
async function playWorlds({ from, count }: { from: number; count: number }): Promise<number> {
  let broken = 0;
  for (let seed = from; seed < from + count; seed += 1) {
    if (check(await play({ seed })).length === 0) continue;
    broken += 1;
    console.error(`world ${seed} broke a promise: npm run simulate -- --seed ${seed} --trace`);
  }
  return broken;
}
