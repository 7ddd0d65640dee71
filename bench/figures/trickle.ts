import { bundles, startEstate } from "../../test/stories/bundles/estate.ts";
import { type Figure, type Measure, atMost } from "../figure.ts";

const rounds = 3;
/** The simulated Fleet needs some minutes to label 1,500 apps. */
const mergeMs = 300_000;

/**
 * For each commit, Fleet relabels every BundleDeployment, one by one. A flood would let Signalman process them all in one step.
 */
export const trickle: Figure = {
  name: "trickle",
  title: "A pull request changes one of many apps, and Fleet's changes come one by one",
  async run({ isQuick }) {
    const measures: Measure[] = [];
    // The first run lets V8 compile the code.
    if (!isQuick) await cpuMsOfMerge(150, { isSilent: false });
    for (const apps of isQuick ? [2] : [15, 150, 1_500]) {
      const [floor, whole] = [await cpuMsOfMerge(apps, { isSilent: true }), await cpuMsOfMerge(apps, { isSilent: false })];
      const [value, before] = [whole - floor, measures.at(-1)];
      const aim = before === undefined ? null : atMost(value, 12 * before.value, "12 × the line above");
      measures.push({ what: `CPU of a merge, ${apps.toLocaleString("en-US")} apps`, value, unit: "ms", floor: null, aim });
    }
    const setting = `two stages, each with a status, a comment, a chat and a history; virtual clock; the least of ${rounds} merges, less the same without a Notification`;
    return { setting, measures };
  },
};

async function cpuMsOfMerge(apps: number, { isSilent }: { readonly isSilent: boolean }): Promise<number> {
  const folders = Array.from({ length: apps }, (_, index) => [`apps/a${index}`, `acme/a${index}:0`] as const);
  await using it = await startEstate({ files: bundles(Object.fromEntries(folders)), hasStages: true, isSilent });
  let leastMs = Infinity;
  for (let round = 1; round <= rounds; round += 1) {
    const before = process.cpuUsage();
    const { sha } = await it.merge("Bump", bundles({ "apps/a0": `acme/a0:${round}` }), mergeMs);
    const { user, system } = process.cpuUsage(before);
    if (!isSilent && !(await it.stateOn(sha)).startsWith("success")) throw new Error(`merge ${round} got no success`);
    leastMs = Math.min(leastMs, (user + system) / 1_000);
  }
  return leastMs;
}
