import { expect, test } from "vitest";
import { OtherWriterDetector, readBackIntervalMs } from "./other-writers.ts";

/** A repository whose statuses get growing ids, and processes that write to it. */
function repository() {
  const newest = new Map<string, number>();
  const host = { now: 0, reads: 0, ids: 0, isReadable: true };
  const newestId = async (sha: string, context: string) => {
    host.reads += 1;
    if (!host.isReadable) throw new Error("502");
    return newest.get(`${sha} ${context}`) ?? 0;
  };
  const start = () => {
    const writers = new OtherWriterDetector();
    const write = (sha: string, state: string, { context = "fleet/shop", isOwnCommit = true, isAnswerLost = false } = {}) => {
      const coming = { repository: "acme/shop", context, sha, isOwnCommit, isOutcome: state !== "pending", now: host.now };
      return writers.watch(coming, { newestId }, async () => {
        newest.set(`${sha} ${context}`, (host.ids += 1));
        if (isAnswerLost) throw new Error("lost");
        return host.ids;
      });
    };
    return { write, forget: () => writers.reset() };
  };
  return { host, start };
}

test("two installations that deploy at the same time both notice", async () => {
  const { start } = repository();
  const [one, other] = [start(), start()];
  await one.write("a", "pending");
  await other.write("a", "pending");
  expect([await one.write("a", "success"), await other.write("a", "success")]).toEqual(["a", "a"]);
});

test("if one deploys after the other, the first notices at the next commit", async () => {
  const { start } = repository();
  const [early, late] = [start(), start()];
  for (const it of [early, late]) expect([await it.write("a", "pending"), await it.write("a", "success")]).toEqual(["", ""]);
  expect(await early.write("b", "pending")).toBe("a");
});

test("the statuses of a previous process or installation are not evidence", async () => {
  const { start } = repository();
  const former = start();
  await former.write("a", "pending");
  await former.write("b", "success");
  const { write } = start();
  expect([await write("a", "pending"), await write("a", "success"), await write("b", "success")]).toEqual(["", "", ""]);
});

test("neither are those of a shard that had the GitRepo meanwhile", async () => {
  const { start } = repository();
  const [home, away] = [start(), start()];
  await home.write("a", "pending");
  await away.write("a", "pending");
  home.forget();
  expect(await home.write("a", "success")).toBe("");
});

test("neither is our own write whose response was lost, or one that closes a replaced commit", async () => {
  const { write } = repository().start();
  await write("a", "pending");
  await expect(write("a", "pending", { isAnswerLost: true })).rejects.toThrow("lost");
  expect(await write("a", "success")).toBe("");
  await write("a", "error", { isOwnCommit: false });
  expect(await write("b", "pending")).toBe("");
});

test("after three commits, a repository costs two reads an hour, however many GitRepos and commits it has", async () => {
  const { host, start } = repository();
  const { write } = start();
  for (let commit = 0; commit < 30; commit += 1) {
    host.now = (commit * readBackIntervalMs) / 10;
    for (const state of ["pending", "success"])
      for (let gitRepo = 0; gitRepo < 20; gitRepo += 1) await write(`c${commit}`, state, { context: `fleet/app-${gitRepo}` });
  }
  expect(host.reads).toBe(2 * 3 + 2 * 2);
});

test("a failed read does not stop the write", async () => {
  const { host, start } = repository();
  const { write } = start();
  await write("a", "pending");
  host.isReadable = false;
  expect([await write("a", "success"), host.reads, host.ids]).toEqual(["", 1, 2]);
});
