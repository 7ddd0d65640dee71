import { expect, test, vi } from "vitest";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { withFetchTimeout } from "./timed-fetch.ts";

const url = "https://git.invalid/";

test.each<[string, Fetch]>([
  ["an answer", () => new Promise(() => {})],
  ["a body", async () => new Response(new ReadableStream())],
])("%s that never arrives times out, even if the signal is ignored", async (_, deaf) => {
  const clock = new VirtualClock(0);
  const fetch = vi.fn(deaf);
  const asking = withFetchTimeout(fetch, { clock, afterMs: 10_000 })(url);
  clock.moveTo(9_999);
  expect(fetch.mock.calls[0]?.[1]?.signal?.aborted).toBe(false);
  clock.moveTo(10_000);
  await expect(asking).rejects.toThrow("no response within 10 s");
  expect(fetch.mock.calls[0]?.[1]?.signal?.aborted).toBe(true);
});

test("nothing is sent if the caller has aborted", async () => {
  const fetch = vi.fn<Fetch>();
  const timed = withFetchTimeout(fetch, { clock: new VirtualClock(0), afterMs: 10_000 });
  await expect(timed(url, { signal: AbortSignal.abort() })).rejects.toThrow("aborted");
  expect(fetch).not.toHaveBeenCalled();
});

test("a truncated body fails a read, while a write keeps its status", async () => {
  const clock = new VirtualClock(0);
  const broken = async () => new Response(new ReadableStream({ start: (it) => it.error(new Error("terminated")) }));
  const timed = withFetchTimeout(broken, { clock, afterMs: 10_000 });
  await expect(timed(url)).rejects.toThrow("was truncated");
  await expect(timed(`${url}graphql`, { method: "POST" })).rejects.toThrow("was truncated");
  const response = await timed(url, { method: "POST" });
  expect([response.status, clock.nextMs()]).toEqual([200, Infinity]);
  await expect(response.text()).rejects.toThrow("terminated");
});
