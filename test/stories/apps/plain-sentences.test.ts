import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { groupIntoTables } from "../../../src/commands/board/columns.ts";
import { bundles, withoutBundle } from "../bundles/estate.ts";
import { app, failsMs } from "../bundles/pod-estate.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { gather } from "./gather.ts";

// These layouts are invented. They are modeled on public repositories in which a reported sentence would be unacceptable to the
// owner.

const onOne = [{ name: "house", paths: ["apps"], cluster: "c1" }];
const appsNamed = (...names: readonly string[]) => bundles(Object.fromEntries(names.map((it) => [`apps/${it}`, `${it}:1`])));
const without = (name: string) => withoutBundle(`apps/${name}`);

function chart(folder: string, version: string, more: { defaultNamespace?: string; releaseName?: string | undefined } = {}) {
  const helm = { releaseName: more.releaseName, repo: "https://charts.example.test", chart: "store", version };
  return { [`${folder}/fleet.yaml`]: stringify({ defaultNamespace: more.defaultNamespace, helm }) };
}

describe("a cause", () => {
  test("comes first, and no output repeats the only cluster or counts it", async () => {
    await using it = await startStory({ files: appsNamed("cart", "pay"), gitRepos: onOne });
    const { sha } = await it.merge("Typo", bundles({ "apps/cart": "nowhere/cart:2" }), failsMs);
    const cause = String.raw`not ready since \d\d:\d\d UTC: Deployment \S+: Replicas: 0/1`;
    expect(it.newPosts("/slack").map((one) => one["text"])).toEqual([
      expect.stringMatching(`^❌ cart 2 failed on c1 · ${cause} · `),
    ]);
    expect(it.comment(1).replaceAll("\\", "")).toMatch(new RegExp(`failed on c1\\n\\n> ${cause}\\n`));
    expect(await it.stateOn(sha)).toMatch(new RegExp(`^failure: cart 2 failed on c1: ${cause}$`));
    expect((await it.agreed()).causeOf("cart")).toMatch(new RegExp(String.raw`^${cause} \(on c1\)$`));
  });

  test("names an app that was removed since, and not its Bundle", async () => {
    const names = ["a", "b", "c", "d", "e", "wiki"];
    await using it = await startStory({ files: appsNamed(...names) });
    await it.merge("Typo", bundles({ "apps/wiki": "nowhere/wiki:2" }), failsMs);
    await it.merge("All", Object.fromEntries(names.map((name) => [`apps/${name}/odd.yaml`, "a: 1\n"])), failsMs);
    await it.merge("Remove", { ...without("wiki"), "apps/wiki/odd.yaml": null }, failsMs);
    expect(it.comment(2)).toMatch(/^> wiki: /m);
  });
});

describe("a removal", () => {
  test("has its own clause, and names its location in the chat", async () => {
    await using it = await startStory({ files: appsNamed("kiosk", "wiki"), gitRepos: onOne });
    await it.merge("Move the kiosk into the wiki", { ...without("kiosk"), ...bundles({ "apps/wiki": "wiki:2" }) }, deploysMs);
    const sentence = "wiki 2 is deployed to c1, and kiosk is removed there";
    expect(await it.toldTo(1)).toEqual([`✅ ${sentence}`, `success: ${sentence}`]);
    expect(it.chat()).toContainEqual(expect.stringContaining("🗑️ kiosk is uninstalled from c1"));
  });

  test("is named even among many changed apps", async () => {
    const names = ["a", "b", "c", "d", "e", "f"];
    await using it = await startStory({ files: appsNamed(...names, "zoo"), gitRepos: onOne });
    await it.merge(
      "Tidy up",
      { ...without("zoo"), ...bundles(Object.fromEntries(names.map((name) => [`apps/${name}`, `${name}:2`]))) },
      deploysMs,
    );
    const sentence = "a 2, b 2, c 2 and 3 more are deployed to c1, and zoo is removed there";
    expect(await it.toldTo(1)).toEqual([`✅ ${sentence}`, `success: ${sentence}`]);
  });
});

