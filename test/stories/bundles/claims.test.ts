import { expect, test } from "vitest";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { bundles, type Estate, startEstate } from "./estate.ts";

const image = (reference: string) => bundles({ "apps/web": reference });
const settings = (ingress: boolean, metrics: boolean, top = "") => ({
  "apps/web/settings.yaml": `${top}ingress:\n  enabled: ${ingress}\n  host: a\nmetrics:\n  enabled: ${metrics}\n`,
});
const files = { ...image("acme/web:1"), ...settings(false, false) };
const saidTo = (it: Estate, pullRequest: number) => [...it.rows(pullRequest), ...columnsOf(it.status({ pullRequest }), "STATE")];
const figuresOf = (it: Estate) => (it.history().json() as { histories: { figures: object }[] }).histories[0]!.figures;

test("a setting that is tuned later counts as deployed, not failed, and is current again when its value returns", async () => {
  await using it = await startEstate({ files });
  await it.merge("Add", settings(false, false, "pool: 40\n"));
  await it.merge("Raise", settings(false, false, "pool: 60\n"));
  expect(saidTo(it, 1)).toEqual(["✅ Deployed; later changed by #2", "deployed, later changed"]);
  expect(figuresOf(it)).toMatchObject({ failures: 0 });
  await it.merge("Lower", settings(false, false, "pool: 40\n"));
  expect([saidTo(it, 1), saidTo(it, 2)]).toEqual([
    ["✅ Deployed", "deployed"],
    ["↩️ Reverted by #3", "reverted"],
  ]);
});

test("the next release does not edit the comment, and a superseded release passes without a check mark", async () => {
  await using it = await startEstate({ files });
  await it.merge("Two", image("acme/web:2"));
  const { sha } = await it.merge("Three", image("slow/web:3"), 30_000);
  await it.merge("Four", image("acme/web:4"));
  expect([saidTo(it, 1), saidTo(it, 2)]).toEqual([
    ["✅ Deployed", "deployed, later changed"],
    ["↪️ Superseded by #3; house (web 4) is deployed", "superseded"],
  ]);
  expect([...(await it.host.statuses(sha)).values()]).toMatchObject([{ state: "success" }]);
});

test("a problem that has not yet become a failure is kept across a restart", async () => {
  await using it = await startEstate({ files });
  const { sha } = await it.merge("Wrong", image("nowhere/web:2"), 170_000);
  await it.merge("Right", image("acme/web:3"), 0);
  await it.stage.restart();
  expect(it.rows(1)).toEqual(["↪️ Superseded by #2; house (web 3) is deployed"]);
  expect([...(await it.host.statuses(sha)).values()]).toMatchObject([{ state: "failure" }]);
});

test("a reverted line is not restored by an equal line elsewhere, although the line below it changes too", async () => {
  await using it = await startEstate({ files });
  await it.merge("Ingress on", settings(true, false));
  await it.merge("Ingress off", settings(false, false));
  await it.merge("Metrics on", {
    "apps/web/settings.yaml": "ingress:\n  enabled: false\n  host: b\nmetrics:\n  enabled: true\n",
  });
  expect(saidTo(it, 1)).toEqual(["↩️ Reverted by #2", "reverted"]);
});

test("a line is tracked by its position, also after lines are inserted above it", async () => {
  await using it = await startEstate({ files: { ...files, ...settings(false, true) } });
  await it.merge("Ingress on", settings(true, true));
  await it.merge("Metrics off", settings(true, false));
  await it.merge("Three lines", settings(true, false, "a: 1\nb: 2\nc: 3\n"));
  expect(saidTo(it, 1)).toEqual(["✅ Deployed", "deployed"]);
  await it.merge("Ingress off", settings(false, false, "a: 1\nb: 2\nc: 3\n"));
  await it.merge("Metrics on", settings(false, true, "a: 1\nb: 2\nc: 3\n"));
  expect([it.rows(1), it.rows(2)]).toEqual([["↩️ Reverted by #4"], ["↩️ Reverted by #5"]]);
});

test("equal lines in one poll are distinguished", async () => {
  await using it = await startEstate({ files });
  await it.merge("Ingress on", settings(true, false), 0);
  await it.merge("Metrics on", settings(true, true), 0);
  await it.merge("Ingress off", settings(false, true));
  expect([it.rows(1), it.rows(2)]).toEqual([["↩️ Reverted by #3"], ["✅ Deployed"]]);
});

const tag = (stage: string, version: string) => ({
  [`apps/web/${stage}.yaml`]: `image:\n  repository: acme/shop\n  tag: ${version}\n`,
});
const staged = { files: { "apps/web/fleet.yaml": "{}\n", ...tag("staging", "2.0.0"), ...tag("prod", "1.0.0") }, hasStages: true };

test("a stage is a version behind at the same commit, and a tag from a diff is marked", async () => {
  await using it = await startEstate(staged);
  expect(it.status({ name: "house" }).text()).toContain("Cannot determine whether prod is behind staging");
  await it.merge("Promote", tag("prod", "2.0.0"));
  await it.merge("Try", tag("staging", "3.0.0"));
  expect(it.status({ name: "house" }).text()).toContain(
    "1 version behind staging:\n  shop:3.0.0 (set in values) (prod has 2.0.0)",
  );
  expect(it.comment(2)).toContain("Image: shop `2.0.0` → `3.0.0` (set in values)");
});

test("the tags of two stages in one poll each count for the stage that their file is named after", async () => {
  await using it = await startEstate(staged);
  await it.merge("Promote", tag("prod", "2.0.0"), 0);
  await it.merge("Try", tag("staging", "3.0.0"));
  const versions = ["staging | shop:3.0.0 (set in values)", "prod | shop:2.0.0 (set in values)"];
  expect(columnsOf(it.status(), "STAGE", "VERSION")).toEqual(versions);
  expect(it.comment(1)).not.toContain("3.0.0");
  expect([it.rows(1), it.rows(2)]).toEqual([["prod ✅ Deployed"], ["staging ✅ Deployed"]]);
});

test("two tags in one poll are shown for neither stage if their files are not named after a stage", async () => {
  const values = (name: string, version: string) => ({ [`apps/web/helm/values-${name}.yaml`]: `image:\n  tag: ${version}\n` });
  const before = { "apps/web/fleet.yaml": "{}\n", ...values("blue", "2.0.0"), ...values("green", "1.0.0") };
  await using it = await startEstate({ files: before, stages: { c1: "blue", c2: "green" } });
  it.stage.fleet.setClusterLabels("c1", { ring: "blue", env: "staging" });
  it.stage.fleet.setClusterLabels("c2", { ring: "green", env: "prod" });
  await it.merge("Promote", values("green", "2.0.0"), 0);
  await it.merge("Try", values("blue", "3.0.0"));
  expect(it.rows(2)).toEqual([expect.stringContaining("✅ Deployed")]);
  expect(it.status().text() + it.comment(1) + it.comment(2)).not.toContain("3.0.0");
});

test("a key that a change removed is noticed when it returns with another value", async () => {
  const limit = (line: string) => ({ "apps/web/limits.yaml": `kind: ConfigMap\ndata:\n  first: 1\n${line}  last: 1\n` });
  await using it = await startEstate({ files: { ...files, ...limit("  limit: 10\n") } });
  await it.merge("No limit", limit(""));
  await it.merge("Another limit", limit("  limit: 20\n"));
  expect(saidTo(it, 1)).toEqual(["✅ Deployed; later changed by #2", "deployed, later changed"]);
});
