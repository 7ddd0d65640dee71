import { expect, onTestFinished, test } from "vitest";
import { notification } from "../../../bench/rollout-objects.ts";
import type { Fetch } from "../../../src/http/guarded-fetch.ts";
import { FaultyNetwork } from "./faulty-network.ts";
import { mergedOnGitHub } from "./merged-on-github.ts";
import { playedGitRepo } from "./played-git-repo.ts";
import { Reporting } from "./reporting.ts";

const advice = "suspend this destination for the GitRepo in an override (docs/reference/git-hosts.md#third-party-repositories)";

const destinations = { status: { github: { commitStatus: {} } }, pr: { github: { pullRequestComment: {} } } };
const elsewhere = "https://git.example.com/vendor/addons";
const chat = { events: ["GitRepoReady"], webhook: { url: "https://chat.example.com" } };

function hostedOn(host: "gitea" | "gitlab", api: string) {
  const auth = { tokenSecretRef: { name: "git", key: "token" } };
  const account = { apiUrl: `https://127.0.0.1/api/${api}`, sshHost: "git.example.com", auth };
  return { url: elsewhere, destinations: { status: { [host]: { ...account, commitStatus: {} } } } };
}

test.each([
  ["the App is not installed", "app", 404, {}],
  ["GitHub hides it from the token", "token", 404, {}],
  ["GitHub denies the token", "token", 403, {}],
  ["it is not on GitHub", "token", 404, { url: elsewhere }],
  ["Gitea denies the token", "token", 403, hostedOn("gitea", "v1")],
  ["GitLab hides it from the token", "token", 404, hostedOn("gitlab", "v4")],
] as const)(
  "if %s, the error explains how to exclude the GitRepo, and the chat is not blocked",
  async (_, as, status, changes) => {
    const repository = { ...(await mergedOnGitHub(as)), destinations, ...changes };
    onTestFinished(async () => void (await repository.close()));
    const host: Fetch = async () => Response.json({ message: "No access" }, { status });
    const reporting = new Reporting(new FaultyNetwork(null, { known: new Map(), host }));
    const posts: string[] = [];
    await reporting.start(repository.settings, {
      http: async ({ body }) => {
        posts.push(body);
        return { status: 200, headers: {}, body: "ok" };
      },
      readSecret: async ({ key }) => key,
    });
    onTestFinished(() => reporting.stop());
    const fleet = await playedGitRepo(
      { ...repository, destinations: { ...repository.destinations, chat } },
      { name: "shop", reporting },
    );
    fleet.job(repository.merged, "complete");
    fleet.apply();
    await fleet.pass(4);
    expect(reporting.failing?.message).toContain(advice);
    expect(posts).toEqual([expect.stringContaining(repository.merged)]);

    const suspended = Object.keys(repository.destinations).map((name) => ({ name, suspend: true }));
    const spec = { overrides: "shop", gitRepos: { names: ["shop"] }, destinations: suspended };
    reporting.feed({ kind: "notification", change: { kind: "put", object: { ...notification([]), spec } } });
    await fleet.pass(1);
    expect(reporting.failingByName.get("shop")).toBeNull();
  },
);
