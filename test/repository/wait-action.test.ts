import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { evaluateDefault } from "./action-expression.ts";

const { inputs } = parse(readFileSync(new URL("../../wait/action.yml", import.meta.url), "utf8")) as {
  inputs: Record<"commit" | "branch", { default?: string }>;
};

const refs = { head: { sha: "head", ref: "feature" }, base: { ref: "release" } };
// An open pull request has a `merge_commit_sha` too: that of the test merge, which is never deployed.
const open = { pull_request: { ...refs, merged: false, merge_commit_sha: "test-merge" } };
const merged = { pull_request: { ...refs, merged: true, merge_commit_sha: "merge" } };

// Without a branch, `wait` uses the workflow's.
test.each([
  ["a push", { sha: "pushed", event: {} }, ["pushed", ""]],
  ["pull_request", { sha: "test-merge", event: open }, ["head", "feature"]],
  ["pull_request_target", { sha: "tip-of-main", event: open }, ["head", "feature"]],
  ["a merged pull request", { sha: "tip-of-main", event: merged }, ["merge", "release"]],
])("for %s, the action waits for a commit that Fleet can deploy", (_, github, expected) => {
  expect([inputs.commit, inputs.branch].map((it) => evaluateDefault(it.default ?? "", github))).toEqual(expected);
});
