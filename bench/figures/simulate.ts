import { check } from "../../simulator/checkers/index.ts";
import { play } from "../../simulator/simulation/play.ts";
import { atLeast, type Figure } from "../figure.ts";

/** The seeds are fixed, so that every run plays the same worlds. */
const firstSeed = 1;
/** Worlds played before measuring. During these, V8's compilation takes as long as the worlds themselves. */
const warmUpWorlds = 3_000;

/** Figure 7: how many random worlds the simulation plays and checks in a second of CPU, in one process. */
export const simulate: Figure = {
  name: "simulate",
  title: "The simulation",
  async run({ isQuick }) {
    const worlds = isQuick ? 3 : 3_000;
    if (!isQuick) await playWorlds({ from: firstSeed, count: warmUpWorlds });
    const cpu = process.cpuUsage();
    const begunMs = performance.now();
    await playWorlds({ from: firstSeed + warmUpWorlds, count: worlds });
    const seconds = (performance.now() - begunMs) / 1_000;
    const rate = worlds / seconds;
    const { user, system } = process.cpuUsage(cpu);
    return {
      setting: `${worlds} worlds, one process, after ${isQuick ? 0 : warmUpWorlds} others`,
      measures: [
        { what: "worlds a second", value: rate, unit: "/s", floor: null, aim: atLeast(rate, 100, "100") },
        { what: "CPU a world", value: (user + system) / 1_000 / worlds, unit: "ms", floor: null, aim: null },
      ],
    };
  },
};

async function playWorlds({ from, count }: { from: number; count: number }): Promise<void> {
  for (let seed = from; seed < from + count; seed += 1) {
    const violations = check(await play({ seed }));
    if (violations.length > 0) throw new Error(`world ${seed} broke a promise: npm run simulate -- --seed ${seed} --trace`);
  }
}
