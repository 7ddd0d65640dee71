import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { startHttpFace } from "../../../simulator/faces/http-face.ts";
import type { Files } from "../../../simulator/world/git-repository.ts";
import { RecordedCommits, recordedCommitSchema } from "../../../src/commands/replay/recorded-commits.ts";
import { NotRecordedError, RecordedGit } from "../../../src/commands/replay/recorded-git.ts";
import { buildHostAccount } from "../../../src/core/destination/account.ts";
import { DryRunHosts } from "../../../src/hosts/dry-run-hosts.ts";
import { connectedHosts, onLoopback, simulatedGitLab } from "../../e2e/contract/host-under-test.ts";

// What all hosts have in common is in test/e2e/contract/diffs.ts.
const { signal } = new AbortController();
const sha = "0123456789".repeat(4);
const oneFile = "diff --git a/a b/a\nindex 1..2 100644\n--- a/a\n+++ b/a\n@@ -1 +1 @@\n-1\n+2\n";
const itsDiff = [{ path: "a", oldPath: "a", patch: "@@ -1 +1 @@\n-1\n+2" }];

let hosts: Awaited<ReturnType<typeof connectedHosts>>;
beforeAll(async () => void (hosts = await connectedHosts()));
afterAll(() => hosts.close());

describe("GitLab", () => {
  const lines = (count: number) => "a line\n".repeat(count);
  const moved = { "fleet.yaml": null, moved: "one" };

  test.each<[string, Files, { isOld?: true; requests: number; patches: readonly string[] | null }]>([
    ["an ordinary commit costs one request", { a: "a" }, { requests: 1, patches: ["lines"] }],
    ["a move costs one request", moved, { requests: 1, patches: ["empty"] }],
    ["a large file has no patch", { a: lines(30_000), b: "b" }, { requests: 1, patches: ["none", "lines"] }],
    ["a long diff is counted, and whole", { a: lines(20_000), b: lines(20_000) }, { requests: 2, patches: ["lines", "lines"] }],
    ["a list that is cut is no diff", { a: lines(20_000), b: lines(20_000), c: lines(20_000) }, { requests: 2, patches: null }],
    ["a list that is cut before its first file is no diff", { a: "\n".repeat(50_000) }, { requests: 2, patches: null }],
    ["an older release's move is counted", moved, { isOld: true, requests: 2, patches: ["empty"] }],
    ["an older release's large file has no patch", { a: lines(30_000) }, { isOld: true, requests: 2, patches: ["none"] }],
  ])("%s", async (_, files, { isOld = false, ...expected }) => {
    const server = await simulatedGitLab();
    onTestFinished(async () => void (await server.close()));
    server.project.explainsEmptyPatches = !isOld;
    const { git } = await hosts.as(server).open(server.repository, signal);
    server.project.requests.length = 0;
    const diff = await git.diff(await server.git.commit(files));
    const patches = diff?.map(({ patch }) => (patch === null ? "none" : patch === "" ? "empty" : "lines")) ?? null;
    expect({ requests: server.project.requests.length, patches }).toEqual(expected);
  });
});

test.each([
  ["gitea", "a diff", oneFile, itsDiff],
  ["gitea", "a copy", "diff --git a/a b/b\ncopy from a\ncopy to b\n", [{ path: "b", oldPath: "b", patch: null }]],
  ["gitea", "a login page", "<html>Sign in</html>\n", { kind: "refused", status: 421 }],
  ["gitea", "a diff that breaks off", oneFile.slice(0, -1), { kind: "lost" }],
  ["github", "a commit", JSON.stringify({ parents: [], files: [{ filename: "a", patch: "@@ -1 +1 @@\n-1\n+2" }] }), itsDiff],
  ["github", "a commit without a list of files", JSON.stringify({ parents: [] }), null],
  ["github", "an answer that breaks off", '{"parents": [], "files": [', { kind: "lost" }],
] as const)("%s gets one request, and responds with %s", async (name, _, body, expected) => {
  let requests = 0;
  const face = await startHttpFace(async ({ url = "" }, response) => {
    const isDiff = url.includes(sha);
    requests += Number(isDiff);
    response.writeHead(200, { "content-type": "application/json", connection: "close" });
    response.end(isDiff ? body : JSON.stringify({ full_name: "acme/shop", default_branch: "main" }));
  }, {});
  onTestFinished(() => face.close());
  const host = hosts.as({ name, apiUrl: face.url, tokens: { signalman: "token", developer: "", reader: "" } });
  const { git } = await host.open(onLoopback, signal);
  const answer = await git.diff(sha).catch((error: unknown) => host.classifyError(error, 0));
  expect({ answer, requests }).toMatchObject({ answer: expected, requests: 1 });
});

test.each(["github", "gitlab", "gitea"])("an assumed %s has no diff", async (name) => {
  const written = { apiUrl: "https://git.example.com", auth: { tokenSecretRef: { name: "token", key: "token" } } };
  const host = new DryRunHosts().getHost(buildHostAccount({ [name]: written }, "fleet-default"), {
    getOwnUrls: () => expect.unreachable(),
    onWrite: () => expect.unreachable(),
  });
  const { git } = await host.open({ ...onLoopback, host: "git.example.com" }, signal);
  expect(await git.diff(sha)).toBeNull();
});

test("a recorded commit has its own diff, or else the files of its pull request", async () => {
  const lines = [
    { sha: "1", parents: [] },
    { sha: "2", parents: ["1"], diff: oneFile, pullRequest: { number: 1, files: ["other"] } },
    { sha: "3", parents: ["2"], pullRequest: { number: 2, files: ["b"] } },
    { sha: "4", parents: ["3"], diff: "" },
  ];
  const commits = new RecordedCommits(lines.map((it) => recordedCommitSchema.parse(it)));
  const git = new RecordedGit({ commits, numberPrefix: "#", pullRequestsUrl: "", getHead: () => null });
  const diffs = await Promise.all(lines.map((it) => git.diff(it.sha)));
  expect(diffs).toEqual([null, itsDiff, [{ path: "b", oldPath: "b", patch: null }], []]);
  await expect(git.diff("5")).rejects.toThrow(NotRecordedError);
  expect(recordedCommitSchema.safeParse({ sha: "5", parents: [], diff: "+a line" }).success).toBe(false);
});
