import { expect, test } from "vitest";
import { askHistory, columnsOf } from "../../../test/support/samples/ask-history.ts";
import { sampleFailedChange } from "../../../test/support/samples/failed-change.ts";
import { sampleHistory } from "../../../test/support/samples/rollout-history.ts";

const view = { width: 100 };

test("VERSION is a column although all rows agree, and an error of several stages is given once", () => {
  const histories = ["staging", "prod"].map((target, targetIndex) => ({ ...sampleFailedChange({ target }), targetIndex }));
  expect(askHistory("status", histories, { view }).text()).toMatchInlineSnapshot(`
    "APP  STAGE    VERSION  STATE
    web  staging  2.4.1    failed 78b3ba1
      for 60 min: Deployment.apps "web": spec.selector: field is immutable (on staging-1)
      change: web:2.5.0, Rename the labels
    web  prod     2.4.1    failed 78b3ba1
      for 60 min: same error as in staging (on prod-1)
      change: web:2.5.0, Rename the labels
    Same for all: RUNNING 0f98b1f, SINCE 119 min ago, TITLE Rename the labels
    "
  `);
});

test("the title next to a failure is that of the failed commit, and an unchanged version is not shown as failed", () => {
  const answer = askHistory("status", [sampleFailedChange({ version: "2.4.1" })], { view });
  expect(columnsOf(answer, "VERSION", "TITLE")).toEqual(["2.4.1 | Rename the labels"]);
  expect(answer.text()).toContain("  change: Rename the labels\n");
});

test("a version that runs on some clusters only is not given as that of all", () => {
  expect(askHistory("status", [sampleFailedChange({ ready: 2 })], { view }).text()).toContain(
    "2.5.0 is ready on 2 of 3 clusters",
  );
});

test("Fleet's current count is labelled as ready clusters", () => {
  const counts = new Map([["fleet-default/shop", { ready: 1, total: 3, isReadyOn: new Map() }]]);
  const asked = { view, present: { counts, stoppedWriters: [] } };
  expect(columnsOf(askHistory("status", [sampleHistory()], asked), "READY")).toEqual(["1/3"]);
  expect(askHistory("status", [sampleHistory()], { ...asked, pullRequest: 2 }).text()).toContain("1/3 clusters ready");
});
