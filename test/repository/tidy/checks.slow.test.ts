import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { root, type } from "../package/terminal.ts";

/** The exit code and the summary of these steps. `suite_of_file` runs a test file with `tests`. */
async function resultOf(steps: string, tests = "") {
  const folder = mkdtempSync(join(tmpdir(), "signalman-steps-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "one.test.js"), tests);
  const script = `source .ci/steps.sh
    suite_of_file() { suite file vitest run --globals --root "$FOLDER"; }
    ${steps}
    result`;
  const surroundings = { folder: root, path: [join(root, "node_modules/.bin")], env: { FOLDER: folder } };
  const { status, stdout } = await type(["bash", "-c", script], surroundings);
  return { status, summary: stdout.split(/== result.*\n/)[1] };
}

test("the summary counts and names a skipped test", async () => {
  expect(await resultOf("suite_of_file", `test("runs", () => {}); test.skipIf(true)("needs history", () => {});`)).toEqual({
    status: 0,
    summary: expect.stringMatching(/^skipped: .*one.test.js > needs history\n1 passed, 0 failed, 1 skipped\n$/) as string,
  });
});

test.each([
  ["a suite that skips everything", "suite_of_file", "0 passed, 1 failed, 1 skipped"],
  ["a failed step beside others", "second() { step bad false; }; side_by_side true second", "1 passed, 1 failed, 0 skipped"],
  ["checks that end early beside others", "second() { exit 1; }; side_by_side true second", "0 passed, 1 failed, 0 skipped"],
])("the run fails for %s", async (_, steps, counts) => {
  const summary = expect.stringContaining(counts) as string;
  expect(await resultOf(steps, `test.skip("one", () => {});`)).toEqual({ status: 1, summary });
});
