import { expect, test } from "vitest";
import { apps, failsMs } from "../apps/on-call.ts";
import { bundles } from "../bundles/estate.ts";
import { jobErrors, ofDownload } from "../../support/samples/job-errors.ts";
import { deploysMs } from "../stages/world.ts";
import { release, startShop } from "./world.ts";
import { serverAlert } from "./server-alert.ts";

const manyFiles = Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`apps/cache/${index}.yaml`, "a: 1\n"]));
const chartYaml = { "apps/cache/chart/Chart.yaml": "dependencies: [{ name: keystore, version: 4.2.0 }]\n" };
const changes = {
  values: { "apps/cache/values.yaml": "replicas: 3\n" },
  fleetYaml: { "apps/cache/fleet.yaml": "defaultNamespace: cache\n" },
  chartYaml,
  manyFiles,
  chartYamlAmongMany: { ...manyFiles, ...chartYaml },
  otherAppAndScript: { ...release("cart"), "scripts/lint.sh": "true\n" },
  valuesAndOtherFleetYaml: { "apps/cache/values.yaml": "replicas: 3\n", "apps/cart/fleet.yaml": "defaultNamespace: cart\n" },
};
type Case = [error: keyof typeof jobErrors, change: keyof typeof changes];

/** Fleet's Job begins to fail at cache, and #2 is merged. */
async function mergeDuring(error: string, change: keyof typeof changes) {
  const it = await startShop({
    files: { ...apps("cache", "cart", "pay"), ...bundles({ "tools/wiki": "acme/wiki:1" }) },
    gitRepos: [
      { name: "house", paths: ["apps"] },
      { name: "tools", paths: ["tools"] },
    ],
  });
  it.fleet.mishaps.setJobError("apps/cache", error);
  await it.merge("A change", changes[change], deploysMs);
  return it;
}

test.each<Case>([
  ["dependencyDown", "values"],
  ["dependencyDown", "fleetYaml"],
  ["dependencyDown", "manyFiles"],
  ["dependencyDown", "otherAppAndScript"],
  ["gitDown", "fleetYaml"],
  ["passwordExpired", "valuesAndOtherFleetYaml"],
  ["tagGone", "values"],
  ["apiServerDown", "otherAppAndScript"],
])("%s blocks a change of %s, pages, and every output advises Force Update", async (error, change) => {
  await using it = await mergeDuring(jobErrors[error], change);
  const chat = it.chat().join();
  expect(await it.toldTo(2)).toEqual([expect.stringMatching(/^⚠️ .* blocked/), expect.stringMatching(/^failure: Blocked/)]);
  expect(it.openAlerts()).toEqual([serverAlert]);
  expect(chat + it.comment(2)).not.toContain("@");
  for (const text of [chat, it.comment(2), it.status().text()]) expect(text).toContain("Force Update");
});

test.each<[...Case, cause: RegExp]>([
  ["versionGone", "fleetYaml", /keystore-4\.2\.0$/],
  ["tagGone", "fleetYaml", /commit: downloading OCI chart .*keystore:4\.2\.0: not found$/],
  ["dependencyDown", "chartYaml", /commit: updating helm dependencies: the index of a chart repository could not be fetched$/],
  ["dependencyDown", "chartYamlAmongMany", /dependencies/],
  ["brokenValues", "values", /did not find expected key$/],
])("%s fails a change of %s", async (error, change, cause) => {
  await using it = await mergeDuring(jobErrors[error], change);
  expect(await it.toldTo(2)).toEqual(["❌ cache failed in dev and prod", expect.stringMatching(cause)]);
  expect(it.chat().join()).toContain("<@U2>");
});

test("with Fleet's Unknown error, every output points to the Job's log", async () => {
  await using it = await mergeDuring(jobErrors.hidden, "fleetYaml");
  for (const text of [it.chat().join(), it.comment(2), it.status().text()]) expect(text).toContain("log of the GitRepo's Job");
});

test.each([
  "git::https://bot:hunter2@charts.example.test/charts.git",
  "git@charts.example.test:acme/charts.git?ref=v1&sshkey=hunter2",
  "https://charts.example.test/keystore.tgz?sig=hunter2",
])("no output has the credential of %s", async (address) => {
  await using it = await mergeDuring(ofDownload(`retrieving file from "${address}": cloning ${address}: EOF`), "values");
  const said = JSON.stringify([await it.toldTo(2), it.comment(2), it.posts, it.stage.histories.all]);
  expect(said).toMatch(/Blocked.*charts\.example\.test/);
  expect(said).not.toContain("hunter2");
});

test.each([false, true])("secret-renewed: a new Job has a new deadline (restarted before: %s)", async (isRestarted) => {
  await using it = await mergeDuring(jobErrors.passwordExpired, "otherAppAndScript");
  await it.pass(failsMs);
  if (isRestarted) await it.stage.restart();
  it.chat();
  it.fleet.mishaps.renewSecret("house");
  await it.pass(failsMs);
  expect([(await it.toldTo(2))[0], it.chat()]).toEqual([expect.stringMatching(/^⚠️ .* blocked/), []]);
  it.setChartFault(null);
  it.fleet.mishaps.renewSecret("house");
  await it.pass(deploysMs);
  expect((await it.toldTo(2))[0]).toBe("✅ cart 2 is deployed to dev and prod");
  expect(it.comment(2) + it.chat().join()).not.toMatch(/❌|@/);
  expect(it.alerts).toMatchObject([{ isOpen: false }]);
});
