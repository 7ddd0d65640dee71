import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { parseDocument } from "../docs/markdown.ts";
import { root, type, typeWell } from "./terminal.ts";

interface Action {
  readonly inputs: Readonly<Record<string, unknown>>;
  readonly runs: { readonly steps: readonly [{ readonly run: string; readonly env: Readonly<Record<string, string>> }] };
}
interface Workflow {
  readonly jobs: {
    readonly check: { readonly steps: readonly { readonly uses: string; readonly with?: Record<string, string> }[] };
  };
}

const page = parseDocument("github-actions.md", readFileSync(join(root, "docs/reference/github-actions.md"), "utf8"));
const example = page.blocks.find(({ info }) => info === "yaml")?.text ?? "";
const action = parse(readFileSync(join(root, "action.yml"), "utf8")) as Action;

const good = readFileSync(join(root, "deploy/example-notification.yaml"), "utf8");
const folder = mkdtempSync(join(tmpdir(), "signalman-action-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("actionlint finds nothing in the workflow to copy", () => {
  const file = join(folder, "workflow.yaml");
  writeFileSync(file, example);
  expect(type(["actionlint", file], { folder })).toMatchObject({ status: 0, stdout: "" });
  writeFileSync(file, example.replace("runs-on", "run-on"));
  expect(type(["actionlint", file], { folder }).status).toBe(1);
});

describe("the action's step, as a runner runs it", () => {
  /** A runner gets the committed files, without installed packages. */
  const actionPath = join(folder, "_actions/signalman");
  const workspace = join(folder, "workspace");

  beforeAll(() => {
    mkdirSync(actionPath, { recursive: true });
    mkdirSync(join(workspace, "notifications"), { recursive: true });
    const archive = join(folder, "action.tar");
    typeWell(["git", "archive", "--output", archive, "HEAD"], { folder: root });
    typeWell(["tar", "--extract", "--file", archive], { folder: actionPath });
    writeFileSync(join(workspace, "notifications/good.yaml"), good);
  });

  const step = (inputs: Readonly<Record<string, string>>) => {
    const [{ run, env }] = action.runs.steps;
    const filled = Object.entries(env).map(([name, value]) => [
      name,
      value.replaceAll(/\$\{\{ inputs\.(\w+) \}\}/g, (_, input: string) => inputs[input] ?? ""),
    ]);
    const script = join(folder, "step.sh");
    writeFileSync(script, run);
    return type(["bash", "--noprofile", "--norc", "-eo", "pipefail", script], {
      folder: workspace,
      env: { ...Object.fromEntries(filled), GITHUB_ACTION_PATH: actionPath, NODE_ENV: "production" },
    });
  };

  test("installs itself, passes valid files, and annotates invalid ones", () => {
    const inputs = (parse(example) as Workflow).jobs.check.steps.at(-1)?.with ?? {};
    expect(Object.keys(action.inputs)).toEqual(expect.arrayContaining(Object.keys(inputs)));
    const first = step(inputs);
    expect(first.stderr).toContain("Notifications checked: 1; errors: 0");
    expect(first).toMatchObject({ status: 0, stdout: expect.stringMatching(/^::group::.*\n::endgroup::\n$/s) as string });

    writeFileSync(join(workspace, "notifications/bad one.yaml"), good.replace("commitStatus", "comitStatus"));
    const annotation =
      /^::error file=notifications\/bad one\.yaml,line=\d+,col=\d+,title=UnknownField::.*Did you mean "commitStatus"/m;
    for (const files of ["notifications/", "notifications/good.yaml\nnotifications/bad*\n"]) {
      expect(step({ files })).toMatchObject({ status: 1, stdout: expect.stringMatching(annotation) as string });
    }
  });

  test("says what is missing where no files are named", () => {
    expect(step({}).status).toBe(2);
    expect(step({}).stderr).toContain("name at least one file");
  });
});
