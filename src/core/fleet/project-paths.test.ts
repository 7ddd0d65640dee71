import { expect, test } from "vitest";
import { readGitRepoFolders } from "./project-paths.ts";

test.each([
  [{}, []],
  [{ paths: ["apps/pay", "./apps/pay/", "/apps//cart"] }, ["apps/pay", "apps/cart"]],
  [{ paths: ["apps/*/prod", "infra/db-[ab]"] }, ["apps/*/prod", "infra"]],
  [{ bundles: [{ base: "charts/pay", options: "prod.yaml" }] }, ["charts/pay"]],
  [{ paths: ["apps/pay", "."] }, []],
  [{ paths: ["*/prod"] }, ["*/prod"]],
  [{ paths: ["apps/../shared"] }, []],
  [{ paths: [7] }, []],
])("%j reads the folders %j", (spec, paths) => {
  expect(readGitRepoFolders(spec)).toEqual(paths);
});
