import { existsSync } from "node:fs";
import { isAbsolute, join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { findHelm } from "../../../scripts/generate/helm.ts";
import { brokenInstalls } from "../../support/samples/broken-installs.ts";
import { useDoctorStage } from "../../support/samples/doctor-stage.ts";
import { emptyFolder, released } from "./files.ts";
import { type, typeWell } from "./terminal.ts";

const start = useDoctorStage();
const prefix = emptyFolder();
const surroundings = { folder: emptyFolder(), path: [join(prefix, "bin")] };
/** The address that the release's own README gives for the chart. */
let chart = "";

beforeAll(async () => {
  await typeWell(["npm", "install", "--global", `--prefix=${prefix}`, released("signalman-VERSION.tgz")], surroundings);
  const readme = await typeWell([findHelm()!, "show", "readme", released("signalman-chart-VERSION.tgz")], surroundings);
  [, chart = ""] = /helm upgrade --install signalman (oci:\S+)/.exec(readme) ?? [];
});

test.each(Object.entries(brokenInstalls))("%s: the commands that the package prints need no clone", async (_, arrange) => {
  const stage = await start();
  await arrange(stage);
  const env = { KUBECONFIG: stage.kubeconfig };
  const { stdout } = await type(["signalman", "doctor", "-o", "wide"], { ...surroundings, env });
  expect(stdout).toMatch(/^ {4}(?:helm|kubectl|env) /m);
  expect(stdout).not.toMatch(/bin\/signalman|IMAGE to your image repository/);
  for (const [, named] of stdout.matchAll(/helm upgrade (?:--install )?\S+ (\S+)/g)) expect(named).toBe(chart);
  const files = [...stdout.matchAll(/--filename (\S{2,})/g)].map(([, path = ""]) => path);
  expect(files.filter((it) => !isAbsolute(it) || !existsSync(it))).toEqual([]);
});
