import { noSeams } from "../../../simulator/simulation/seams.ts";
import { namespace } from "../../../simulator/simulation/simulated-notification.ts";
import { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";
import type { GitRepoOfWorld } from "../../../simulator/simulation/world-setting.ts";
import { settingOf } from "../scenarios/scenario-setting.ts";
import { ScriptedFaults } from "../scenarios/scripted-faults.ts";

const minuteMs = 60_000;
const gitReposMax = 200;
/** How many GitRepos get commits, each every ten minutes. The others show the cost of idle GitRepos. */
const busyMax = 10;
/** By then each has reported a commit, whose deployment the next commit marks inactive. */
const commitsBefore = 2 * busyMax;
const commitsCounted = 60;

/**
 * Counts the writes to GitHub in a busy hour, by kind, for all four destinations that write there. Every minute, one of 200
 * GitRepos gets a commit that merges a pull request. No work is left for the next hour, so a day costs 24 times as much.
 */
export async function writesOfBusyHour(): Promise<Readonly<Record<string, number>>> {
  const names = Array.from({ length: gitReposMax }, (_, index) => `shop${index}`);
  const setting = settingOf(
    {
      clusters: ["c1"],
      gitRepos: names.map((name) => ({ name, repository: name })),
      destinations: ["status", "check", "environment", "pr"],
      timing: {},
      targets: [],
      shards: [],
    },
    new ScriptedFaults(),
  );
  const world = new SimulatedWorld({ seed: 1, seams: noSeams, setting: { ...setting, pollingIntervalMs: minuteMs } });
  for (const gitRepo of world.gitRepos) {
    merge(gitRepo, { number: 1, nowMs: world.nowMs });
    gitRepo.isThere = true;
    world.fleet.addGitRepo({ namespace, name: gitRepo.name, repo: gitRepo.repository.url });
  }
  await world.advance(world.nowMs + 3 * minuteMs);
  await world.start();
  let before = new Map<string, number>();
  for (let index = 0; index < commitsBefore + commitsCounted; index += 1) {
    if (index === commitsBefore) before = writesOf(world);
    merge(world.gitRepos[index % busyMax]!, { number: index + 2, nowMs: world.nowMs });
    await world.advance(world.nowMs + minuteMs);
  }
  for (const { process } of world.shards) process?.engine.stop();
  return Object.fromEntries([...writesOf(world)].map(([kind, count]) => [kind, count - (before.get(kind) ?? 0)]));
}

/** A pull request is merged into the branch that the GitRepo follows. */
function merge({ repository }: GitRepoOfWorld, { number, nowMs }: { number: number; nowMs: number }): void {
  const [headSha, mergeCommit] = ["a", "b"].map((it) => `${it}${number}`.padEnd(40, "0")) as [string, string];
  const former = repository.head === "" ? [] : [repository.head];
  const tree = new Map([["web", { manifest: mergeCommit, outcome: { kind: "ok", message: "" } as const }]]);
  const added = { tree, pushedMs: nowMs, knownMs: nowMs };
  repository.add({ ...added, sha: headSha, parents: former, pullRequest: null });
  const pullRequest = { number, headSha, mergeCommit, title: `Change ${number}`, url: `${repository.url}/pull/${number}` };
  repository.add({ ...added, sha: mergeCommit, parents: [...former, headSha], pullRequest });
  repository.moveHead(mergeCommit, nowMs);
}

function writesOf({ ledger, gitHub }: SimulatedWorld): Map<string, number> {
  const kinds = [
    ...ledger.of("status").map(({ context, state }) => {
      const kind = /^(check|deployment) /.exec(context)?.[1] ?? "status";
      return `${kind}, ${state}`;
    }),
    ...ledger.of("comment").map(() => "comment"),
    ...gitHub.made().flatMap(({ context }) => (context.startsWith("deployment ") ? ["deployment, made"] : [])),
  ];
  return new Map([...Map.groupBy(kinds, (it) => it)].map(([kind, { length }]) => [kind, length]));
}
