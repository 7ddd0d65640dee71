import { expect, test } from "vitest";
import { stringify } from "yaml";
import { deploysMs, startWorld, type World } from "../stages/world.ts";
import { bundles } from "./estate.ts";

// gateway is a chart with a bundle below it. halls only holds the values of the charts below it.

function remoteChart(folder: string, values?: object) {
  const helm = { repo: "https://charts.example.test", chart: "store", version: "1.0.0", values };
  return { [`${folder}/fleet.yaml`]: stringify({ helm }) };
}

const config = (folder: string, value: string) => ({ [`${folder}/main.yaml`]: `kind: ConfigMap\ndata: { value: ${value} }\n` });
const routes = (value: string) => ({ "apps/gateway/routes/fleet.yaml": "{}\n", ...config("apps/gateway/routes", value) });
const beside = bundles({ "tools/radio": "acme/radio:1" });
const gitRepos = [
  { name: "house", paths: ["apps"] },
  { name: "tools", paths: ["tools"] },
];
const stages = { c1: "staging", c2: "prod" };

async function expectEverywhere(it: World, text: string) {
  expect([...it.headlines(), ...(await it.toldTo(it.merges.length))]).toEqual([`✅ ${text}`, `✅ ${text}`, `success: ${text}`]);
}

test.each([
  ["values", remoteChart("apps/gateway", { replicas: 3 })],
  ["own files", config("apps/gateway", "new")],
])("a parent whose %s change together with its child is named too, and otherwise not", async (_, change) => {
  await using it = await startWorld({ files: { ...remoteChart("apps/gateway"), ...routes("one"), ...beside }, gitRepos, stages });
  await it.merge("Take more traffic", { ...change, ...routes("two") }, deploysMs);
  await expectEverywhere(it, "gateway and gateway-routes are deployed to staging and prod");
  await it.stage.restart();
  await it.merge("Add a path", routes("three"), deploysMs);
  await expectEverywhere(it, "gateway-routes is deployed to staging and prod");
  const histories = it.stage.histories.all.flatMap((history) => history.bundles ?? []);
  const titles = histories.filter((one) => one.bundle.shortName === "gateway").map((one) => one.running?.lastChange?.title);
  expect(titles).toEqual(Array(2).fill(expect.stringContaining("Take more traffic")));
});

test("a parent that only holds its children's values is not named, and adds no stage", async () => {
  // The simulator has no `valuesFiles`, so each child gets a copy of the parent's file.
  const files = ["values/of-prod.yaml", "mail/prod.yaml", "wiki/prod.yaml"];
  const values = (replicas: number) => Object.fromEntries(files.map((it) => [`apps/halls/${it}`, `replicas: ${replicas}\n`]));
  const halls = { "apps/halls/fleet.yaml": "{}\n", ...remoteChart("apps/halls/mail"), ...remoteChart("apps/halls/wiki") };
  await using it = await startWorld({ files: { ...halls, ...values(1), ...beside }, gitRepos, stages });
  await it.merge("Run two of each", values(2), deploysMs);
  await expectEverywhere(it, "A change to halls-mail and halls-wiki is deployed to prod");
});
