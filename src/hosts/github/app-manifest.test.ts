import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { gitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";

test("app.yml requests only the permissions that are needed, and the App is not public", async () => {
  const github = await gitHubUnderTest();
  const manifest = parse(await readFile(new URL("../../../app.yml", import.meta.url), "utf8")) as Record<string, unknown>;
  await github.close();
  // Only `setup --with checks` requests "checks", because GitHub then opens a check suite for the App on each push.
  const { checks, ...others } = github.world.installations.app.permissions;
  expect([manifest["default_permissions"], checks]).toEqual([others, "write"]);
  expect(manifest["default_events"]).toEqual(["push"]);
  expect(manifest["public"]).toBe(false);
});
