import { expect, test } from "vitest";
import { GitResponseCache } from "./response-cache.ts";

test("a response is cached per scope, for an hour or until newer ones evict it; a failure is not cached", async () => {
  let [now, asked] = [0, 0];
  const answers = new GitResponseCache(() => now);
  const ask = (scope: string) => answers.forScope(scope)("key", async () => (asked += 1));
  await expect(answers.forScope("one")("key", () => Promise.reject(new Error("429")))).rejects.toThrow("429");
  expect(await Promise.all([ask("one"), ask("one")])).toEqual([1, 1]);
  expect(await ask("other")).toBe(2);
  now = 3_600_000;
  expect(await ask("one")).toBe(3);
  for (let count = 0; count < 8; count += 1) await answers.forScope("one")(`long ${count}`, async () => "x".repeat(1_000_000));
  expect(await ask("one")).toBe(4);
});
