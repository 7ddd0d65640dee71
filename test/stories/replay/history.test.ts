import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { type RecordedCommit, RecordedCommits, recordedCommitSchema } from "../../../src/commands/replay/recorded-commits.ts";
import { createRecordedReader } from "../../../src/commands/replay/recorded-hosts.ts";
import { readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { listLandedPullRequests } from "../../../src/core/git/landing.ts";
import { leftAfter, pathsOf } from "../../support/samples/landings-text.ts";
import { recordingsFolder } from "./replayed.ts";

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "signalman-replay-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** The webhooks for a pin to an older commit and back, with the repository at another address. */
async function pinnedBack(address: string, ...others: readonly object[]): Promise<readonly string[]> {
  const text = gunzipSync(readFileSync(join(recordingsFolder, "0.16.1-07-revision-older-then-back.jsonl.gz"))).toString();
  const file = join(temporaryFolder(), "moved.jsonl");
  writeFileSync(file, text.replaceAll("https://github.com/acme/s07", address));
  const recording = await readRecording(file);
  const chat = {
    name: "chat",
    events: ["GitRepoDeploying", "GitRepoReady", "GitRepoRolledBack"],
    order: "every",
    webhook: { url: "https://hooks.example.com/x" },
  };
  const metadata = { name: "deployments", namespace: "fleet-default" };
  const spec = { destinations: [chat, ...others] };
  const notifications = [{ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec }];
  const sent: string[] = [];
  await replayRecording(
    { recording, commits: recording.meta.git, notifications, gitHubConfirms: true },
    ({ destination, event, relation }) => {
      if (destination === "chat") sent.push(`${event} ${relation}`);
    },
  );
  return sent;
}

test("a repository has a history only if run has an account that could query its host", async () => {
  const auth = { tokenSecretRef: { name: "gitlab", key: "token" } };
  const gitLab = { name: "status", gitlab: { apiUrl: "https://gitlab.example.com", auth, commitStatus: {} } };
  const relationsOf = (sent: readonly string[]) => new Set(sent.map((it) => it.split(" ")[1]));
  const onGitHub = await pinnedBack("https://github.com/acme/s07");
  expect(onGitHub).toContain("GitRepoRolledBack rolledBack");
  expect(await pinnedBack("https://gitlab.example.com/acme/s07", gitLab)).toEqual(onGitHub);
  expect(relationsOf(await pinnedBack("https://gitlab.example.com/acme/s07"))).toEqual(new Set(["first", "unknown", "same"]));
  expect(relationsOf(await pinnedBack("git@bitbucket.example.com:acme/s07"))).toEqual(new Set(["first", "unknown", "same"]));
});

async function ask(commits: readonly RecordedCommit[], question: { base: string; head: string; withOriginals?: true }) {
  const settings = { gheHost: "", gitHubApiUrl: "" };
  const reader = createRecordedReader({
    commits: new RecordedCommits(commits),
    settings,
    clock: new VirtualClock(0),
    getHead: () => null,
  });
  const repository = { host: "github.com", owner: "acme", name: "shop" };
  const answer = await reader.pullRequests({ repository, branch: "main", ...question }, new AbortController().signal);
  if (answer.kind !== "pullRequests") throw new Error(`the answer is ${JSON.stringify(answer)}`);
  const pullRequests = listLandedPullRequests(answer.landings);
  return {
    ...answer,
    pullRequests,
    numbers: pullRequests.map((it) => it.number),
    left: Object.values(leftAfter(answer.landings)),
  };
}

/** A real repository, and the commits file that the documented command generates from it. */
function gitRepository() {
  const cwd = temporaryFolder();
  const env = { PATH: process.env["PATH"], GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1" };
  const identity = ["-c", "user.name=Author", "-c", "user.email=author@example.com"];
  const git = (...words: string[]) => execFileSync("git", [...identity, ...words], { cwd, env, encoding: "utf8" }).trim();
  const head = () => git("rev-parse", "HEAD");
  const add = (file: string, message: string) => {
    writeFileSync(join(cwd, file), file);
    git("add", file);
    git("commit", "-qm", message);
    return head();
  };
  const merge = (message: string, change: () => unknown) => {
    git("switch", "-qC", "side");
    change();
    git("switch", "-q", "main");
    git("merge", "-q", "--no-ff", "-m", message, "side");
    return head();
  };
  const commits = async () => {
    const page = readFileSync(join(import.meta.dirname, "../../../src/commands/replay/README.md"), "utf8");
    execFileSync("sh", ["-c", /^git log [^]*?> commits\.jsonl$/m.exec(page)?.[0] ?? "false"], { cwd, env });
    return await readCommits(join(cwd, "commits.jsonl"));
  };
  git("init", "-qb", "main");
  return { git, head, add, merge, commits, root: add("root", "Begin") };
}

test("the documented command gives enough for pull requests, reverts, their reverts and cherry-picks", async () => {
  const { git, head, add, merge, commits, root } = gitRepository();
  const squashed = add("a", 'Say "a" \\ b (#1)\n\nMore.');
  const merged = merge("Merge pull request #2 from acme/b", () => add("b", "Add b"));
  const reverted = merge("Merge pull request 'Undo (#1)' (#3) from undo into main", () => git("revert", "--no-edit", squashed));
  const undo = git("rev-parse", "side");
  const restored = merge("Merge branch 'redo' into 'main'\n\nSee merge request acme/shop!4", () =>
    git("revert", "--no-edit", undo),
  );
  git("revert", "--no-edit", "-m", "1", merged);
  const pushed = head();
  git("switch", "-qc", "release", root);
  git("cherry-pick", "-x", squashed);
  const all = await commits();

  expect(await ask(all, { base: root, head: merged })).toMatchObject({ numbers: [1, 2], headText: { author: "Author" } });
  const leftAt = async (sha: string) => (await ask(all, { base: root, head: sha })).left.map((it) => it.split(" ")[0]);
  expect(await leftAt(reverted)).toEqual(["undone", "whole", "whole"]);
  expect(await leftAt(restored)).toEqual(["whole", "whole", "undone", "whole"]);
  expect(await leftAt(pushed)).toEqual(["whole", "undone", "undone", "whole"]);
  expect(await ask(all, { base: root, head: head(), withOriginals: true })).toMatchObject({ numbers: [1] });
});

const shaOf = (place: number) => String(place).repeat(40);
/** A linear history after the root, which is commit 0. */
const straight = (...lines: readonly object[]) =>
  [{}, ...lines].map((it, place) =>
    recordedCommitSchema.parse({ sha: shaOf(place), parents: place ? [shaOf(place - 1)] : [], ...it }),
  );

test("without a diff, a pull request's files count as changed, with unknown lines", async () => {
  const changing = (number: number, ...files: string[]) => ({
    pullRequest: { number, title: `${number}`, files, description: "" },
  });
  const commits = straight(changing(1, "a"), changing(2, "b"), changing(3, "b", "c"), { pullRequest: 4 });
  const upTo = (place: number) => ask(commits, { base: shaOf(0), head: shaOf(place) });
  expect((await upTo(4)).landings.map(pathsOf)).toEqual([["a"], ["b"], ["b", "c"], null]);
  expect((await upTo(3)).left).toEqual(["whole", "unknown", "whole"]);
});

test("a branch includes the fast-forwards that led into it, but not one that led out of it", async () => {
  const merge = (number: number, head: string, base: string) => ({ number, head, base, headSha: shaOf(1) });
  const pullRequest = [
    merge(1, "fix", "test"),
    merge(2, "test", "staging"),
    merge(3, "staging", "main"),
    merge(4, "main", "demo"),
  ];
  expect(await ask(straight({ pullRequest }), { base: shaOf(0), head: shaOf(1) })).toMatchObject({ numbers: [1, 2, 3] });
});

test("the last commit that names a pull request merged it", async () => {
  const { pullRequests } = await ask(straight({ pullRequest: 1 }, { pullRequest: 1 }), { base: shaOf(0), head: shaOf(2) });
  expect(pullRequests).toMatchObject([{ number: 1, mergeCommit: shaOf(2) }]);
});

test("an invalid line in the commits file is rejected, and the error names the field", async () => {
  const file = join(temporaryFolder(), "commits.jsonl");
  writeFileSync(file, '\n{"sha": "a", "parents": [], "pullRequest": {"number": 1, "files": "cart"}}\n');
  await expect(readCommits(file)).rejects.toThrow('commits.jsonl:2: not a commit: "files" is missing or invalid');
});

test("the pull request in that error's example has only fields that are read", async () => {
  const file = join(temporaryFolder(), "commits.jsonl");
  writeFileSync(file, "{}\n");
  const message = await readCommits(file).then(() => "", String);
  const example = JSON.parse(/"pullRequest": (\{.*\})$/.exec(message)?.[1] ?? "");
  writeFileSync(file, JSON.stringify({ sha: "a", parents: [], pullRequest: example }));
  expect(await readCommits(file)).toMatchObject([{ pullRequest: [{ number: 12, title: "…", files: ["…"] }] }]);
});