describe("a version", () => {
  const [before, after] = ["3f9a1c07be5d42e8a6710c9d84b2f5e0a7d3c618", "b81d5e2290c47fa3d6e1085b7c9a34f2d0e6a175"];

  test("that is a SHA is abbreviated like a commit SHA", async () => {
    await using it = await startStory({ files: { ...app("ferry", `ferry:${before}`), ...appsNamed("wiki") }, gitRepos: onOne });
    await it.merge("Sell return tickets", app("ferry", `ferry:${after}`), deploysMs);
    expect(await it.toldTo(1)).toEqual(["✅ ferry b81d5e2 is deployed to c1", "success: ferry b81d5e2 is deployed to c1"]);
    expect(it.chat()).toEqual([expect.stringContaining("✅ ferry 3f9a1c0 → b81d5e2 is deployed to c1")]);
    expect(it.status({ view: { width: 100 } }).text()).toMatch(/^ferry +b81d5e2 /m);
  });

  test("that is long keeps its start in the chat, in the status and in its row", async () => {
    const names = ["harbour-portal-north", "harbour-portal-south"];
    const charts = (version: string) =>
      Object.assign({}, ...names.map((it) => chart(`apps/${it}`, version))) as Record<string, string>;
    await using it = await startStory({
      files: { ...charts("0.4.1-rc.118.some-new-layout-for-the-first-page-of-the-portal.5c1e7a90"), ...appsNamed("wiki") },
      gitRepos: onOne,
    });
    const { sha } = await it.merge(
      "Show the tides",
      charts("0.4.1-rc.121.some-new-layout-for-the-first-page-of-the-portal.e04b66d3"),
      deploysMs,
    );
    for (const text of [it.chat().join(), await it.stateOn(sha)]) expect(text).toContain("north (chart 0.4.1-rc.121…) and");
    expect(it.status({ view: { width: 80 } }).text()).toMatch(/^harbour-portal-north +chart 0\.4\.1-rc\S*… /m);
  });

  test("of another image is not named, unless the change has updated it", async () => {
    await using it = await startStory({ files: { ...app("archive", "tablebase:15.2"), ...appsNamed("wiki") }, gitRepos: onOne });
    await it.merge("Upgrade the archive", { "apps/archive/cluster.yaml": "version: 17.1\n" }, deploysMs);
    await it.merge("Upgrade the client", app("archive", "tablebase:17.1"), deploysMs);
    expect([1, 2].map(it.headline)).toEqual(["✅ archive is deployed to c1", "✅ archive (tablebase 17.1) is deployed to c1"]);
  });
});

describe("facts", () => {
  const products = [{ name: "bakery" }, { name: "library" }].map((it) => ({ ...it, paths: [it.name], cluster: "c1" }));

  test.each([
    ["releases", (product: string) => `${product}-database`, ["bakery-database", "library-database"]],
    ["no releases", () => undefined, ["database", "database"]],
  ])("two subfolders of one name, with %s, are two apps", async (_, releaseOf, names) => {
    const files = products.flatMap(({ name }) => [
      chart(`${name}/database`, "1.0.0", { defaultNamespace: name, releaseName: releaseOf(name) }),
      chart(`${name}/${name}-site`, "1.0.0", { defaultNamespace: name }),
    ]);
    await using it = await startStory({ files: Object.assign({}, ...files) as Record<string, string>, gitRepos: products });
    const { board } = await gather(it);
    expect(
      board
        .map((one) => one.name)
        .filter((name) => name.endsWith("database"))
        .sort(),
    ).toEqual(names);
  });

  test("a parent folder is not credited with its child's change", async () => {
    const files = { ...chart("apps/market", "1.0.0"), ...bundles({ "apps/market/scales": "scales:1", "apps/wiki": "wiki:1" }) };
    await using it = await startStory({ files, gitRepos: onOne });
    await it.merge("Weigh in grams", bundles({ "apps/market/scales": "scales:2" }), deploysMs);
    await it.merge("Add a till", bundles({ "apps/market/till": "till:1" }), deploysMs);
    expect([1, 2].map(it.comment).join()).not.toContain("`market`");
    const titleOf = (name: string) => {
      const all = it.stage.histories.all.flatMap((history) => history.bundles ?? []);
      return all.find((one) => one.bundle.shortName === name)?.running?.lastChange?.title;
    };
    expect(titleOf("market-scales")).toContain("Weigh in grams");
    expect(titleOf("market") ?? "").not.toMatch(/grams|till/);
    await it.merge("Raise the market", chart("apps/market", "1.1.0"), deploysMs);
    expect(titleOf("market")).toContain("Raise the market");
  });

  test("an app on two clusters has no empty cell under one of them, and status names every location", async () => {
    const gitRepos = [
      { name: "gateway", paths: ["gateway"] },
      { name: "gateway", paths: ["gateway"], namespace: "fleet-local" },
      { name: "tracer", paths: ["tracer"], cluster: "c1" },
      { name: "tracer", paths: ["tracer"], namespace: "fleet-local" },
      { name: "ledger", paths: ["ledger"], cluster: "c1" },
    ] as const;
    await using it = await startStory({
      files: bundles({ gateway: "gateway:1", tracer: "tracer:1", ledger: "ledger:1" }),
      gitRepos,
    });
    const { board, statusText } = await gather(it);
    const table = groupIntoTables(board).find(({ apps }) => apps.some((one) => one.name === "gateway"));
    expect(table?.columns.map((one) => one.title).sort()).toEqual(["c1, c2", "local"]);
    expect(statusText).toMatch(/\bledger +c1 /);
  });

  test("a pull request with different apps in its stages names the stages", async () => {
    const gitRepos = ["dev", "prod"].map((stage, index) => ({
      name: `town-${stage}`,
      paths: [`envs/${stage}`],
      cluster: `c${index + 1}`,
    }));
    const images = (tag: string, ...folders: readonly string[]) =>
      bundles(Object.fromEntries(folders.map((folder) => [`envs/${folder}`, `${folder.split("/")[1]}:${tag}`])));
    await using it = await startStory({ files: images("1", "dev/wiki", "dev/mail", "prod/wiki", "prod/mail"), gitRepos });
    await it.merge("Renew the keys", images("2", "dev/wiki", "prod/wiki", "prod/mail"), deploysMs);
    expect(it.headline(1)).toBe("✅ This pull request is deployed to dev and prod");
  });
});
