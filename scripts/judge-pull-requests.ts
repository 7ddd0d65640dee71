import { randomInt, randomUUID } from "node:crypto";
import { parseArgs } from "node:util";
import { RealGitea } from "../test/gitea/real-gitea.ts";
import { drawStory } from "../test/pull-requests/draw-story.ts";
import { giteaTeamHost } from "../test/pull-requests/gitea-team-host.ts";
import { complaintLines } from "../test/pull-requests/play.ts";
import { playVirtually, simulatedHosts, type StartHost } from "../test/pull-requests/play-virtually.ts";
import { shrink } from "../test/pull-requests/shrink.ts";
import { firstFiles } from "../test/pull-requests/team.ts";

const usage = `Usage: npm run judge -- [OPTIONS]

Plays random git histories, and holds what pull requests are told against the files that run.

  --runs N      so many histories (default 20)
  --seed S      of the first one; the next have S+1, S+2, … (default: another one each time)
  --host NAME   github or gitlab, which are simulated, or gitea, which is real (default github)
  --shrink      leaves out the acts that a finding does not need
  --help        says this`;

function readOptions() {
  const { values } = parseArgs({
    options: {
      runs: { type: "string", default: "20" },
      seed: { type: "string", default: String(randomInt(1_000_000)) },
      host: { type: "string", default: "github" },
      shrink: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  for (const name of ["runs", "seed"] as const)
    if (!/^\d{1,9}$/.test(values[name])) throw new Error(`--${name} is "${values[name]}". Write a whole number.`);
  if (!["github", "gitlab", "gitea"].includes(values.host))
    throw new Error(`--host is "${values.host}". Write github, gitlab or gitea.`);
  return { ...values, runs: Number(values.runs), seed: Number(values.seed) };
}

/** Returns the number of histories with a finding. */
async function judgeAll(options: ReturnType<typeof readOptions>, startHost: StartHost): Promise<number> {
  const rules: string[] = [];
  let failed = 0;
  for (let seed = options.seed; seed < options.seed + options.runs; seed += 1) {
    const heading = `npm run judge -- --host ${options.host} --runs 1 --seed ${seed}`;
    const played = await playVirtually(drawStory(seed), seed, startHost).catch((cause: unknown) => {
      throw new Error(`This could not be played: ${heading}`, { cause });
    });
    if (played.findings.length === 0) continue;
    failed += 1;
    rules.push(...new Set(played.findings.map((it) => it.rule)));
    const shown = options.shrink ? await shrink(played, (story) => playVirtually(story, seed, startHost)) : played;
    console.log([heading, ...complaintLines(shown)].join("\n  "));
  }
  const counts = [...Map.groupBy(rules, (it) => it)].map(([rule, found]) => `; ${rule}: ${found.length}`);
  console.log(`${failed} of ${options.runs} histories from seed ${options.seed} have a finding${counts.join("")}`);
  return failed;
}

async function main(): Promise<number> {
  let options;
  try {
    options = readOptions();
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${usage}`);
    return 2;
  }
  if (options.help) {
    console.log(usage);
    return 0;
  }
  const gitea = options.host === "gitea" ? await RealGitea.start() : null;
  const simulated = options.host === "gitlab" ? simulatedHosts.gitlab : simulatedHosts.github;
  try {
    return Math.min(
      1,
      await judgeAll(options, gitea === null ? simulated : () => giteaTeamHost(gitea, randomUUID(), firstFiles)),
    );
  } finally {
    await gitea?.stop();
  }
}

process.exitCode = await main();
