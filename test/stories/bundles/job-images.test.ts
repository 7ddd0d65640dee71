import { expect, test } from "vitest";
import { stringify } from "yaml";
import { deploysMs, startWorld } from "../stages/world.ts";
import { bundles } from "./estate.ts";

/** An operator runs the app, so git shows only the image of its nightly Job. */
function operated(app: string, version: string, ofJob: string) {
  const template = { spec: { containers: [{ name: "dump", image: `acme/tablebase:${ofJob}` }] } };
  return {
    [`apps/${app}/fleet.yaml`]: "{}\n",
    [`apps/${app}/main.yaml`]: stringify({ kind: "Cluster", spec: { imageName: `acme/tablebase:${version}` } }),
    [`apps/${app}/nightly.yaml`]: stringify({ kind: "CronJob", spec: { jobTemplate: { spec: { template } } } }),
  };
}

test.each([
  ["town-tablebase-conf", "apps"],
  ["tablebase", "apps/tablebase"],
])("%s shows the version of its Job only if the change has updated that version", async (app, path) => {
  await using it = await startWorld({
    files: { ...operated(app, "16.4", "15.2"), ...bundles({ "apps/radio": "acme/radio:1", "tools/wiki": "acme/wiki:1" }) },
    gitRepos: [
      { name: "tablebase", paths: [path], cluster: "c2" },
      { name: "tools", paths: ["tools"] },
    ],
  });
  await it.merge("Raise the database", operated(app, "17.1", "15.2"), deploysMs);
  const text = `${app} is deployed to prod`;
  expect([...it.headlines(), ...(await it.toldTo(1))]).toEqual([`✅ ${text}`, `✅ ${text}`, `success: ${text}`]);
  await it.merge("Raise the Job", operated(app, "17.1", "17.0"), deploysMs);
  expect(it.headlines()).toEqual([expect.stringContaining("15.2 → 17.0")]);
});
