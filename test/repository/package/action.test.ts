import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { gitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { exampleWorkflows } from "./example-workflows.ts";
import { emptyFolder, installNode, released } from "./files.ts";
import { root, type, typeWell } from "./terminal.ts";
import { evaluateDefault } from "../action-expression.ts";

type Texts = Readonly<Record<string, string>>;
interface Action {
  readonly inputs: Readonly<Record<string, { readonly default?: string }>>;
  readonly runs: { readonly using: string; readonly main: string };
}
interface Workflow {
  readonly jobs: Readonly<Record<string, { readonly steps: readonly { readonly uses?: string; readonly with?: Texts }[] }>>;
}

function exampleInputs(action: string): Texts {
  const steps = exampleWorkflows.flatMap((it) => Object.values((parse(it) as Workflow).jobs)).flatMap((it) => it.steps);
  return steps.find((it) => it.uses?.includes(`/${action}@`))!.with!;
}

/** The files of a commit, as a runner downloads them. */
async function download({ isRelease }: { isRelease: boolean }): Promise<string> {
  const folder = emptyFolder();
  await typeWell(["tar", ...(isRelease ? [] : ["--exclude=dist"]), "-xf", released("signalman-actions-VERSION.tgz")], { folder });
  return folder;
}

/** Runs a step as a runner does: `main` on its own Node, in the workspace, with each input in a variable. */
async function step(
  actionFolder: string,
  given: Texts,
  { folder = emptyFolder(), github = {}, env = {} }: { folder?: string; github?: Texts; env?: Texts } = {},
) {
  const { inputs, runs } = parse(readFileSync(join(actionFolder, "action.yml"), "utf8")) as Action;
  expect(Object.keys(inputs)).toEqual(expect.arrayContaining(Object.keys(given)));
  expect(runs.using).toBe(`node${Number.parseInt(process.versions.node)}`);
  const variables = Object.entries(inputs).map(([name, it]) => {
    const value = evaluateDefault(given[name] ?? it.default ?? "", github);
    return [`INPUT_${name.toUpperCase()}`, value] as const;
  });
  return await type([process.execPath, join(actionFolder, runs.main)], {
    folder,
    path: [node18],
    env: { ...Object.fromEntries(variables), npm_config_ignore_scripts: "true", NODE_ENV: "production", ...env },
  });
}

let node18 = "";
beforeAll(async () => {
  node18 = await installNode("18.20.4");
});

describe.each([
  ["a release's tag", true],
  ["any other commit", false],
])("from %s, with Node 18 on the PATH and ignore-scripts", (_, isRelease) => {
  let actions = "";
  beforeAll(async () => {
    actions = await download({ isRelease });
  });

  test("check passes valid files, annotates invalid ones, and fails without files", async () => {
    const folder = emptyFolder();
    const good = readFileSync(join(root, "deploy/example-notification.yaml"), "utf8");
    mkdirSync(join(folder, "notifications"));
    writeFileSync(join(folder, "notifications/good.yaml"), good);
    const first = await step(actions, exampleInputs("signalman"), { folder });
    expect(first).toMatchObject({ status: 0, stderr: expect.stringContaining("Notifications checked: 1; errors: 0") as string });
    expect(existsSync(join(actions, "node_modules"))).toBe(!isRelease);
    expect(existsSync(join(actions, "node_modules/vitest"))).toBe(false);

    writeFileSync(join(folder, "notifications/bad one.yaml"), good.replace("commitStatus", "comitStatus"));
    const annotation = /^::error file=notifications\/bad one\.yaml,line=\d+,col=\d+,title=UnknownField::.*"commitStatus"/gm;
    for (const files of ["notifications/**", "notifications/good.yaml\nnotifications/b?d*\n"]) {
      const { status, stdout } = await step(actions, { files }, { folder });
      expect([status, stdout.match(annotation)?.length]).toEqual([1, 1]);
    }
    expect((await step(actions, { files: "notifications/good.yaml none*" }, { folder })).status).toBe(2);
    expect(await step(actions, {})).toMatchObject({ status: 2, stderr: expect.stringContaining("at least one file") as string });
  });

  test("the result of wait matches the commit's status", async () => {
    const server = await gitHubUnderTest();
    onTestFinished(() => server.close());
    const inputs = exampleInputs("signalman/wait");
    const writer = { account: server.world.account("signalman-bot"), appId: null };
    const github = { sha: server.first, repository: "acme/shop", token: "ada-token" };
    for (const [status, state] of (["success", "failure"] as const).entries()) {
      server.shop.postStatus(server.first, { state, description: "Done", context: inputs["context"]!, targetUrl: null }, writer);
      const ended = await step(join(actions, "wait"), inputs, { github, env: { GITHUB_API_URL: server.url } });
      expect(ended).toEqual({ status, stdout: `${state}  Done\n`, stderr: "" });
    }
  });
});

test("npm gets no token, and its failure names the remedy", async () => {
  const programs = emptyFolder();
  writeFileSync(join(programs, "npm"), "#!/bin/sh\n/usr/bin/env | /bin/grep -e hunter2 -e KEPT\nexit 7\n", { mode: 0o755 });
  const env = { PATH: programs, ACTIONS_RUNTIME_TOKEN: "hunter2", KEPT: "yes" };
  const { status, stdout } = await step(join(await download({ isRelease: false }), "wait"), { token: "hunter2" }, { env });
  expect(status).toBe(2);
  expect(stdout).toMatch(/KEPT=yes.*npm ci exited with code 7\. Use a release tag/s);
  expect(stdout).not.toContain("hunter2");
});
