import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import manifest from "../../../package.json" with { type: "json" };
import config from "../../../vitest.config.ts";
import { root } from "../package/terminal.ts";

interface Step {
  readonly id?: string;
  readonly if?: string;
  readonly run?: string;
  readonly uses?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly with?: Readonly<Record<string, unknown>>;
}

interface Job {
  readonly if?: string;
  readonly needs?: readonly string[];
  readonly uses?: string;
  readonly with?: { readonly script?: string };
  readonly env?: Readonly<Record<string, string>>;
  readonly permissions?: Readonly<Record<string, string>>;
  readonly steps?: readonly Step[];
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

const release = jobsOf(".github/workflows/release.yaml");
const registrySteps = release["registry"]!.steps!;
const pushed = (output: string) => `\${{ steps.push.outputs.${output} }}`;

test.each(["registry", "publish"])("the release's job %s runs only after every suite", (job) => {
  const before = release[job]!.needs!.flatMap((name) => suitesIn(commandsOf(release[name]!, "push")));
  expect([...new Set(before)].toSorted()).toEqual(suites);
});

test("the release's files are built for the image repository that the workflow pushes to", () => {
  const [, built] = /^npm run release -- (.+)$/m.exec(commandsOf(release["test"]!, "push"))!;
  expect(registrySteps.find((it) => it.id === "push")!.run!.split("\n")).toContain(`image=${built}`);
});

test("the image and the chart are signed by digest, before the release is created on GitHub", () => {
  expect(registrySteps.find((it) => it.run?.startsWith("cosign sign"))).toMatchObject({
    run: 'cosign sign --yes "$IMAGE" "$CHART"',
    env: { IMAGE: `${pushed("image")}@${pushed("image-digest")}`, CHART: `${pushed("chart")}@${pushed("chart-digest")}` },
  });
  expect(commandsOf(release["publish"]!, "push")).toContain("gh release create");
  expect(release["publish"]!.needs).toContain("registry");
});

test("the provenance of the image, the chart and the release's files is attested", () => {
  expect(registrySteps.filter((it) => it.uses?.startsWith("actions/attest@")).map((it) => it.with)).toMatchObject([
    { "subject-name": pushed("image"), "subject-digest": pushed("image-digest"), "push-to-registry": true },
    { "subject-name": pushed("chart"), "subject-digest": pushed("chart-digest"), "push-to-registry": true },
    { "subject-path": "release/*" },
  ]);
});

test("a private repository's release neither signs nor attests", () => {
  const signing = registrySteps.filter((it) => /^(cosign sign|actions\/attest@)/.test(it.run ?? it.uses ?? ""));
  expect(new Set(signing.map((it) => it.if))).toEqual(new Set(["env.SIGN == 'true'"]));
  expect(release["registry"]!.env).toEqual({ SIGN: "${{ !github.event.repository.private }}" });
});

test("the signing job cannot write to the repository, and the job that can write runs only GitHub's own actions", () => {
  const { registry, publish } = release;
  expect(registry!.permissions).toEqual({ contents: "read", packages: "write", "id-token": "write", attestations: "write" });
  expect(publish!.permissions).toEqual({ contents: "write" });
  expect(publish!.steps!.filter((it) => it.uses?.startsWith("actions/") === false)).toEqual([]);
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
])("the required job always runs, waits for all others, and after %s exits with %d", (results, status) => {
  const { passed, ...others } = jobsOf(".github/workflows/test.yaml");
  expect(passed).toMatchObject({ if: "always()", needs: Object.keys(others) });
  expect(spawnSync("sh", ["-ec", passed!.steps![0]!.run!], { env: { ...process.env, RESULTS: results } }).status).toBe(status);
});

test("no workflow ignores a failure", () => {
  expect(globSync(".github/workflows/*", { cwd: root }).filter((it) => read(it).includes("continue-on-error"))).toEqual([]);
});
