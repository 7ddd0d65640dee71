import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readDocuments } from "../repository/docs/markdown.ts";
import { until } from "../e2e/until.ts";
import { refusal, shell, workspace } from "./cluster.ts";
import { Reader } from "./reader.ts";
import { Stage } from "./stage.ts";

// The guide must be enough to get from the README's install to Slack, to a page for production, and to the cause of a red commit.

const file = "docs/guide/chat-and-paging.md";
const blocks = readDocuments().find((it) => it.file === file)?.blocks ?? [];

let stage: Stage;
let folder: string;
beforeAll(async () => {
  stage = await Stage.start();
  await stage.fleet.commit("shop");
  stage.fleet.addGitRepo("shop");
  folder = await mkdtemp(join(tmpdir(), "signalman-reader-"));
});
afterAll(async () => {
  await stage?.stop();
  await rm(folder, { recursive: true, force: true });
});

const bodiesAt = (path: string) => stage.receiver.accepted().flatMap((it) => (it.path === path ? it.body : []));
const pages = () => bodiesAt("/pagerduty").map((it) => JSON.parse(it) as { event_action: string; dedup_key: string });

test("the test message reaches Slack with the text that the guide shows", async () => {
  const readme = new Reader("README.md", "Install", { GITHUB_API_URL: stage.gitHubUrl });
  await readme.runs("docker build");
  await readme.runs("bin/signalman setup");
  stage.github.install("acme/shop");
  await readme.runs("helm upgrade --install");
  await new Reader(file, "Chat and paging", { SLACK_URL: `${stage.receiverUrl}/slack` }).runs("signalman send");

  const [firstLine = "?"] = blocks.find(({ info }) => info === "text")?.text.split("\n") ?? [];
  expect(bodiesAt("/slack")).toEqual([expect.stringContaining(firstLine)]);
});

test("the test message opens an alert, and resolves it", async () => {
  // The guide documents `url` for using a different PagerDuty address.
  const pager = blocks.find(({ text }) => text.includes("preset: pagerduty"))?.text ?? "";
  await writeFile(
    join(folder, "pager.yaml"),
    pager.replace(/( +)preset: pagerduty/, `$&\n$1url: ${stage.receiverUrl}/pagerduty`),
  );
  const page = new Reader(file, "Page for production", { ROUTING_KEY: "0".repeat(32) });
  page.folder = folder;
  // Rancher gives each cluster this label.
  await shell(`kubectl label clusters.fleet.cattle.io lisbon -n ${workspace} management.cattle.io/cluster-display-name=lisbon`);
  await page.runs("kubectl label clusters");
  await page.runs("kubectl create secret");
  await page.runs("signalman send");
  expect(pages().map((it) => it.event_action)).toEqual(["trigger", "resolve"]);
  expect(pages()[1]?.dedup_key).toBe(pages()[0]?.dedup_key);
  await shell(`kubectl wait notification/pagerduty --namespace=${workspace} --for=condition=Ready`);
});

test("a commit that fails everywhere pages only for production, shows why it is red, and its fix resolves the alert", async () => {
  const message = 'Deployment.apps "web" is invalid: spec.selector: field is immutable';
  const broken = await stage.fleet.commit("shop", { kind: "applyFails", message });
  await until("the status is red", () => stage.status("shop", broken).startsWith("failure"));
  await until("somebody is paged", () => pages().length > 2);
  expect(stage.status("shop", broken)).toContain("field is immutable");
  // `explain` exits with code 1 for a failed commit.
  expect(await refusal(`bin/signalman explain ${workspace}/shop`)).toContain("field is immutable");

  const fixed = await stage.fleet.commit("shop");
  await until("the status is green", () => stage.status("shop", fixed).startsWith("success"));
  await until("the alert is resolved", () => pages().at(-1)?.event_action === "resolve");
  expect(pages().map((it) => it.event_action)).toEqual(["trigger", "resolve", "trigger", "resolve"]);
  expect(bodiesAt("/pagerduty")[2]).toContain("berlin");
  expect(bodiesAt("/pagerduty")[2]).not.toContain("lisbon");
  expect(bodiesAt("/slack").slice(1).join()).toContain("lisbon");
});
