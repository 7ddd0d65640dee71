import { expect, test } from "vitest";
import { verdictOf } from "../../../simulator/world/comment-table.ts";
import { bundles, type Estate, startEstate } from "./estate.ts";

const files = bundles({ "apps/cart": "acme/cart:1", "apps/pay": "acme/pay:1" });
const gitRepos = ["cart", "pay"].map((name) => ({ name, paths: [`apps/${name}`] }));
const brokenPay = { ...bundles({ "apps/pay": "acme/pay:2" }), "apps/pay/web.yaml": "selector: changed\n" };
const both = { ...brokenPay, ...bundles({ "apps/cart": "acme/cart:2" }) };
const failsMs = 1_200_000;

async function start() {
  const it = await startEstate({ files, gitRepos, status: { scope: "apps" } });
  await it.stage.pass(60_000);
  return it;
}

function rename({ gitHub, host }: Estate): void {
  gitHub.renameRepository(host.fullName, "acme/platform");
}

async function useNewName(it: Estate, gitRepo: string): Promise<void> {
  const { host, heads, trees } = it;
  const repo = host.url.replace("house", "platform");
  it.stage.fleet.serve({ host: { ...host, url: repo }, heads, trees, tags: new Map() });
  it.stage.fleet.changeGitRepo(gitRepo, { repo });
  await it.stage.pass(failsMs);
}

const verdicts = (it: Estate) =>
  it.gitHub
    .comments("acme/platform", 1)
    .flatMap(({ body }) => verdictOf(body) || [])
    .sort();

test("a success under a repository's previous name does not overwrite a failure under its new name", async () => {
  await using it = await start();
  rename(it);
  await useNewName(it, "pay");
  const { sha } = await it.merge("Raise both", both, failsMs);
  await it.stage.restart(failsMs);
  expect(verdicts(it)).toEqual(["✅ cart 2 is deployed to c1 and c2", "❌ pay 2 failed on c1 and c2"]);
  const statuses = [...it.gitHub.latestStatuses("acme/platform", sha)].map(([context, { state }]) => `${context} ${state}`);
  expect(statuses.sort()).toEqual(["fleet/fleet-default/cart success", "fleet/fleet-default/pay failure"]);
});

test("a GitRepo that changes to the new name does not overwrite the failure of one that keeps the old name", async () => {
  await using it = await start();
  await it.merge("Raise both", both, failsMs);
  rename(it);
  await useNewName(it, "cart");
  expect(verdicts(it)).toContain("❌ pay 2 failed on c1 and c2");
});

test("a comment is continued when its only GitRepo changes to the new name", async () => {
  await using it = await start();
  await it.merge("Raise pay", brokenPay, failsMs);
  rename(it);
  await useNewName(it, "pay");
  await it.merge("Fix pay", { "apps/pay/web.yaml": null }, failsMs);
  expect(verdicts(it)).toEqual([expect.not.stringContaining("❌")]);
});
