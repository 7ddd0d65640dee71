import { afterAll, beforeAll, describe } from "vitest";
import { GiteaRepository } from "../servers/gitea/gitea-repository.ts";
import { RealGitea } from "../servers/gitea/real-gitea.ts";
import { announcementsContract } from "./announcements.ts";
import { cherryPicksContract } from "./cherry-picks.ts";
import { diffsContract } from "./diffs.ts";
import { foldersContract } from "./folders.ts";
import { gitHostContract } from "./git-host.ts";
import { type HostUnderTest, onLoopback } from "./host-under-test.ts";
import { mergesContract } from "./merges.ts";

let gitea: RealGitea;
beforeAll(async () => {
  gitea = await RealGitea.start();
});
afterAll(async () => gitea?.stop());

describe("a real Gitea", () => gitHostContract(() => realGitea("shop")));
describe("cherry-picks on a real Gitea", () => cherryPicksContract(() => realGitea("picks")));
describe("announcements on a real Gitea", () => announcementsContract((name) => realGitea(`announcements-${name}`)));
describe("diffs on a real Gitea", () => diffsContract(() => realGitea("diffs")));
describe("folders on a real Gitea", () => foldersContract(() => realGitea("folders")));
describe("landings on a real Gitea", () => mergesContract(() => realGitea("merges")));

async function realGitea(name: string): Promise<HostUnderTest> {
  const shop = await GiteaRepository.create(gitea, name, { "fleet.yaml": "one" });
  await shop.call("PATCH", "", { has_pull_requests: true, allow_fast_forward_only_merge: true });
  return {
    name: "gitea",
    apiUrl: gitea.url,
    repository: { ...onLoopback, name },
    tokens: gitea.tokens,
    git: shop.git,
    push: () => shop.push(),
    openPullRequest: async (head, title, { base = "main", body, author = "developer" } = {}) => {
      if (author === "developer") return await shop.openPullRequest(head, title, base, body);
      const authorization = await gitea.addUser(author);
      await shop.call("PUT", `/collaborators/${author}`, { permission: "write" });
      await shop.push();
      return (
        await gitea.call<{ number: number }>("POST", `/repos/acme/${name}/pulls`, { head, base, title, body }, authorization)
      ).number;
    },
    merge: (number, method) => shop.merge(number, method === "fast-forward" ? "fast-forward-only" : method),
    async setVisibility(visibility) {
      await gitea.call("PATCH", "/orgs/acme", { visibility: visibility === "internal" ? "limited" : "public" });
      await shop.call("PATCH", "", { private: visibility === "private" });
    },
    rename: () => shop.call("PATCH", "", { name: "store" }),
    close: () => shop.git.close(),
  };
}
