import { pino } from "pino";
import { afterEach, beforeEach, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { acmeShop, neverAborted as signal } from "../../../test/modules/github/destination-under-test.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { AppClients } from "./app-clients.ts";
import { createProbot } from "./create-probot.ts";
import { MissingInstallations } from "./missing-installations.ts";

let github: GitHubUnderTest;
beforeEach(async () => {
  github = await gitHubUnderTest();
});
afterEach(async () => {
  await github.close();
});

test("a new installation is found without a webhook by polling one repository a minute, and polling then stops", async () => {
  const clock = new VirtualClock(0);
  let found = 0;
  const { app, privateKey } = github.world.installations;
  const own = { appId: app.id, privateKey, webhookSecret: "", baseUrl: github.url };
  const clients = new AppClients(await createProbot({ ...own, fetch, log: pino({ enabled: false }) }), {
    ...own,
    clock,
    fetch,
    onMissing: (it) => missing.recordMiss(it),
  });
  const missing = new MissingInstallations({
    clock,
    find: async (repository, until) => await clients.findInstallation(repository, until),
    onFound: () => (found += 1),
  });
  for (const name of ["shop", "other"])
    await expect(clients.forRepository({ ...acmeShop, name }, signal)).rejects.toThrow("not installed");
  const asked = () => github.world.requests.map(({ path }) => path).filter((it) => it.endsWith("/installation"));
  const passMinute = async () => {
    const before = asked().length;
    clock.moveTo(clock.now() + 60_000);
    await expect.poll(() => [asked().length, found === 1 || clock.nextMs() < Infinity]).toEqual([before + 1, true]);
  };
  await passMinute();
  github.world.install("acme/shop");
  await passMinute();
  expect(found).toBe(0);
  await passMinute();
  expect(found).toBe(1);
  expect(asked().slice(2)).toEqual(["shop", "other", "shop"].map((name) => `/repos/acme/${name}/installation`));
  expect(clock.nextMs()).toBe(Infinity);
});
