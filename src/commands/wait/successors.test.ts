import { expect, test } from "vitest";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { called, github, post, useGitHub } from "../../../test/modules/github/wait-under-test.ts";

useGitHub();

const push = (message: string, branch = "main") => github.shop.git.commit({ [branch]: message }, { message, branch });
const revert = (sha: string) => github.shop.git.revert(sha);
const deploy = (sha: string) => post("success", "Deployed to 2/2 clusters", { sha });

test("a commit that Fleet skipped shares the outcome of the commits that contain it", async () => {
  await push("skipped too");
  const sha = await push("seen");
  post("failure", "1/2 clusters failed", { sha });
  expect(await called({})).toMatchObject({ exitCode: 1 });
  const fix = await push("fix");
  deploy(fix);
  const stdout = `success  ${fix.slice(0, 7)}, which contains this commit: Deployed to 2/2 clusters\n`;
  expect(await called({}, { GITHUB_REF_NAME: "12/merge" })).toEqual({ exitCode: 0, stdout, stderr: "" });
  post("failure", "Rolled back to 1d0c3e2 on 2/2 clusters", { sha: fix });
  expect(await called({})).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Rolled back") as unknown });
});

test("a skipped commit does not pass a gate by its successor", async () => {
  const sha = await push("fix");
  post("success", "Healthy for 1h30m on 2/2 clusters", { sha });
  expect(await called({ commit: sha })).toMatchObject({ exitCode: 0 });
  expect(await called({})).toMatchObject({
    exitCode: 1,
    stdout: `error    Only the newer ${sha.slice(0, 7)} passed this gate\n`,
  });
});

test("a skipped commit that was reverted is not deployed, until the revert of the revert is", async () => {
  const commit = await push("change");
  const undoing = await revert(commit);
  deploy(undoing);
  expect(await called({ commit })).toMatchObject({ exitCode: 1, stdout: `failure  Reverted by ${undoing.slice(0, 7)}\n` });
  const redoing = await revert(undoing);
  post("failure", "1/2 clusters failed", { sha: redoing });
  expect(await called({ commit })).toMatchObject({ exitCode: 1 });
  deploy(redoing);
  expect(await called({ commit })).toMatchObject({ exitCode: 0 });
});

const values = (tag: number, replicas = 1) => ({ "cart/values.yaml": `tag: ${tag}\nreplicas: ${replicas}\n` });
const other = { "pay/values.yaml": "other\n" };
const logo = (name: string) => ({ "cart/logo.png": `\0${name}` });
const huge = Object.fromEntries(Array.from({ length: 901 }, (_, index) => [`many/${index}`, `${index}`]));

// The first commit is the awaited one. The last is deployed, and the others have the failure if one is given.
test.each<[string, readonly Files[], RegExp, "failure"?]>([
  ["undone by hand", [values(2), values(1)], /^1 failure +Reverted by/],
  ["undone beside another change", [values(2), { ...values(1, 3), ...other }], /^1 failure +Reverted by/],
  ["undone, but for its README", [{ ...values(2), "README.md": "Two\n" }, values(1)], /^1 failure +Reverted by/],
  ["undone in one of its folders", [{ ...values(2), ...other }, values(1)], /^1 error +Not confirmed/],
  ["overwritten by a newer value", [values(2), values(3)], /^0 success/],
  ["overwritten in part", [values(2, 2), values(2, 1)], /^0 success/],
  ["overwritten after a failure", [values(2), other, values(3)], /^1 failure +Failed, then superseded by/, "failure"],
  ["kept by the fix of a failure", [values(2), other, values(2, 3)], /^0 success/, "failure"],
  ["a binary file that is changed again", [logo("one"), logo("two")], /^1 error +Not confirmed/],
  ["followed by a diff that is too large", [values(2), huge], /^1 error +Not confirmed/],
])("a skipped commit that is %s", async (_name, changes, expected, between) => {
  await github.shop.git.commit(values(1));
  const commits: string[] = [];
  for (const files of changes) commits.push(await github.shop.git.commit(files));
  if (between !== undefined) for (const sha of commits.slice(1, -1)) post(between, "1/2 clusters failed", { sha });
  deploy(commits.at(-1)!);
  const { exitCode, stdout } = await called({ commit: commits[0]!, timeout: "10s" });
  expect(`${exitCode} ${stdout}`).toMatch(expected);
});

test("a success that an intermediate commit only shares is checked against the commit that was deployed", async () => {
  const commit = await github.shop.git.commit(logo("one"));
  const sha = await github.shop.git.commit(other);
  const ran = await github.shop.git.commit(logo("two"));
  post("success", `Deployed with ${ran.slice(0, 7)} to 2/2 clusters`, { sha });
  expect(await called({ commit })).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Not confirmed") as unknown });
  deploy(sha);
  expect(await called({ commit })).toMatchObject({ exitCode: 0 });
});

test("a token that may not read pull requests follows newer commits", async () => {
  const { id } = github.world.install("acme/shop", { metadata: "read", contents: "read", statuses: "read" });
  const env = { GITHUB_TOKEN: github.world.installations.createToken(id).token };
  const commit = await push("change");
  deploy(await github.shop.git.commit(other));
  expect(await called({ commit }, env)).toMatchObject({ exitCode: 0 });
  deploy(await revert(commit));
  expect(await called({ commit }, env)).toMatchObject({ exitCode: 1 });
});

test("the last commit of a rebased pull request is undone with that pull request", async () => {
  await github.shop.git.commit(values(1));
  const { number } = await github.shop.openPullRequest({ title: "Bump" }, values(2));
  await github.shop.pushToPullRequest(number, values(3));
  const commit = (await github.shop.mergePullRequest(number, "rebase")).mergeCommitSha ?? "";
  deploy(await github.shop.git.commit(values(4)));
  expect(await called({ commit })).toMatchObject({ exitCode: 0 });
  deploy(await github.shop.git.commit(values(1)));
  expect(await called({ commit })).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Reverted") as unknown });
});

test("a commit of a side branch is deployed only with its merge, and not after the merge is reverted", async () => {
  await github.shop.history.setBranch("side", github.first);
  await push("draft", "side");
  const commit = await push("change", "side");
  deploy(await push("without it"));
  expect(await called({ commit })).toMatchObject({ exitCode: 3, stderr: expect.stringContaining("--branch") as unknown });
  const merge = await github.shop.git.merge("side");
  post("failure", "1/2 clusters failed", { sha: merge });
  expect(await called({ commit })).toMatchObject({ exitCode: 1 });
  deploy(merge);
  expect(await called({ commit })).toMatchObject({ exitCode: 0 });
  deploy(await revert(merge));
  expect(await called({ commit })).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("Reverted") as unknown });
  deploy(await push("more", "side"));
  expect(await called({ commit, branch: "side" })).toMatchObject({ exitCode: 0 });
});
