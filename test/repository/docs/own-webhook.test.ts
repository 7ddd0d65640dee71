import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { renderCommand } from "../../../src/commands/render.ts";
import { readDocuments, root } from "./markdown.ts";
import { runCommand } from "./run-command.ts";

// test/e2e/own-webhook.test.ts runs the same page on a real API server.

const blocks = readDocuments().find((it) => it.file === "docs/guide/own-webhook.md")?.blocks ?? [];
const files = blocks.flatMap((it) => (it.info === "yaml" ? it.text : [])).join("\n---\n");

async function renderRequests(event: string, text = files) {
  const { stdout, exitCode } = await runCommand(renderCommand, ["-", "--event", event, "--output", "json"], text);
  expect(exitCode).toBe(0);
  const requests = stdout
    .trimEnd()
    .split("\n")
    .map((it) => JSON.parse(it).request as { url: string; headers: Record<string, string>; body: string });
  return new Map(requests.map((it) => [new URL(it.url).pathname, it]));
}

test("pay gets plain text about its own GitRepo and bundle, with basic auth", async () => {
  const { headers, body } = (await renderRequests("BundleFailed")).get("/pay")!;
  expect(headers).toMatchObject({ "content-type": "text/plain; charset=utf-8", authorization: "***" });
  expect(body).toMatch(/^BundleFailed: .*pay-web/);
  expect(body).not.toContain("shop");
  expect(files).toMatch(/basic:\n +usernameSecretRef: .*\n +passwordSecretRef: /);
});

test("GitRepoAdded goes to each GitRepo's receiver, and to no stage", async () => {
  expect([...(await renderRequests("GitRepoAdded")).keys()]).toEqual(["/all", "/pay", "/shop"]);
});

test.each([
  ["[pay]", "pay"],
  ['["pay-*", billing]', "pay-example"],
  ['["*-eu?"]', "example-eux"],
  ['["sh?p", pay]', "shxp"],
])("each request is about a GitRepo that is routed to its receiver, with names: %s", async (names, name) => {
  const requests = await renderRequests("GitRepoReady", files.replace("[pay]", names));
  const gitRepos = [...requests].map(([path, it]) => [
    path,
    /:fleet-default\/([^:]+):/.exec(it.headers["signalman-stream"]!)?.[1],
  ]);
  expect(Object.fromEntries(gitRepos)).toEqual({ "/all": "example", "/pay": name, "/shop": "shop", "/shop-prod": "shop" });
});

test("the page warns that a target's name also names the stage elsewhere", () => {
  expect(readFileSync(join(root, "docs/guide/own-webhook.md"), "utf8")).toMatch(/`name` also\s+\[sets the stage name\]/);
});
