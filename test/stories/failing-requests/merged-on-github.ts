import { startGitHubApi } from "../../../simulator/faces/github-api.ts";
import { createGitHubWorld } from "../../../simulator/world/github.ts";
import type { MergedRepository } from "./merged-repository.ts";
import { statesOf } from "../../../simulator/world/comment-table.ts";

export async function mergedOnGitHub(as: "app" | "token"): Promise<MergedRepository> {
  const world = createGitHubWorld({ now: () => Date.now() });
  const shop = await world.createRepository("acme/shop");
  const before = await shop.git.commit({ "fleet.yaml": "one" });
  const { number } = await shop.openPullRequest({ branch: "two", title: "Two", author: "developer" }, { "fleet.yaml": "two" });
  const merged = (await shop.mergePullRequest(number, "squash")).mergeCommitSha ?? "";
  const api = await startGitHubApi(world, { validate: false });
  world.install("acme/shop");
  world.addToken("token", "signalman");
  const { installations } = world;
  const credentials =
    as === "app" ? { appId: installations.app.id, privateKey: installations.privateKey } : { appId: 0, gitHubToken: "token" };
  // Only an App may write check runs.
  const kinds = ["commitStatus", "pullRequestComment", "deployment", ...(as === "app" ? ["checkRun"] : [])];
  return {
    url: "https://github.com/acme/shop.git",
    before,
    merged,
    settings: { gitHubApiUrl: api.url, ...credentials },
    destinations: Object.fromEntries(kinds.map((kind) => [kind, { github: { [kind]: {} } }])),
    shown: async (name) => ({
      commitStatus: world
        .statuses("acme/shop", merged)
        .flatMap((it) => (it.context.endsWith(`/${name}`) ? it.state : []))
        .toReversed(),
      pullRequestComment: world.comments("acme/shop", number).flatMap((it) => statesOf(it.body, name)),
      checkRun: shop.checkRuns
        .list(merged)
        .toSorted((one, other) => one.id - other.id)
        .flatMap((it) => (it.name.includes(`/${name} `) ? (it.conclusion ?? it.status) : [])),
      deployment: shop.deployments
        .list({ sha: merged, task: null, environment: `fleet/fleet-default/${name}` })
        .flatMap((it) => (it.statuses.length === 0 ? "none" : it.statuses.map(({ state }) => state)))
        .toReversed(),
    }),
    close: async () => await api.close().then(() => world.close()),
  };
}
