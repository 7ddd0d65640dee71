import type { FleetTree } from "../../../simulator/world/fleet-content.ts";
import { treeOfFiles, workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import type { GitHubWorld } from "../../../simulator/world/github.ts";
import { gitHubTeamHost } from "../pull-requests/github-team-host.ts";
import type { StagedFleet } from "../pull-requests/staged-fleet.ts";

/** The name of the second repository, of its GitRepo, and of the namespace of its workloads. */
export const neighbourName = "annex";

function filesOf(folder: string, registry: string, tag: number) {
  const image = `${registry}/${folder.split("/").at(-1)}:${tag}`;
  return { [`${folder}/fleet.yaml`]: "{}\n", [`${folder}/main.yaml`]: workload(neighbourName, image) };
}

/** Another team's repository, with an app in each of these folders. Its GitRepo goes to every cluster, whatever its labels. */
export async function startNeighbour(
  gitHub: { readonly world: GitHubWorld; readonly apiUrl: string },
  fleet: StagedFleet,
  folders: readonly string[],
) {
  const host = await gitHubTeamHost(gitHub, neighbourName, Object.assign({}, ...folders.map((it) => filesOf(it, "other", 100))));
  const [heads, trees] = [new Map<string, string>(), new Map<string, FleetTree>()];
  const publish = async () => {
    const sha = host.git.head("main")!;
    const tree = treeOfFiles(await host.git.files(sha), { showsManifests: true });
    trees.set(sha, new Map([...tree].map(([folder, it]) => [folder, { ...it, spec: { defaultNamespace: neighbourName } }])));
    heads.set("main", sha);
  };
  await publish();
  fleet.serve({ host, heads, trees, tags: new Map() });
  fleet.addGitRepo({ name: neighbourName, repo: host.url, paths: ["apps"] });
  return {
    /** Merges a new version. Its pull requests have the same numbers as those of the first repository. */
    async release(app: string, { isBroken }: { readonly isBroken: boolean }): Promise<void> {
      const repository = gitHub.world.repository(host.fullName);
      const files = filesOf(`apps/${app}`, isBroken ? "nowhere" : "other", 100 + trees.size);
      const { number } = await repository.openPullRequest({ title: "Next door", author: "stranger" }, files);
      await repository.mergePullRequest(number, "squash");
      await publish();
    },
  };
}
