import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import manifest from "../../../package.json" with { type: "json" };

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const pinned = manifest.devDependencies.node;

test("the clone, its lock file and all stages of the image pin the same Node", () => {
  const lock = JSON.parse(read("package-lock.json")) as { packages: Record<string, { version: string }> };
  expect(lock.packages["node_modules/node"]?.version).toBe(pinned);
  expect(new Set(read("Dockerfile").match(/(?<=^FROM (--\S+ )?)[^-\s]\S*/gm))).toEqual(new Set([`node:${pinned}-slim`]));
});

test("the pinned Node has the fixes of 24.22.1 for the Brotli decoder and for TLS host names", () => {
  expect(pinned.localeCompare("24.22.1", "en", { numeric: true })).toBeGreaterThanOrEqual(0);
});

test("Dependabot updates Node in package.json and in the image with one pull request", () => {
  const config = parse(read(".github/dependabot.yml")) as { updates: object[]; "multi-ecosystem-groups": object };
  const [group = ""] = Object.keys(config["multi-ecosystem-groups"]);
  for (const ecosystem of ["npm", "docker"])
    expect(config.updates).toContainEqual(
      expect.objectContaining({ "package-ecosystem": ecosystem, "multi-ecosystem-group": group, patterns: ["*"] }),
    );
});
