import { execFile } from "node:child_process";
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { gitHubUnderTest, type GitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { createAuthority } from "../../../simulator/world/certificates.ts";
import { neverAborted as signal } from "../../../test/modules/github/destination-under-test.ts";
import { sampleSettings } from "../../../test/support/samples/settings.ts";
import type { HostAccount } from "../../core/destination/account.ts";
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

const authority = createAuthority("the company");
const onGhes = { host: "127.0.0.1", owner: "acme", name: "shop" } as const;
const inSecret = (key: string) => ({ namespace: "fleet-default", name: "ghes", key });
const secrets: Readonly<Record<string, string>> = { token: "ada-token", "ca.crt": authority.certificate, "other.crt": "none" };

let ghes: GitHubUnderTest;
let http: HttpClient;
let accounts: AccountClients;
beforeAll(async () => {
  ghes = await gitHubUnderTest({ tls: authority.issue("ghes", { hosts: ["127.0.0.1"] }) });
  http = createHttpClient({ egress: { strict: false, allow: ["127.0.0.1/32"] } });
  const { clients, connect } = await startGitHub({
    settings: sampleSettings({}),
    clock: systemClock,
    log: createLog({ level: "fatal" }),
    metrics: await createMetrics(),
    guardedFetch: http.createGuardedFetch,
    onPushed: () => {},
    onInstalled: () => {},
  });
  accounts = new AccountClients({ own: clients, connect, readSecret: async ({ key }) => secrets[key] ?? "" });
});
afterAll(async () => {
  await Promise.all([ghes.close(), http.close()]);
});

function account(ca: string): HostAccount {
  const trusted = ca === "" ? {} : { ca: inSecret(ca) };
  return { apiUrl: `${ghes.url}/api/v3`, ...trusted, credentials: { kind: "token", token: inSecret("token") } };
}

async function statusAs(ca: string): Promise<unknown> {
  try {
    const octokit = await (await accounts.getClients(account(ca), signal)).forRepository(onGhes, signal);
    return (await octokit.rest.repos.createCommitStatus({ owner: "acme", repo: "shop", sha: ghes.first, state: "success" }))
      .status;
  } catch (error) {
    return toHostOutcome(classifyGitHubError(error, 0), { isWrite: true });
  }
}

test("a write to a GHES succeeds if the account names its CA; otherwise the reason includes the remedy", async () => {
  expect(await statusAs("ca.crt")).toBe(201);
  expect(await statusAs("")).toMatchObject({
    kind: "retry",
    reason: expect.stringContaining("github.tls.caSecretRef") as unknown,
  });
  expect(await statusAs("other.crt")).toMatchObject({ kind: "park", code: "SecretMissing" });
});

test("an account keeps its clients while the same token is used with another CA", async () => {
  const clients = await accounts.getClients(account("ca.crt"), signal);
  await accounts.getClients(account(""), signal);
  expect(await accounts.getClients(account("ca.crt"), signal)).toBe(clients);
});

test("an untrusted certificate causes no wait for history, so that a write can report the problem", async () => {
  const host = new GitReader({ getHost: onlyGitHub((it, abort) => accounts.getClients(it, abort)), clock: systemClock });
  const headAs = (ca: string) => host.branchHead({ repository: onGhes, branch: "main", accounts: [account(ca)] }, signal);
  expect(await headAs("ca.crt")).toEqual({ kind: "head", sha: ghes.first });
  expect(await headAs("")).toMatchObject({ kind: "noRepository" });
});

test("NODE_EXTRA_CA_CERTS sets the CA of Signalman's own GitHub", async () => {
  const file = join(await mkdtemp(join(tmpdir(), "signalman-ca-")), "ca.crt");
  await writeFile(file, authority.certificate);
  const octokit = await (await accounts.getClients(account("ca.crt"), signal)).forRepository(onGhes, signal);
  const status = { owner: "acme", repo: "shop", sha: ghes.first, state: "success", context: "fleet/a/b" } as const;
  await octokit.rest.repos.createCommitStatus(status);
  const args = ["wait", "--repository", "acme/shop", "--commit", ghes.first, "--context", "fleet/a/b", "--timeout", "10s"];
  const env = { PATH: process.env["PATH"] ?? "", GITHUB_TOKEN: "ada-token", GITHUB_API_URL: `${ghes.url}/api/v3` };
  const waited = (more: Record<string, string>) => promisify(execFile)("bin/signalman", args, { env: { ...env, ...more } });
  await expect(waited({ NODE_EXTRA_CA_CERTS: file })).resolves.toMatchObject({
    stdout: expect.stringContaining("success") as unknown,
  });
  await expect(waited({})).rejects.toMatchObject({ stderr: expect.stringContaining("NODE_EXTRA_CA_CERTS") as unknown });
});
