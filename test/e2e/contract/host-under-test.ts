import { pino } from "pino";
import { gitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { startGitLabApi } from "../../../simulator/faces/gitlab-api.ts";
import type { HttpFaceOptions } from "../../../simulator/faces/http-face.ts";
import { createGitRepository, type GitRepository } from "../../../simulator/world/git-repository.ts";
import type { MergeMethod } from "../../../simulator/world/github-pull-request.ts";
import { GitLabProject } from "../../../simulator/world/gitlab-project.ts";
import { systemClock } from "../../../src/clock/system-clock.ts";
import { buildHostAccount } from "../../../src/core/destination/account.ts";
import type { HostName } from "../../../src/core/destination/hosts.ts";
import type { AccountSpec } from "../../../src/core/destination/host-spec.ts";
import type { Repository } from "../../../src/core/git/relation.ts";
import { connectHosts } from "../../../src/hosts/connect-hosts.ts";
import { AccountClients } from "../../../src/hosts/github/account-clients.ts";
import { startGitHub } from "../../../src/hosts/github/start-github.ts";
import { createHttpClient } from "../../../src/http/client.ts";
import { createMetrics } from "../../../src/telemetry/metrics.ts";
import { sampleSettings } from "../../support/samples/settings.ts";

/** A server with one repository, which has one commit on main, and what a developer can do there. */
export interface HostUnderTest {
  readonly name: HostName;
  readonly apiUrl: string;
  readonly repository: Repository;
  readonly tokens: { readonly signalman: string; readonly developer: string; readonly reader: string };
  readonly git: GitRepository;
  /** Pushes the changes in `git` to the server. */
  push(): Promise<void>;
  openPullRequest(branch: string, title: string, more?: { base?: string; body?: string; author?: string }): Promise<number>;
  merge(number: number, method: MergeMethod | "fast-forward"): Promise<string>;
  rename(): Promise<unknown>;
  /** The repository is private at first. "internal": every user who is signed in can read it. */
  setVisibility(visibility: "private" | "internal" | "public"): Promise<unknown>;
  close(): Promise<unknown>;
}

export const onLoopback = { host: "127.0.0.1", owner: "acme", name: "shop" };
const tokens = { signalman: "signalman-token", developer: "developer-token", reader: "reader-token" };

/** The hosts as `run` connects them, through the guarded connections. A Secret's value is its key. */
export async function connectedHosts(allow = ["127.0.0.0/8"]) {
  const http = createHttpClient({ egress: { allow, strict: false } });
  const readSecret = async ({ key }: { key: string }) => key;
  const { clients: own, connect } = await startGitHub({
    settings: sampleSettings(),
    clock: systemClock,
    log: pino({ level: "silent" }),
    metrics: await createMetrics(),
    onPushed: () => {},
    onInstalled: () => {},
    guardedFetch: http.createGuardedFetch,
  });
  const accounts = new AccountClients({ own, connect, readSecret });
  const hostOf = connectHosts({
    gitHubClients: (...it) => accounts.getClients(...it),
    fetchTrusting: http.createGuardedFetch,
    readSecret,
    now: () => 0,
  });
  return {
    as: (
      { name, apiUrl, tokens }: Pick<HostUnderTest, "name" | "apiUrl" | "tokens">,
      { token = tokens.signalman, ...fields }: AccountSpec & { token?: string } = {},
    ) =>
      hostOf(
        buildHostAccount(
          { [name]: { apiUrl, auth: { tokenSecretRef: { name: "token", key: token } }, ...fields } },
          "fleet-default",
        ),
      ),
    close: () => http.close(),
  };
}

export async function simulatedGitHub(): Promise<HostUnderTest> {
  const { world, shop, url, close } = await gitHubUnderTest();
  for (const login of ["signalman", "developer"] as const) world.addToken(tokens[login], login);
  const reading = world.install("acme/shop", { metadata: "read", contents: "read", statuses: "read" });
  return {
    name: "github",
    apiUrl: `${url}/api/v3`,
    repository: onLoopback,
    tokens: { ...tokens, reader: world.installations.createToken(reading.id).token },
    git: shop.git,
    push: async () => {},
    openPullRequest: async (branch, title, more) =>
      (await shop.openPullRequest({ branch, title, author: "developer", ...more })).number,
    merge: async (number, method) => (await shop.mergePullRequest(number, method, "developer")).mergeCommitSha ?? "",
    setVisibility: async (visibility) => (shop.visibility = visibility),
    rename: async () => world.renameRepository("acme/shop", "acme/store"),
    close,
  };
}

/** A GitLab that is installed below a path, with a project in a subgroup. */
export async function simulatedGitLab(options?: HttpFaceOptions): Promise<HostUnderTest & { readonly project: GitLabProject }> {
  const git = await createGitRepository({ now: () => Date.now() });
  await git.commit({ "fleet.yaml": "one" });
  const project = new GitLabProject("acme/team/shop", git);
  const face = await startGitLabApi(project, options);
  return {
    name: "gitlab",
    apiUrl: `${face.url}/gitlab`,
    repository: { ...onLoopback, owner: "gitlab/acme/team" },
    tokens,
    git,
    project,
    push: async () => {},
    openPullRequest: (branch, title, more) => project.openMergeRequest(branch, title, more),
    merge: (number, method) => project.merge(number, method),
    setVisibility: async (visibility) => (project.visibility = visibility),
    rename: async () => project.paths.unshift("acme/store"),
    close: () => Promise.all([face.close(), git.close()]),
  };
}
