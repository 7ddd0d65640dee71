import { describe, expect, test } from "vitest";
import { type Asked, askHistory, columnsOf } from "../../../test/support/samples/ask-history.ts";
import { platformHistory } from "../../../test/support/samples/bundled-histories.ts";
import { sampleFleetCounts } from "../../../test/support/samples/busy-weeks.ts";
import { crowdedApps, oneCluster, threeStages } from "../../../test/support/samples/crowded-histories.ts";
import { historyTerminal } from "../../../test/support/samples/history-terminal.ts";
import { statusCommand } from "../status.ts";
import { getDisplayWidth } from "./width.ts";

const present = { counts: sampleFleetCounts(threeStages), stoppedWriters: [] };
const widerThan = (width: number, text: string) => text.split("\n").filter((it) => getDisplayWidth(it) > width);

describe.each([160, 100, 80, 45])("in %i columns", (width) => {
  const view = { width };

  test.each<["status" | "history", Asked]>([
    ["status", {}],
    ["status", { view: { showsNamespaces: true } }],
    ["status", { name: "media-1-operator" }],
    ["status", { cluster: "lisbon" }],
    ["status", { pullRequest: 104 }],
    ["status", { pullRequest: 9_999 }],
    ["history", { view: { showsNamespaces: true } }],
    ["history", { at: "1h" }],
  ])("every line of %s %j fits", (subcommand, asked) => {
    const answer = askHistory(subcommand, [...oneCluster, ...threeStages], { ...asked, present, view: { ...asked.view, width } });
    expect(widerThan(width, answer.text())).toEqual([]);
  });

  test("140 apps on one cluster have distinct names, and each has its version and its state in its row", () => {
    const answer = askHistory("status", oneCluster, { view });
    const text = answer.text();
    expect(widerThan(width, text)).toEqual([]);
    expect(new Set(columnsOf(answer, "APP")).size).toBe(140);
    const numbers = columnsOf(answer, "VERSION").map((it) => it.replace(/^\S+ (?!\()/, "").replace(/…$/, ""));
    expect(numbers.filter((it) => !/\d/.test(it) || crowdedApps.every(({ version }) => !version.startsWith(it)))).toEqual([]);
    expect(columnsOf(answer, "STATE")).toEqual(Array.from({ length: 140 }, () => "deployed"));
  });

  test("40 apps in three stages keep their names, versions, failures and causes", () => {
    const answer = askHistory("status", threeStages, { present, view });
    expect(new Set(columnsOf(answer, "APP")).size).toBe(40);
    expect(new Set(columnsOf(answer, "APP", "STAGE")).size).toBe(120);
    expect(columnsOf(answer, "VERSION").filter((it) => /^\d+\.\d\.0$/.test(it))).toHaveLength(120);
    expect(answer.text().match(/failed [\da-f]{7}/g)).toHaveLength(5);
    expect(answer.text().match(/field\s+is\s+immutable/g)).toHaveLength(5);
  });
});

test("a pipe gets 100 columns, and -o wide everything", async () => {
  const { shown } = await historyTerminal(threeStages);
  const [normal, wide] = [await shown(statusCommand), await shown(statusCommand, "-o", "wide")];
  expect(widerThan(100, normal)).toEqual([]);
  expect(normal).toContain("-o wide also shows RUNNING, AUTHOR.");
  expect(wide).toMatch(/^media-1-operator +dev +media-1-operator:1\.3\.0 +38ec477 /m);
  expect(wide).not.toMatch(/…|see below/);
});

test("one row keeps its columns, and -o wide keeps those that repeat", () => {
  const one = askHistory("status", [platformHistory], { name: "wiki", view: { width: 100 } });
  expect(columnsOf(one, "APP", "VERSION", "STATE")).toEqual(["wiki | 2.4.0 | deployed"]);
  expect(columnsOf(askHistory("status", [platformHistory]), "STATE")).toEqual(["deployed", "deployed", "deployed"]);
});
