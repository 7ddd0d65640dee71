import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { afterAll, expect, test } from "vitest";
import { getProgramName } from "./distribution.ts";

const [linked = "", other = ""] = ["linked", "other"].map((it) => mkdtempSync(join(tmpdir(), `signalman-${it}-`)));
symlinkSync(resolve("bin/signalman"), join(linked, "signalman"));
writeFileSync(join(other, "signalman"), "");
afterAll(() => {
  for (const folder of [linked, other]) rmSync(folder, { recursive: true });
});

test.each([
  ["PATH leads to it", { PATH: [tmpdir(), linked].join(delimiter) }, "signalman"],
  ["PATH does not", { PATH: "/nowhere" }, "bin/signalman"],
  ["PATH has another copy first", { PATH: [other, linked].join(delimiter) }, "bin/signalman"],
  ["only npx has put it on PATH", { PATH: linked, npm_lifecycle_event: "npx" }, "bin/signalman"],
])("the program's name if %s", (_, env, name) => {
  expect(getProgramName(env)).toBe(name);
});
