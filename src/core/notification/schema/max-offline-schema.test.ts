import { expect, test } from "vitest";
import { formatProblem, toSchemaProblems } from "./problem.ts";
import { notificationSpecSchema } from "./schema.ts";
import { buildTargetSet } from "../resolving/target-set.ts";

const destinations = [{ name: "status", github: { commitStatus: {} } }];
const prod = { name: "prod", match: { clusterName: "c1" } };

test.each([-1, 1.5, "3", "100%", "10 %", "all", true, {}])(
  "%j is rejected, with its location and the allowed values",
  (maxOffline) => {
    const raw = { destinations, targets: [{ ...prod, maxOffline }] };
    const issues = notificationSpecSchema.safeParse(raw).error?.issues ?? [];
    expect(toSchemaProblems(notificationSpecSchema, { raw, issues }).map(formatProblem)).toEqual([
      expect.stringMatching(/^targets\[0\]\.maxOffline: .* is not a non-negative integer or a percentage/),
    ]);
  },
);

test("a target's value wins over the spec's", () => {
  const spec = notificationSpecSchema.parse({ destinations, maxOffline: "10%", targets: [{ ...prod, maxOffline: 0 }] });
  expect(buildTargetSet([spec]).targets.map((it) => it.maxOffline)).toEqual([0, "10%"]);
});
