import { Octokit } from "@octokit/rest";
import { createGitHubWorld, type GitHubWorld } from "../world/github.ts";
import type { GitHubRepository } from "../world/github-repository.ts";
import { type GitHubApiOptions, startGitHubApi } from "./github-api.ts";

/** A world with one repository that is served over HTTP, a clock that the test advances, and real Octokit clients. */
export interface GitHubUnderTest {
  readonly world: GitHubWorld;
  readonly shop: GitHubRepository;
  readonly url: string;
  /** The first commit of `acme/shop`. */
  readonly first: string;
  /** A client with a personal token, or without a token for `null`. */
  readonly octokit: (token?: string | null) => Octokit;
  readonly advance: (ms: number) => void;
  readonly close: () => Promise<void>;
}

/** By default, Octokit logs failed requests. */
export const silentLog = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };
export const testStartMs = Date.UTC(2026, 10, 23, 12, 0, 0);
export const shopParameters = { owner: "acme", repo: "shop" } as const;

/** `options` configure the server, for example its certificate. */
export async function gitHubUnderTest(options: Pick<GitHubApiOptions, "tls"> = {}): Promise<GitHubUnderTest> {
  let nowMs = testStartMs;
  const world = createGitHubWorld({ now: () => nowMs });
  const shop = await world.createRepository("acme/shop");
  const first = await shop.git.commit({ "fleet.yaml": "one" }, { message: "Begin" });
  world.addToken("ada-token", "ada");
  const api = await startGitHubApi(world, options);
  return {
    world,
    shop,
    url: api.url,
    first,
    octokit: (token = "ada-token") =>
      new Octokit({ baseUrl: api.url, log: silentLog, ...(token === null ? {} : { auth: token }) }),
    advance: (ms) => {
      nowMs += ms;
    },
    close: async () => {
      await api.close();
      await world.close();
    },
  };
}
