import type { RecordedCommit } from "../../../src/commands/replay/recorded-commits.ts";

type Values = Readonly<Record<string, string>>;

/** Gives the commits of test/recordings the diffs that follow from `expect`. A commit that can never be deployed gets none. */
export function withDiffs(commits: readonly RecordedCommit[]): readonly RecordedCommit[] {
  const valuesOf = (sha: string | undefined) =>
    sha === undefined ? {} : (commits.find((it) => it.sha === sha)?.["expect"] as Values | null | undefined);
  return commits.map((it) => {
    const [before, after] = [valuesOf(it.parents[0]), valuesOf(it.sha)];
    if (!before || !after) return it;
    const changed = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name]);
    return { ...it, diff: changed.map((name) => diffOf(name, before[name], after[name])).join("") };
  });
}

function diffOf(name: string, before: string | undefined, after: string | undefined): string {
  const linesOf = (sign: string, value: string | undefined) =>
    value === undefined ? "" : `${sign}name: ${name}\n${sign}value: ${value}\n`;
  return `diff --git a/${name}.yaml b/${name}.yaml\n@@ @@\n${linesOf("-", before)}${linesOf("+", after)}`;
}
