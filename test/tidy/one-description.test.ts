import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const cwd = join(import.meta.dirname, "../../src");
const sources = globSync("{core,commands}/**/*.{ts,tsx}", { cwd }).filter((it) => !it.endsWith(".test.ts"));

/** The judge makes the verdicts on bundles, and `core/workloads` adds their Pods' causes. */
const makers = /^core\/(?:app|fleet|verdict|workloads)\//;

test.each([
  ["a bundle's verdict", /\.alone\b|[{,] alone[,: ]|bundle\??\.failed\b/, []],
  ["the stage in an app's name", /\bcertainlyParted\(|\bstageInPaths\(/, ["core/message/sentences/app-words.ts"]],
  ["a cluster's stage", /\bclusterStageOf\(/, ["core/state/cluster-stages.ts"]],
  ["whether a stage is production", /\bnamesProduction\(|isProduction: (?:true|false|!)/, []],
  ["a bundle's name", /\bshortNaming\(/, ["core/reports/changes/report-bundles.ts"]],
  ["an app's version", /\bleadingVersionOf\(/, []],
])("no output works out %s by itself", (_, pattern, exceptions) => {
  const having = sources.filter((it) => pattern.test(readFileSync(join(cwd, it), "utf8")));
  expect(having.filter((it) => makers.test(it))).not.toEqual([]);
  expect(having.filter((it) => !makers.test(it))).toEqual(exceptions);
});
