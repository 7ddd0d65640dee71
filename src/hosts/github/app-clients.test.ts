import { generateKeyPairSync } from "node:crypto";
import { pino } from "pino";
import { describe, expect, test, vi } from "vitest";
import { acmeShop, neverAborted as signal } from "../../../test/modules/github/destination-under-test.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { AppClients } from "./app-clients.ts";
import { createProbot } from "./create-probot.ts";
import { patienceMs } from "../../../test/patience.ts";

const privateKey = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ type: "pkcs1", format: "pem" });
const refusal = (status: number, message = "Resource not accessible by integration") => Response.json({ message }, { status });

/** An App with the installation 7. Responses in `next` replace the default ones, once each. */
async function appOn(server = "first", selection = "all") {
  const clock = new VirtualClock(0);
  const next = { token: [] as (Response | Promise<Response>)[], read: [] as Response[] };
  const seen = { tokens: 0, reads: [] as string[] };
  const fetch: Fetch = async (url, init) => {
    if ((url as string).endsWith("/installation")) return Response.json({ id: 7, repository_selection: selection });
    if ((url as string).endsWith("/access_tokens")) {
      seen.tokens += 1;
      return await (next.token.shift() ?? Response.json({ token: `${server}-${seen.tokens}` }));
    }
    seen.reads.push(`${clock.now()} ${new Headers(init?.headers).get("authorization")}`);
    return next.read.shift() ?? Response.json({ data: {} });
  };
  const way = { baseUrl: `https://${server}.invalid`, fetch };
  const log = pino({ enabled: false });
  const probot = await createProbot({ ...way, appId: 1, privateKey: privateKey.toString(), webhookSecret: "", log });
  const clients = new AppClients(probot, { ...way, clock });
  const octokit = (name = "shop") => clients.forRepository({ ...acmeShop, name }, signal);
  const read = async (repo = "shop") => await (await octokit(repo)).rest.repos.get({ owner: "acme", repo });
  /** Advances the clock through this many pauses. */
  const pass = async (count: number) => {
    for (let index = 0; index < count; index += 1) {
      await vi.waitFor(() => expect(clock.nextMs()).toBeLessThan(Infinity), { interval: 1, timeout: patienceMs });
      clock.moveTo(clock.nextMs());
    }
  };
  return { clock, next, seen, octokit, read, pass };
}

describe("an installation's token", () => {
  test.each([
    ["401", () => refusal(401, "A JSON web token could not be decoded"), "could not be decoded"],
    ["404", () => refusal(404, "Not Found"), "installation 7 of the GitHub App no longer exists"],
    ["500", () => refusal(500, "Server Error"), "Server Error"],
    [
      "half an answer",
      () => new Response('{"tok', { headers: { "content-type": "application/json" } }),
      "does not contain an installation token",
    ],
  ])("is requested again after %s", async (_, answer, reason) => {
    const { next, seen, read } = await appOn();
    next.token.push(answer());
    await expect(read()).rejects.toThrow(reason);
    await read();
    expect(seen.reads).toEqual(["0 token first-2"]);
  });

  test("is replaced before it expires", async () => {
    const { clock, seen, read } = await appOn();
    for (const minutes of [0, 54, 55]) {
      clock.moveTo(minutes * 60_000);
      await read();
    }
    expect(seen.reads).toEqual(["0 token first-1", "3240000 token first-1", "3300000 token first-2"]);
  });

  test.each([401, 403])("is retried after a %i in its first seconds, but not later", async (status) => {
    const { next, seen, read, pass } = await appOn();
    next.read.push(...Array.from({ length: 10 }, () => refusal(status)));
    const reading = read().catch((error: unknown) => error);
    await pass(4);
    expect(await reading).toMatchObject({ status });
    expect(seen.reads).toEqual([0, 1_000, 3_000, 6_000, 10_000].map((ms) => `${ms} token first-1`));
  });

  test("is retried if GraphQL denies it in its first seconds", async () => {
    const { next, octokit, pass } = await appOn();
    next.read.push(Response.json({ errors: [{ type: "FORBIDDEN", message: "Resource not accessible by integration" }] }));
    const asking = (await octokit()).graphql("query{viewer{login}}");
    await pass(1);
    expect(await asking).toEqual({});
  });

  test.each(["You have exceeded a secondary rate limit", "Unable to create comment because issue is locked"])(
    "is not retried after: %s",
    async (message) => {
      const { next, read } = await appOn();
      next.read.push(refusal(403, message));
      await expect(read()).rejects.toThrow(message);
    },
  );

  test.each([
    ["selected", [1, 2, 2, 2, 2]],
    ["all", [1, 1, 1, 1, 1]],
  ])("for %s repositories covers one that is added later, and is not renewed for a 404", async (selection, tokens) => {
    const { next, seen, read } = await appOn("first", selection);
    for (const name of ["shop", "pay", "shop"]) await read(name);
    next.read.push(refusal(404, "Not Found"));
    await expect(read("pay")).rejects.toThrow("Not Found");
    await read("pay");
    expect(seen.reads).toEqual(tokens.map((it) => `0 token first-${it}`));
  });

  test("is not shared with another server's installation that has the same ID", async () => {
    const [first, second] = [await appOn("first"), await appOn("second")];
    const slow = Promise.withResolvers<Response>();
    first.next.token.push(slow.promise);
    const reading = first.read();
    await vi.waitFor(() => expect(first.seen.tokens).toBe(1), { timeout: patienceMs });
    await second.read();
    slow.resolve(Response.json({ token: "first-1" }));
    await reading;
    expect([first.seen.reads, second.seen.reads]).toEqual([["0 token first-1"], ["0 token second-1"]]);
  });
});
