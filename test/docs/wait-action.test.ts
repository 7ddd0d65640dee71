import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { gitHubUnderTest } from "../../simulator/faces/github-api-under-test.ts";
import { parseDocument, root } from "./markdown.ts";

interface Action {
  readonly inputs: Readonly<Record<string, { readonly default?: string }>>;
  readonly runs: { readonly steps: readonly [{ readonly run: string; readonly env: Readonly<Record<string, string>> }] };
}
interface Workflow {
  readonly jobs: { readonly "smoke-test": { readonly steps: readonly [{ readonly with: Readonly<Record<string, string>> }] } };
}

const action = parse(readFileSync(join(root, "wait/action.yml"), "utf8")) as Action;
const page = parseDocument("waiting.md", readFileSync(join(root, "docs/guide/waiting.md"), "utf8"));
const workflow = parse(page.blocks.find(({ info }) => info === "yaml")?.text ?? "") as Workflow;

test("the example workflow continues when its commit's status is success", async () => {
  const github = await gitHubUnderTest();
  try {
    const given = workflow.jobs["smoke-test"].steps[0].with;
    expect(Object.keys(action.inputs)).toEqual(expect.arrayContaining(Object.keys(given)));
    const context = given["context"] ?? "";
    const writer = { account: github.world.account("signalman-bot"), appId: null };
    github.shop.postStatus(github.first, { state: "success", description: "Deployed", context, targetUrl: null }, writer);

    // As GitHub fills them in.
    const event: Readonly<Record<string, string>> = { sha: github.first, repository: "acme/shop", token: "ada-token" };
    const inputOf = (name: string) =>
      (given[name] ?? action.inputs[name]?.default ?? "").replace(
        /\$\{\{ github\.(\w+) \}\}/,
        (_, it: string) => event[it] ?? "",
      );
    const [{ run, env }] = action.runs.steps;
    const filled = Object.entries(env).map(([name, value]) => {
      return [name, value.replace(/\$\{\{ inputs\.(\w+) \}\}/, (_, input: string) => inputOf(input))];
    });
    const variables = {
      PATH: process.env["PATH"] ?? "",
      GITHUB_API_URL: github.url,
      GITHUB_ACTION_PATH: join(root, "wait"),
      ...(Object.fromEntries(filled) as Record<string, string>),
    };
    const { promise, resolve } = Promise.withResolvers<object>();
    execFile("bash", ["--noprofile", "--norc", "-eo", "pipefail", "-c", run], { env: variables }, (error, stdout, stderr) =>
      resolve({ error, stdout, stderr }),
    );
    expect(await promise).toEqual({ error: null, stdout: "success  Deployed\n", stderr: "" });
  } finally {
    await github.close();
  }
});
