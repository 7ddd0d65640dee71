import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import manifest from "../../../package.json" with { type: "json" };
import config from "../../../vitest.config.ts";
import { root } from "../package/terminal.ts";

interface Job {
  readonly if?: string;
  readonly needs?: readonly string[];
  readonly uses?: string;
  readonly with?: { readonly script?: string };
  readonly steps?: readonly { readonly run?: string }[];
}

const read = (path: string) => readFileSync(join(root, path), "utf8");
const jobsOf = (path: string) => (parse(read(path)) as { jobs: Record<string, Job> }).jobs;
const scripts: Readonly<Record<string, string>> = manifest.scripts;

/** A command, followed by the text of all scripts that it calls. */
function expanded(command: string): string {
  const calls = command.replaceAll(/^ *#.*/gm, "");
  const ofNpm = [...calls.matchAll(/\bnpm (?:run (?:--silent )?([\w:]+)|(test))/g)].map((it) => scripts[it[1] ?? it[2]!] ?? "");
  const ofShell = calls.match(/\.ci\/(?:run|long)\b|test\/node\/run\.sh/g)?.map(read) ?? [];
  return [calls, ...[...ofNpm, ...ofShell].map(expanded)].join("\n");
}

/** All that a job runs if its workflow is started by this event. */
function commandsOf(job: Job, event: string): string {
  const [, operator, named] = /^github\.event_name (==|!=) '(\w+)'$/.exec(job.if ?? "") ?? [];
  if (job.if !== undefined && (operator === undefined || (operator === "==") !== (named === event))) return "";
  const called = job.uses === undefined ? [] : Object.values(jobsOf(job.uses)).map((it) => commandsOf(it, event));
  const own = job.steps?.map((it) => it.run ?? "") ?? [];
  return [...own, ...called].join("\n").replace("${{ inputs.script }}", (it) => job.with?.script ?? it);
}

const suitesIn = (command: string) => expanded(command).match(/(?<=--project )[\w-]+|--sabotage all/g) ?? [];
const projects = (config.test!.projects as { test: { name: string } }[]).map((it) => it.test.name);
const suites = [...projects, "--sabotage all"].toSorted();

test("each suite is run by exactly one of .ci/run and .ci/long", () => {
  expect(suitesIn(".ci/run && .ci/long").toSorted()).toEqual(suites);
});

test("a release is published only after every suite", () => {
  const jobs = jobsOf(".github/workflows/release.yaml");
  const before = jobs["publish"]!.needs!.flatMap((name) => suitesIn(commandsOf(jobs[name]!, "push")));
  expect([...new Set(before)].toSorted()).toEqual(suites);
});

test.each([
  ["test", "pull_request", "npm run check"],
  ["test", "merge_group", ".ci/run"],
  ["test", "push", ".ci/run"],
  ["nightly", "schedule", ".ci/long"],
  ["nightly", "schedule", "npm run night"],
])("%s.yaml on %s runs %s", (name, event, command) => {
  const jobs = Object.values(jobsOf(`.github/workflows/${name}.yaml`));
  expect(jobs.flatMap((it) => commandsOf(it, event).split("\n"))).toContain(command);
});

test.each([
  ["success skipped success", 0],
  ["skipped failure success", 1],
  ["success skipped cancelled", 1],
])("the job that a branch requires always runs, waits for all others, and after %s ends with %d", (results, status) => {
  const { passed, ...others } = jobsOf(".github/workflows/test.yaml");
  expect(passed).toMatchObject({ if: "always()", needs: Object.keys(others) });
  expect(spawnSync("sh", ["-ec", passed!.steps![0]!.run!], { env: { ...process.env, RESULTS: results } }).status).toBe(status);
});

test("no workflow lets a failure pass", () => {
  expect(globSync(".github/workflows/*", { cwd: root }).filter((it) => read(it).includes("continue-on-error"))).toEqual([]);
});
