import { expect, test } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { statusCommand } from "../../../src/commands/status.ts";
import { askHistory } from "../../support/samples/ask-history.ts";
import { historyTerminal } from "../../support/samples/history-terminal.ts";
import { recordedMoment } from "./recorded-moment.ts";

/** The apps that `status` shows at a second of a recording, with Fleet's GitRepos as they were then. */
async function shownAt(name: string, second: number, ...args: readonly string[]): Promise<readonly string[]> {
  const { histories, gitRepos } = await recordedMoment(name, second);
  const { objects, run } = await historyTerminal(histories);
  const options = { nowMs: 0, namespace: "fleet-default" };
  for (const [gitRepo, counted] of gitRepos) {
    const created = objects.create(kinds.gitRepo, { metadata: { name: gitRepo } }, options);
    objects.replace(kinds.gitRepo, { ...created, status: counted }, { ...options, subresource: "status" });
  }
  const { stdout } = await run(statusCommand, ...args, "-o=wide");
  const rows = stdout.split("\n").filter((it) => / ago /.test(it));
  return rows.map((it) => it.replace(/\S+ +(over )?\d+ \w+ ago/, "").replaceAll(/ +/g, " "));
}

test("shop: the folders of staging and production are one app, each with its own last change", async () => {
  expect(await shownAt("shop", Infinity, "shop")).toMatchInlineSnapshot(`
    [
      "shop staging deployed 1/1 #3 Staging: gift cards",
      "shop prod deployed 2/2 #5 Revert "Prod: more memory"",
    ]
  `);
  expect(await shownAt("shop", Infinity, "prod2")).toMatchInlineSnapshot(`
    [
      "shop prod deployed 1/1 #5 Revert "Prod: more memory"",
    ]
  `);
});

test("twoapps: two folders without a stage in their names are two apps", async () => {
  expect(await shownAt("twoapps", Infinity)).toMatchInlineSnapshot(`
    [
      "mono-cart staging deployed 1/1 #6 cart: v4",
      "mono-pay staging deployed 1/1 #13 Revert "pay: bad label 1"",
    ]
  `);
});

test("crash: a crash loop shows long before the commit is degraded", async () => {
  expect(await shownAt("crash", 280)).toMatchInlineSnapshot(`
    [
      "crash staging not ready 0/1 #1 New cache",
    ]
  `);
});

test("worse: an app that was edited, and whose Deployment is then deleted, shows the current cause", async () => {
  const textAt = async (second: number) => askHistory("status", (await recordedMoment("worse", second)).histories).text();
  expect(await textAt(2_240)).toContain("Deployment worse-prod/pay differs in spec.replicas (on prod1)");
  const later = await textAt(2_300);
  expect(later).toContain("Deployment worse-prod/pay is missing (on prod1)");
  expect(later).not.toContain("differs");
});
