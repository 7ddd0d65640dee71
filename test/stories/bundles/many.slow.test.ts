import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { bundles, startEstate } from "./estate.ts";
import { app, one, typo } from "./pod-estate.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { isNight } from "../../night.ts";

test("1,500 bundles are stored completely, and a change of the last one is reported after a restart", async () => {
  const names = [...Array.from({ length: 1_499 }, (_, index) => `app${hash("sha1", String(index)).slice(0, 10)}`), "wiki"];
  const files = bundles(Object.fromEntries(names.map((it, index) => [`apps/${it}`, `acme/${it}:1.${index}`])));
  await using it = await startEstate({ files, gitRepos: [{ name: "house", paths: ["apps"], cluster: "c1" }] });
  await it.stage.restart();
  await it.merge("Wiki", bundles({ "apps/wiki": "acme/wiki:2" }), 300_000);
  expect(it.comment(1)).toContain("Image: wiki `1.1499` → `2`\n\n");
  expect(columnsOf(it.status(), "VERSION").filter((version) => version !== "-")).toHaveLength(1_500);
  expect(it.stage.histories.all[0]?.rollouts[0]?.changes).toMatchObject({ changedCount: 1 });
  const streams = (await it.stage.stored()).flatMap((document) => document.spec.streams);
  expect(Math.max(...streams.map((text) => text.length))).toBeLessThan(131_072);
});

test("reading Pods costs the same requests for 10 clusters as for many, even if the clusters deny access", async () => {
  const play = async (count: number) => {
    await using it = await startEstate({ files: one, workloadAccess: everyCluster });
    const { fleet, downstream } = it.stage;
    for (let index = 3; index <= count; index += 1) fleet.addCluster({ name: `c${index}` });
    await it.stage.rest();
    const requestsFor = async (files: Record<string, string>) => {
      downstream.requested.length = 0;
      await it.merge("Change", files, 0);
      for (let second = 0; second < 300 && downstream.requested.length === 0; second += 1) await it.stage.pass(1_000);
      await it.stage.pass(105_000);
      return downstream.requested.length;
    };
    const counts = [await requestsFor(app("web", "shop:2")), await requestsFor(typo)];
    await it.merge("Fix", app("web", "shop:3"), 300_000);
    downstream.refusing = fleet.clusterNames;
    return [...counts, await requestsFor(typo)];
  };
  expect([await play(10), await play(isNight ? 1_000 : 200)]).toEqual([
    [1, 12, 13],
    [1, 12, 13],
  ]);
});
