import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { NotificationWarning } from "../../../src/core/state/core-effect.ts";
import type { ParkCode } from "../../../src/core/delivery/stream/outcome.ts";
import { problemCodes } from "../../../src/core/fields/problem-codes.ts";
import { clusterProblemCodes } from "../../../src/commands/cluster-problem.ts";
import { settingProblemCodes } from "../../../src/settings/setting-problem.ts";

/** Does not compile if a code is missing. */
const deliveringCodes: Readonly<
  Record<
    ParkCode | NotificationWarning["code"] | "Retrying" | "ConditionFailed" | "NotStored" | "HeldBack" | "BadReference",
    true
  >
> = {
  Abandoned: true,
  BadReference: true,
  ConditionFailed: true,
  EgressRefused: true,
  Gone: true,
  HeldBack: true,
  NotFound: true,
  NotInstalled: true,
  NotOnGitHub: true,
  NotReported: true,
  NotStored: true,
  OtherWriter: true,
  Refused: true,
  Retrying: true,
  SecretMissing: true,
  TemplateFailed: true,
  Unauthorized: true,
};

test("docs/reference/troubleshooting.md explains exactly the existing codes, in order", async () => {
  const page = await readFile(join(import.meta.dirname, "../../../docs/reference/troubleshooting.md"), "utf8");
  const sections = page.split(/^## /m).slice(1);
  const told = sections.map((section) => [...section.matchAll(/^### (\w+)\n\n(\S)/gm)].map((it) => it[1]));
  expect(told).toEqual([
    Object.keys(problemCodes).sort(),
    Object.keys(deliveringCodes).sort(),
    settingProblemCodes.toSorted(),
    [...clusterProblemCodes],
  ]);
});
