import { writeFileSync } from "node:fs";
import { relative } from "node:path";
import type { Reporter, SerializedError, TestModule } from "vitest/node";

const errorCharactersMax = 1_200;

/**
 * Writes the results that `.ci/steps.sh` aggregates to the file named by `SUMMARY_FILE`: a line with the numbers of passed,
 * failed and skipped tests, then each skipped test and each failure. An error in a hook or outside of any test is a failure too.
 * Vitest's JSON report omits those.
 */
export default class SummaryReporter implements Reporter {
  onTestRunEnd(files: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const passed = files.flatMap((it) => [...it.children.allTests("passed")]).length;
    const failures = [...files.flatMap(failuresIn), ...unhandled.map((it) => failure(`unhandled, in ${fileOf(it)}`, it))];
    const skipped = files.flatMap(skippedIn);
    const counts = `${passed} ${failures.length} ${skipped.length}\n`;
    writeFileSync(process.env["SUMMARY_FILE"] ?? "/dev/stdout", [counts, ...skipped, ...failures].join(""));
  }
}

function skippedIn(file: TestModule): readonly string[] {
  return [...file.children.allTests("skipped")].map((it) => `skipped: ${file.relativeModuleId} > ${it.fullName}\n`);
}

function failuresIn(file: TestModule): readonly string[] {
  const name = relative(process.cwd(), file.moduleId);
  const inHooks = [file, ...file.children.allSuites()].flatMap((it) => it.errors().map((error) => failure(name, error)));
  const inTests = [...file.children.allTests("failed")].map((it) => failure(`${name} > ${it.fullName}`, it.result().errors?.[0]));
  return [...inHooks, ...inTests];
}

function fileOf(error: SerializedError): string {
  const { VITEST_TEST_PATH: path } = error as { readonly VITEST_TEST_PATH?: string };
  return path === undefined ? "Vitest" : relative(process.cwd(), path);
}

/** A long text is truncated in the middle, because a server's final output is at the end. */
function failure(where: string, error: SerializedError | undefined): string {
  const text = error?.stack ?? error?.message ?? "";
  const half = errorCharactersMax / 2;
  const cut = text.length <= errorCharactersMax ? text : `${text.slice(0, half)}\n…\n${text.slice(-half)}`;
  return `failed: ${where}\n  ${cut.replaceAll("\n", "\n  ")}\n`;
}
