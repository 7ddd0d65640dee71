import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { startGitLabApi } from "../../simulator/faces/gitlab-api.ts";
import { createGitRepository } from "../../simulator/world/git-repository.ts";
import { GitLabProject } from "../../simulator/world/gitlab-project.ts";

interface Job {
  readonly image: { readonly entrypoint: readonly string[] };
  readonly timeout: string;
  readonly retry: { readonly exit_codes: number };
  readonly script: readonly string[];
}

const root = join(import.meta.dirname, "../..");
const { gate: job } = parse(readFileSync(join(root, "docs/recipes/gate.gitlab-ci.yml"), "utf8")) as { gate: Job };
const programs = mkdtempSync(join(tmpdir(), "signalman-job-"));
afterAll(() => rmSync(programs, { recursive: true }));

// This `node` simulates the image: it has the program only at the path that the Dockerfile gives it.
beforeAll(() => {
  const image = readFileSync(join(root, "Dockerfile"), "utf8");
  const [, folder, program] = /^WORKDIR (\S+)$[^]*^ENTRYPOINT .* (\S+\.js) /m.exec(image.split(/^FROM /m).at(-1) ?? "") ?? [];
  const node = `[ "$1" = "${folder}/${program}" ] || exit 127\nshift\nexec "${process.execPath}" "${root}/src/main.ts" "$@"`;
  writeFileSync(join(programs, "node"), `#!/bin/sh\n${node}\n`, { mode: 0o755 });
});

/** A merge request from staging. `merged` is the temporary merge on which a pipeline for merged results runs. */
async function mergeRequest() {
  const git = await createGitRepository({ now: () => Date.now() });
  const base = await git.commit({ "fleet.yaml": "one" });
  await git.setBranch("staging", base);
  const head = await git.commit({ "fleet.yaml": "two" }, { branch: "staging" });
  await git.setBranch("temporary", head);
  const merged = await git.commit({ other: "main's change" }, { branch: "temporary" });
  const project = new GitLabProject("acme/team/shop", git);
  const face = await startGitLabApi(project);
  onTestFinished(async () => void (await Promise.all([face.close(), git.close()])));
  const pipelines = {
    "merge request": { CI_COMMIT_SHA: head, CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: "" },
    "merged results": { CI_COMMIT_SHA: merged, CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: head },
  };
  return {
    post: (state: string, description: string, name = "gate/fleet-default/shop-staging") => {
      project.postStatus(head, { state, description, name, ref: "staging" }, { id: 1, username: "signalman" });
    },
    start: (pipeline: keyof typeof pipelines) =>
      startJob({
        CI_SERVER_URL: face.url,
        CI_MERGE_REQUEST_PROJECT_PATH: "acme/team/shop",
        CI_MERGE_REQUEST_SOURCE_BRANCH_NAME: "staging",
        GIT_HOST_TOKEN: "reader-token",
        ...pipelines[pipeline],
      }),
  };
}

function startJob(variables: Readonly<Record<string, string>>) {
  const env = { ...variables, PATH: `${programs}:/usr/bin:/bin` };
  const shell = spawn("sh", ["-ec", job.script.join("\n")], { cwd: programs, env, detached: true });
  let log = "";
  for (const output of [shell.stdout, shell.stderr]) output.on("data", (chunk) => (log += String(chunk)));
  onTestFinished(() => {
    if (shell.exitCode === null && shell.pid !== undefined) process.kill(-shell.pid, "SIGKILL");
  });
  return { log: () => log, ended: once(shell, "close").then(([exitCode]) => ({ exitCode: exitCode as number, log })) };
}

test.each(["merge request", "merged results"] as const)(
  "in a %s pipeline, the job has the same result as the head's gate",
  async (kind) => {
    const { post, start } = await mergeRequest();
    post("success", "Healthy for 2h on 3/3 clusters");
    expect(await start(kind).ended).toEqual({ exitCode: 0, log: "success  Healthy for 2h on 3/3 clusters\n" });
    post("canceled", "Replaced by 4f2a91c before the gate passed");
    expect(await start(kind).ended).toEqual({ exitCode: 1, log: "error    Replaced by 4f2a91c before the gate passed\n" });
  },
);

test("the job waits while the commit is only deployed, and passes when the gate does", async () => {
  const { post, start } = await mergeRequest();
  post("success", "Deployed to 3/3 clusters", "fleet/fleet-default/shop-staging");
  post("running", "Waiting for the commit to be healthy on every cluster for 2h");
  const { log, ended } = start("merged results");
  await expect.poll(log, { timeout: 30_000 }).toContain("pending");
  post("success", "Healthy for 2h on 3/3 clusters");
  expect(await ended).toMatchObject({ exitCode: 0, log: expect.stringMatching(/^pending .*\nsuccess .*\n$/) as unknown });
});

test("the job has a shell, and times out before GitLab stops it, with the exit code that is retried", () => {
  const [, minutes] = /--timeout (\d+)m\b/.exec(job.script.join("\n")) ?? [];
  expect(Number(minutes)).toBeLessThan(60);
  expect(job).toMatchObject({ image: { entrypoint: [""] }, timeout: "1h", retry: { exit_codes: 3 } });
});
