import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { acmeShop as repository, neverAborted as signal } from "../../../test/modules/github/destination-under-test.ts";
import { sampleSettings } from "../../../test/support/samples/settings.ts";
import type { HostAccount } from "../../core/destination/account.ts";
import type { SecretReference } from "../../core/notification/rule.ts";
import { SecretMissingError } from "../../secrets/secret-missing-error.ts";
import { systemClock } from "../../clock/system-clock.ts";
import { createHttpClient, type HttpClient } from "../../http/client.ts";
import { createLog } from "../../telemetry/log.ts";
import { createMetrics } from "../../telemetry/metrics.ts";
import { AccountClients } from "./account-clients.ts";
import { toHostOutcome } from "../../destinations/host-outcome.ts";
import { GitReader } from "../git-reader.ts";
import { startGitHub } from "./start-github.ts";
import { classifyGitHubError } from "./failure.ts";
import { onlyGitHub } from "../../../test/modules/github/host-of.ts";

/** Signalman's own GitHub, and another one. */
let own: GitHubUnderTest;
let ghes: GitHubUnderTest;
let http: HttpClient;
let secrets: Map<string, string>;
beforeEach(async () => {
  [own, ghes] = [await gitHubUnderTest(), await gitHubUnderTest()];
  http = createHttpClient({ egress: { strict: false, allow: ["127.0.0.1/32", "::1/128"] } });
  secrets = new Map([["ghes/token", "ada-token\n"]]);
});
afterEach(async () => {
  await Promise.all([own.close(), ghes.close(), http.close()]);
  expect([...own.world.violations, ...ghes.world.violations]).toEqual([]);
});

const onGhes = { host: "localhost", owner: "acme", name: "shop" } as const;
/** A host name that differs from that of Signalman's own GitHub. */
const ghesUrl = () => ghes.url.replace("127.0.0.1", "localhost");
const reference = (name: string, key: string): SecretReference => ({ namespace: "fleet-default", name, key });
const byToken = (apiUrl: string, name = "ghes"): HostAccount => ({
  apiUrl,
  credentials: { kind: "token", token: reference(name, "token") },
});
const byApp = (apiUrl: string): HostAccount => ({
  apiUrl,
  credentials: { kind: "app", appId: reference("app", "appId"), privateKey: reference("app", "privateKey") },
});

async function accounts(guardedFetch = http.createGuardedFetch): Promise<AccountClients> {
  const { clients, connect } = await startGitHub({
    settings: sampleSettings({ gitHubApiUrl: own.url, gitHubToken: "ada-token" }),
    clock: systemClock,
    log: createLog({ level: "fatal" }),
    metrics: await createMetrics(),
    guardedFetch,
    onPushed: () => {},
    onInstalled: () => {},
  });
  const readSecret = async (it: SecretReference) => {
    const value = secrets.get(`${it.name}/${it.key}`);
    if (value === undefined) throw new SecretMissingError(it);
    return value;
  };
  return new AccountClients({ own: clients, connect, readSecret });
}

/** Writes a status with an account, and returns the login of its creator. */
async function write(known: AccountClients, account: HostAccount | null, on: typeof repository | typeof onGhes): Promise<string> {
  const clients = await known.getClients(account, signal);
  const octokit = await clients.forRepository(on, signal);
  const { first } = on === onGhes ? ghes : own;
  const { data } = await octokit.rest.repos.createCommitStatus({ owner: "acme", repo: "shop", sha: first, state: "success" });
  expect(await clients.botLogin(on, signal)).toBe(data.creator?.login);
  return data.creator?.login ?? "";
}

/** The outcome of a message whose request fails. */
async function parkOf(known: AccountClients, account: HostAccount, on: typeof repository | typeof onGhes = onGhes) {
  const error: unknown = await write(known, account, on).then(
    () => null,
    (it: unknown) => it,
  );
  return toHostOutcome(classifyGitHubError(error, 0), { isWrite: true });
}

test("without an account Signalman itself writes, on its own GitHub", async () => {
  expect(await write(await accounts(), null, repository)).toBe("ada");
  expect(own.world.statuses("acme/shop", own.first)).toHaveLength(1);
});

test("a token writes on the GitHub that the account names, and nowhere else", async () => {
  expect(await write(await accounts(), byToken(ghesUrl()), onGhes)).toBe("ada");
  expect([own.world.requests.length, ghes.world.statuses("acme/shop", ghes.first).length]).toEqual([0, 1]);
});

