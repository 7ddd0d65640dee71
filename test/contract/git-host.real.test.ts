import { afterAll, beforeAll, describe } from "vitest";
import { GiteaRepository } from "../gitea/gitea-repository.ts";
import { RealGitea } from "../gitea/real-gitea.ts";
import { cherryPicksContract } from "./cherry-picks.ts";
import { foldersContract } from "./folders.ts";
import { gitHostContract } from "./git-host.ts";
import { type HostUnderTest, onLoopback } from "./host-under-test.ts";

let gitea: RealGitea;
beforeAll(async () => {
  gitea = await RealGitea.start();
});
afterAll(async () => gitea?.stop());

describe("a real Gitea", () => gitHostContract(() => realGitea("shop")));
describe("cherry-picks on a real Gitea", () => cherryPicksContract(() => realGitea("picks")));
describe("folders on a real Gitea", () => foldersContract(() => realGitea("folders")));

async function realGitea(name: string): Promise<HostUnderTest> {
  const shop = await GiteaRepository.create(gitea, name, { "fleet.yaml": "one" });
  return {
    name: "gitea",
    apiUrl: gitea.url,
    repository: { ...onLoopback, name },
    tokens: gitea.tokens,
    git: shop.git,
    push: () => shop.push(),
    openPullRequest: (branch, title) => shop.openPullRequest(branch, title),
    merge: (number, method) => shop.merge(number, method),
    rename: () => shop.call("PATCH", "", { name: "store" }),
    close: () => shop.git.close(),
  };
}
