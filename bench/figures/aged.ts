import { receivers } from "../../simulator/simulation/simulated-notification.ts";
import { Monorepo } from "../../test/stories/random-worlds/monorepo.ts";
import { atMost, type Figure, percentile } from "../figure.ts";

const gitRepos = 4;
const mergeEveryMs = 120_000;
const destinations = [
  { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
  { name: "pr", github: { pullRequestComment: {} } },
  { name: "chat", webhook: { url: `https://${receivers.latest}/hook` } },
];

/** What a long history adds to the cost of a commit. */
export const aged: Figure = {
  name: "aged",
  title: "A commit after a long history",
  async run({ isQuick }) {
    const [few, many, rounds] = isQuick ? [1, 3, 1] : [10, 300, 21];
    // The long history is created first, so that V8 has compiled the code for both measurements.
    const old = await withHistory(many);
    const young = await withHistory(few);
    const [oldMs, youngMs]: [number[], number[]] = [[], []];
    for (let round = 0; round < rounds; round += 1) {
      oldMs.push(await cpuMsOfMerge(old, many + round));
      youngMs.push(await cpuMsOfMerge(young, few + round));
    }
    const [value, floor] = [percentile(oldMs, 0.5), percentile(youngMs, 0.5)];
    const what = `CPU a commit after ${many.toLocaleString("en-US")} commits`;
    return {
      setting: `${gitRepos} GitRepos with a status, a comment and a chat; virtual clock, simulators included, median of ${rounds} paired commits; the floor has had ${few} commits`,
      measures: [{ what, value, unit: "ms", floor, aim: atMost(value, floor * 1.2, "1.2 × the floor") }],
    };
  },
};

async function withHistory(commits: number): Promise<Monorepo> {
  const played = await Monorepo.start({ gitRepos, spec: { destinations } });
  for (let index = 0; index < commits; index += 1) await cpuMsOfMerge(played, index);
  return played;
}

/** Merges a pull request that changes one GitRepo, and runs the simulation until the next merge is due. */
async function cpuMsOfMerge(played: Monorepo, index: number): Promise<number> {
  const { ledger } = played.world;
  // The simulation's event log would grow with the history, and fill the memory.
  ledger.entries.length = 0;
  const before = process.cpuUsage();
  const sha = played.merge([`app${index % gitRepos}`]);
  await played.pass(mergeEveryMs);
  const { user, system } = process.cpuUsage(before);
  const isReported = ledger.of("status").some((it) => it.sha === sha && it.state === "success");
  if (!isReported) throw new Error(`commit ${index + 1} got no success within ${mergeEveryMs} ms`);
  return (user + system) / 1_000;
}
