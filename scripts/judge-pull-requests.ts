import { randomInt, randomUUID } from "node:crypto";
import { parseArgs } from "node:util";
import { RealGitea } from "../test/e2e/servers/gitea/real-gitea.ts";
import { drawStory } from "../test/stories/pull-requests/draw-story.ts";
import { firstFiles } from "../test/stories/pull-requests/files.ts";
import { giteaTeamHost } from "../test/stories/pull-requests/gitea-team-host.ts";
import { knownFaultOf, knownFaults } from "../test/stories/pull-requests/known-faults.ts";
import { furtherStories, knownStories } from "../test/stories/pull-requests/known-stories.ts";
import { complaintLines } from "../test/stories/pull-requests/play.ts";
import { playVirtually, simulatedHosts, type StartHost } from "../test/stories/pull-requests/play-virtually.ts";
import { shrink } from "../test/stories/pull-requests/shrink.ts";
import type { Story } from "../test/stories/pull-requests/story.ts";
import { timedStories } from "../test/stories/pull-requests/timed-stories.ts";
import { type Counts, countsOf, countsText, traceLines } from "../test/stories/pull-requests/trace.ts";
import { type Judged, type Kind, kinds, shrinkers } from "../test/stories/random/kinds.ts";
import { knownStoryFaultOf } from "../test/stories/random/known-faults.ts";

const faultStories = Object.fromEntries(Object.entries(knownFaults).map(([name, { story }]) => [name, story]));
const stories = { ...knownStories, ...furtherStories, ...timedStories, ...faultStories };

const usage = `Usage: npm run judge -- [OPTIONS]

Plays random git histories, and holds what pull requests are told against the files that run.

  --runs N      so many histories (default 20)
  --seed S      of the first one; the next have S+1, S+2, … (default: another one each time)
  --story NAME  plays a fixed story in their place; "all" plays each
  --kind KIND   plays stories of a repository with several apps in their place: ${Object.keys(kinds).join(", ")}
  --host NAME   github or gitlab, which are simulated, or gitea, which is real (default github)
  --known       fails only for findings that show no known fault
  --shrink      leaves out the acts that a finding does not need; of the kinds, only for ${Object.keys(shrinkers).join(", ")}
  --trace       shows after each round what was said; of the kinds, only for edits
  --help        says this`;

function readOptions() {
  const { values } = parseArgs({
    options: {
      runs: { type: "string", default: "20" },
      seed: { type: "string", default: String(randomInt(1_000_000)) },
      host: { type: "string", default: "github" },
      story: { type: "string" },
      kind: { type: "string" },
      bundles: { type: "boolean", default: false },
      known: { type: "boolean", default: false },
      trace: { type: "boolean", default: false },
      shrink: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  for (const name of ["runs", "seed"] as const)
    if (!/^\d{1,9}$/.test(values[name])) throw new Error(`--${name} is "${values[name]}". Write a whole number.`);
  if (!["github", "gitlab", "gitea"].includes(values.host))
    throw new Error(`--host is "${values.host}". Write github, gitlab or gitea.`);
  const names = ["all", ...Object.keys(stories)];
  if (values.story !== undefined && !names.includes(values.story))
    throw new Error(`--story is "${values.story}". Write one of: ${names.join(", ")}.`);
  const kind = values.bundles ? "bundles" : values.kind;
  if (kind !== undefined && !Object.hasOwn(kinds, kind))
    throw new Error(`--kind is "${kind}". Write one of: ${Object.keys(kinds).join(", ")}.`);
  return { ...values, kind: kind as Kind | undefined, runs: Number(values.runs), seed: Number(values.seed) };
}

type Options = ReturnType<typeof readOptions>;

/** Yields each history with the flags that reproduce it. */
function* histories({ story: wanted, seed: first, runs }: Options): Iterable<{ story: Story; seed: number; flags: string }> {
  if (wanted === undefined) {
    for (let seed = first; seed < first + runs; seed += 1)
      yield { story: drawStory(seed), seed, flags: `--runs 1 --seed ${seed}` };
    return;
  }
  for (const [name, story] of Object.entries(stories))
    if (wanted === "all" || wanted === name) yield { story, seed: 1, flags: `--story ${name}` };
}

/** Returns the number of histories with a finding; with `--known`, with a new one. */
async function judgeAll(options: Options, startHost: StartHost): Promise<number> {
  const rules: string[] = [];
  const counts: Counts[] = [];
  const news: string[] = [];
  let failed = 0;
  for (const { story, seed, flags } of histories(options)) {
    const heading = `npm run judge -- --host ${options.host} ${flags}`;
    const played = await playVirtually(story, seed, startHost).catch((cause: unknown) => {
      throw new Error(`This could not be played: ${heading}`, { cause });
    });
    counts.push(countsOf(played));
    if (played.findings.length > 0) failed += 1;
    rules.push(...new Set(played.findings.map((it) => it.rule)));
    const faults = new Set(played.findings.map((it) => knownFaultOf(it, played)));
    if (faults.has(null)) news.push(`new: ${heading}`);
    const named = [...faults].flatMap((it) => (it === null ? [] : `known fault: ${it}`));
    const isShrunk = options.shrink && played.findings.length > 0;
    const shown = isShrunk ? await shrink(played, (shorter) => playVirtually(shorter, seed, startHost)) : played;
    const trace = options.trace ? traceLines(shown) : [];
    console.log([`${heading} # ${countsText(countsOf(played))}`, ...trace, ...complaintLines(shown), ...named].join("\n  "));
  }
  const byRule = [...Map.groupBy(rules, (it) => it)].map(([rule, found]) => `; ${rule}: ${found.length}`);
  const total = (field: keyof Counts) => counts.reduce((sum, it) => sum + it[field], 0);
  const origin = options.story === undefined ? ` from seed ${options.seed}` : "";
  console.log(countsText({ requests: total("requests"), pullRequests: total("pullRequests"), doubts: total("doubts") }));
  console.log(`${failed} of ${counts.length} histories${origin} have a finding${byRule.join("")}`);
  if (!options.known) return failed;
  console.log([`${news.length} of them have a new one`, ...news].join("\n"));
  return news.length;
}

/** Returns the number of stories with a finding; with `--known`, with a new one. */
async function judgeKind(kind: Kind, { seed: first, runs, known, ...options }: Options): Promise<number> {
  let [failed, fresh] = [0, 0];
  for (let seed = first; seed < first + runs; seed += 1) {
    const played: Judged = await kinds[kind](seed);
    const { story, findings } = played;
    if (findings.length === 0 && (!options.trace || options.shrink)) continue;
    const faults = new Set(findings.map((it) => knownStoryFaultOf(it, { kind, story })));
    if (findings.length > 0) failed += 1;
    if (faults.has(null)) fresh += 1;
    const named = [...faults].map((it) => (it === null ? "new" : `known fault: ${it}`));
    const heading = `npm run judge -- --kind ${kind} --runs 1 --seed ${seed}`;
    const shown = (options.shrink && findings.length > 0 && (await shrinkers[kind]?.(seed))) || played;
    const trace = (options.trace && shown.trace) || [];
    console.log([heading, ...shown.story, ...trace, ...shown.findings.map((it) => `✗ ${it}`), ...named].join("\n  "));
  }
  console.log(`${runs} stories from seed ${first}, ${failed} with a finding, ${fresh} with a new one`);
  return known ? fresh : failed;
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
  if (options.kind !== undefined) return Math.min(1, await judgeKind(options.kind, options));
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