test("another App writes as its own bot", async () => {
  const { app, privateKey } = ghes.world.installations;
  ghes.world.install("acme/shop");
  secrets.set("app/appId", `${app.id}\n`).set("app/privateKey", Buffer.from(privateKey).toString("base64"));
  expect(await write(await accounts(), byApp(ghesUrl()), onGhes)).toBe("signalman[bot]");
});

test("an account without apiUrl uses its token on Signalman's own GitHub", async () => {
  own.world.addToken("eve-token", "eve");
  secrets.set("other/token", "eve-token");
  expect(await write(await accounts(), byToken("", "other"), repository)).toBe("eve");
});

test("a changed Secret is used from the next request on, and an unchanged Secret reuses its clients", async () => {
  const known = await accounts();
  const first = await known.getClients(byToken(ghesUrl()), signal);
  expect(await known.getClients(byToken(ghesUrl()), signal)).toBe(first);
  ghes.world.addToken("eve-token", "eve");
  secrets.set("ghes/token", "eve-token");
  expect(await write(known, byToken(ghesUrl()), onGhes)).toBe("eve");
});

describe("an account's write is parked for", () => {
  test.each([
    ["no Secret", {}, byToken("https://x", "none"), "SecretMissing", "Secret fleet-default/none does not exist"],
    ["an empty token", { "ghes/token": "" }, byToken("https://x"), "SecretMissing", "has no token"],
    ["a token of two lines", { "ghes/token": "a\nb: c" }, byToken("https://x"), "SecretMissing", "has no token"],
    ["a non-numeric App ID", { "app/appId": "signalman" }, byApp("https://x"), "SecretMissing", "has no numeric App ID"],
    ["a bad key", { "app/appId": "1", "app/privateKey": "hunter2" }, byApp("https://x"), "SecretMissing", "has no private key"],
  ] as const)("%s", async (_, content, account, code, reason) => {
    for (const [key, value] of Object.entries(content)) secrets.set(key, value);
    const outcome = await parkOf(await accounts(), account);
    expect(outcome).toMatchObject({ kind: "park", code, reason: expect.stringContaining(reason) as unknown });
    expect(JSON.stringify(outcome)).not.toContain("hunter2");
  });

  test("a repository on another host, and the token is not sent", async () => {
    expect(await parkOf(await accounts(), byToken(ghesUrl()), repository)).toMatchObject({
      kind: "park",
      code: "NotInstalled",
      reason: expect.stringContaining("connects to GitHub on localhost, not to github.com") as unknown,
    });
    expect(ghes.world.requests).toEqual([]);
  });

  test("an address that the egress guard blocks, and nothing is sent", async () => {
    const strict = createHttpClient({ egress: { strict: false, allow: [] } });
    const outcome = await parkOf(await accounts(strict.createGuardedFetch), byToken(ghesUrl()));
    await strict.close();
    expect(outcome).toMatchObject({ kind: "park", code: "EgressRefused" });
    expect(ghes.world.requests).toEqual([]);
  });

  test("a token that GitHub rejects", async () => {
    secrets.set("ghes/token", "wrong");
    expect(await parkOf(await accounts(), byToken(ghesUrl()))).toMatchObject({ kind: "park", code: "Unauthorized" });
  });
});

describe("history is read with the accounts that report on the repository", () => {
  const host = async () => {
    const known = await accounts();
    return new GitReader({ getHost: onlyGitHub((account, abort) => known.getClients(account, abort)), clock: systemClock });
  };

  test("an account can read from a GitHub other than Signalman's own", async () => {
    const second = await ghes.shop.git.commit({ "fleet.yaml": "two" }, { message: "Go on" });
    const question = { repository: onGhes, base: ghes.first, head: second };
    const asked = await host();
    expect(await asked.relation({ ...question, accounts: [byToken(ghesUrl())] }, signal)).toMatchObject({ relation: "ahead" });
    expect(await asked.relation(question, signal)).toMatchObject({ kind: "noRepository" });
  });

  test("an account without access is skipped", async () => {
    own.world.addToken("eve-token", "eve");
    secrets.set("other/token", "eve-token");
    const elsewhere = [byToken(ghesUrl()), byToken("", "other")];
    const answer = await (await host()).branchHead({ repository, branch: "main", accounts: elsewhere }, signal);
    expect(answer).toEqual({ kind: "head", sha: own.first });
  });

  test("a missing Secret gives unavailable, so the query is retried", async () => {
    const answer = await (
      await host()
    ).branchHead({ repository: onGhes, branch: "main", accounts: [byToken(ghesUrl(), "none")] }, signal);
    expect(answer).toMatchObject({ kind: "unavailable", reason: expect.stringContaining("fleet-default/none") as unknown });
  });
});
