import { Readable, Writable } from "node:stream";
import { afterEach, beforeEach } from "vitest";
import { type GitHubUnderTest, gitHubUnderTest } from "../../../simulator/faces/github-api-under-test.ts";
import { waitCommand } from "../../../src/commands/wait.ts";

export const context = "fleet/fleet-default/shop";

export let github: GitHubUnderTest;

/** Gives each test of the calling file a new GitHub. */
export function useGitHub(): void {
  beforeEach(async () => {
    github = await gitHubUnderTest();
  });
  afterEach(() => github.close());
}

export function post(
  state: "pending" | "success" | "failure" | "error",
  description: string,
  { name = context, sha = github.first } = {},
): void {
  const writer = { account: github.world.account("signalman-bot"), appId: null };
  github.shop.postStatus(sha, { state, description, context: name, targetUrl: null }, writer);
}

export async function called(flags: Readonly<Record<string, string>>, env: Readonly<Record<string, string>> = {}) {
  const outputs = { stdout: "", stderr: "" };
  const collect = (name: keyof typeof outputs) =>
    new Writable({
      write(chunk, _, done) {
        outputs[name] += String(chunk);
        done();
      },
    });
  const given = { repository: "acme/shop", commit: github.first, context, timeout: "1s", ...flags };
  const exitCode = await waitCommand({
    args: Object.entries(given).map(([name, value]) => `--${name}=${value}`),
    env: { GITHUB_API_URL: github.url, GITHUB_TOKEN: "ada-token", ...env },
    stdin: Readable.from([]),
    stdout: collect("stdout"),
    stderr: collect("stderr"),
  });
  return { exitCode, ...outputs };
}
