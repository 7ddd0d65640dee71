import { expect, test } from "vitest";
import { bundles, withoutBundle } from "../bundles/estate.ts";
import {
  addGitRepo,
  pagingProduction,
  playInstall,
  series,
  setHealthy,
  statusRows,
  takeNews,
} from "../../upgrade/guessed-stages.ts";
import { failsMs, startWorld } from "../../upgrade/open-alerts-world.ts";

/** Some GitRepos of upgrade/guessed-stages.ts, with the README's install, Slack, the gauge, and a pager for production. */
async function start(...only: readonly string[]) {
  const world = await startWorld();
  world.stage.exportsApps = true;
  await world.stage.restart(0);
  await playInstall(world, { notifications: pagingProduction(), only });
  takeNews(world);
  const after = async (act: () => void) => {
    act();
    await world.stage.pass(failsMs);
    return takeNews(world);
  };
  const setting =
    (isHealthy: boolean) =>
    (...places: readonly string[]) =>
      after(() => places.forEach((it) => setHealthy(world, it, isHealthy)));
  return { ...world, fleet: world.stage.fleet, after, crash: setting(false), heal: setting(true) };
}

const down = (app: string, place: string) => `❌ ${app} 1.1 is degraded ${place}`;
const target = (clusterName: string, name = "") => ({ name, clusterName, matchLabels: {} });

test("a guessed stage suppresses no page on a production cluster, but a dev that a sibling confirms stays dev", async () => {
  await using it = await start("gitops-dev", "data-integration", "wiki-dev", "wiki-prod");
  expect(await it.crash("workbench/editor harbour", "pipes/importer harbour", "envs/dev/wiki harbour")).toEqual([
    "trigger data-integration-pipes-importer",
    "trigger gitops-dev-workbench-editor",
    "❌ importer 1.1 in prod, editor 1.1 in prod and wiki 1.1 in dev are degraded",
  ]);
  expect(series(it)).toEqual(["editor prod true", "importer prod true", "wiki dev false"]);
  expect(statusRows(it, "importer")).toEqual(["dev | deployed", "prod | down"]);
  expect(await it.crash("envs/prod/wiki harbour")).toEqual(["trigger wiki-prod-envs-prod-wiki", down("wiki", "in prod")]);
});

test("a label role, a cluster's name and Fleet's target give stages, and a label team does not", async () => {
  await using it = await start("town", "gateway", "ledger");
  expect(await it.crash("town/news mole", "edge/gateway quay-test", "books/ledger jetty")).toEqual([
    down("gateway", "in test"),
    down("ledger", "in uat"),
    down("news", "in staging"),
  ]);
  expect(series(it)).toEqual(["gateway test false", "ledger uat false", "news staging false"]);
  expect(statusRows(it, "news")).toEqual(["staging | down", "production | deployed"]);
  expect(await it.crash("town/news dock", "books/ledger pier")).toEqual([
    "trigger ledger-books-ledger",
    "trigger town-town-news",
    down("ledger", "on pier"),
    down("news", "in production"),
  ]);
});

test("of the clusters that Rancher names dev, shop-staging and prod, only the last pages", async () => {
  await using it = await start("market", "town");
  expect(await it.crash("market/cart c-7k2xq", "market/cart c-x9r3t")).toEqual([down("cart", "in dev")]);
  expect(await it.crash("market/pay c-4hn8w")).toEqual([down("pay", "in staging")]);
  expect(await it.crash("market/pay c-p5d2m")).toEqual(["trigger market-market-pay", down("pay", "in prod")]);
});

test("an alert stays open when a sibling is added, and an outage pages when the sibling is removed", async () => {
  await using it = await start("gitops-dev", "town");
  const [editor, key] = ["workbench/editor harbour", "gitops-dev-workbench-editor"];
  await it.crash(editor);
  const sibling = { name: "gitops-prod", path: "workbench", on: ["dock"] };
  expect(await it.after(() => addGitRepo(it, sibling))).toEqual(["✅ editor 1.1 and forge 1.1 are deployed to prod"]);
  expect([series(it), statusRows(it, "editor")]).toEqual([["editor prod true"], ["dev | down", "prod | deployed"]]);
  expect(await it.heal(editor)).toEqual([`resolve ${key}`, "✅ editor 1.1 has recovered in dev"]);
  expect(await it.crash(editor)).toEqual([down("editor", "in dev")]);
  expect(await it.after(() => it.fleet.removeGitRepo("gitops-prod"))).toEqual([
    `trigger ${key}`,
    expect.stringContaining("uninstalled"),
  ]);
  expect(series(it)).toEqual(["editor prod true"]);
  expect([await it.heal(editor), series(it)]).toEqual([[`resolve ${key}`, "✅ editor 1.1 has recovered in prod"], []]);
});

test("an outage in a guessed stage pages as soon as its cluster is labelled as production", async () => {
  await using it = await start("gitops-dev", "town");
  expect(await it.after(() => it.fleet.setClusterLabels("harbour", {}))).toEqual([]);
  expect(await it.crash("workbench/editor harbour")).toEqual([down("editor", "in dev")]);
  expect(await it.after(() => it.fleet.setClusterLabels("harbour", { env: "prod" }))).toEqual([
    "trigger gitops-dev-workbench-editor",
  ]);
  expect([series(it), statusRows(it, "editor")]).toEqual([["editor prod true"], ["prod | down"]]);
});

test.each([
  ["dropping the target pages nobody", [target("pier")], [], []],
  ["removing its name pages", [target("pier"), target("jetty")], ["trigger ledger-books-ledger"], ["ledger  true"]],
])("an app fails on the cluster of Fleet's target uat: %s", async (...[, targets, pages, open]) => {
  await using it = await start("ledger", "town");
  await it.crash("books/ledger jetty");
  const news = await it.after(() => it.fleet.changeGitRepo("ledger", { targets }));
  expect([news.filter((line) => /^(?:trigger|✅)/.test(line)), series(it)]).toEqual([pages, open]);
});

test("a commit that changes an app and adds or removes its sibling uninstalls nothing else", async () => {
  await using it = await start("gitops-dev", "town");
  await it.merge("Shop", bundles({ "workbench/shop-staging": "acme/shop:1" }));
  await it.stage.pass(180_000);
  expect(takeNews(it)).toEqual(["✅ shop-staging (shop 1) is deployed to prod"]);
  await it.merge("Both", bundles({ "workbench/shop-staging": "acme/shop:2", "workbench/shop-prod": "acme/shop:2" }));
  await it.stage.pass(180_000);
  expect(takeNews(it)).toEqual([expect.stringMatching(/^✅ shop .* staging/)]);
  const removed = withoutBundle("workbench/shop-prod");
  await it.merge("Alone", { ...bundles({ "workbench/shop-staging": "acme/shop:3" }), ...removed });
  await it.stage.pass(180_000);
  expect(takeNews(it)).toEqual(["✅ shop-staging (shop 2 → 3) is deployed to prod", "🗑️ shop is uninstalled from prod"]);
});
