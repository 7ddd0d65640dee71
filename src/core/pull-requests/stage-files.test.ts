import { expect, test } from "vitest";
import { isForAllStages, inferStageOfFiles } from "./stage-files.ts";

test.each([
  ["values-prod.yaml", "prod", "dev", "own"],
  ["overlays/prod/kustomization.yaml", "prod", "dev", "own"],
  ["Prod_EU.values.yml", "prod-eu", "prod-us", "own"],
  ["values-dev.yaml", "prod", "dev", "other"],
  ["values/dev.yaml overlays/dev/patch.yaml", "prod", "dev", "other"],
  ["values-harbour.yaml", "hill", "harbour", "other"],
  ["values-prod-us.yaml", "prod-eu", "prod-us", "other"],
  ["values-development.yaml", "prod", "dev", "other"],
  ["values-dev.yaml", "prod", "", "other"],
  ["values-dev.yaml values.yaml", "prod", "dev", "any"],
  ["values-prod.yaml", "prod-canary", "prod", "any"],
  ["values-production.yaml", "prod", "dev", "any"],
  ["values-uat.yaml", "test", "prod", "any"],
  ["values-dev.yaml", "nonprod", "", "any"],
  ["values-dev.yaml", "", "dev", "any"],
  ["base/namespaces/dev.yaml", "prod", "dev", "any"],
  ["test-data.yaml", "prod", "test", "any"],
  ["", "prod", "dev", "any"],
])("%j in the stage %j with the other stages %j: %s", (...[paths, own, other, stage]) => {
  expect(inferStageOfFiles(paths.split(" ").filter(Boolean), { own, others: [other].filter(Boolean) })).toBe(stage);
});

test("only manifests and templates outside of overlays are known to be for all stages", () => {
  const shared = ["deployment.yaml", "base/service.yaml", "chart/templates/job.yaml"];
  const others = ["fleet.yaml", "values-blue.yaml", "prod.yaml", "overlays/blue/patch.yaml"];
  expect([...shared, ...others].filter(isForAllStages)).toEqual(shared);
});
