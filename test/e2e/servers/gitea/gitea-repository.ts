import type { FleetTree } from "../../../../simulator/world/fleet-content.ts";
import { treeOfFiles } from "../../../../simulator/world/fleet-tree-of-files.ts";
import { runGit } from "../../../../simulator/world/git-process.ts";
import { createGitRepository, type Files, type GitRepository } from "../../../../simulator/world/git-repository.ts";
import type { MergeMethod } from "../../../../simulator/world/github-pull-request.ts";
import { until } from "../../until.ts";
import type { RealGitea } from "./real-gitea.ts";

const allBranches = "+refs/heads/*:refs/heads/*";

/** A repository on the real Gitea, and the developer's clone of it. */
export class GiteaRepository {
  /** The clone. `push` sends its changes to Gitea. */
  readonly git: GitRepository;
  /** For a GitRepo's `spec.repo`. */
  readonly url: string;
  /** What a simulated Fleet sees: the branches on Gitea, and the bundles of each commit that was a head there. */
  readonly heads = new Map<string, string>();
  readonly trees = new Map<string, FleetTree>();
  readonly #gitea: RealGitea;
  readonly #name: string;

  private constructor(gitea: RealGitea, name: string, git: GitRepository) {
    this.git = git;
    this.url = `${gitea.url}/acme/${name}.git`;
    this.#gitea = gitea;
    this.#name = name;
  }

  /** Creates acme/<name>, with one commit on main, and lets Signalman's user write to it. */
  static async create(gitea: RealGitea, name: string, files: Files): Promise<GiteaRepository> {
    await gitea.createRepository(name);
    const repository = new GiteaRepository(gitea, name, await createGitRepository({ now: () => Date.now() }));
    await repository.call("PUT", "/collaborators/signalman", { permission: "write" });
    await repository.git.commit(files, { message: "Begin" });
    await repository.push();
    await until("Gitea has seen the first push", async () => !(await repository.call<{ empty: boolean }>("GET", "")).empty);
    return repository;
  }

  /** Sends a request to a path under the repository, as the developer. */
  async call<Answer>(method: string, path: string, body?: object): Promise<Answer> {
    return await this.#gitea.call(method, `/repos/acme/${this.#name}${path}`, body);
  }

  /** Pushes every branch, with force. */
  async push(): Promise<void> {
    await this.#exchange("push");
  }

  /** Pushes, and returns the number of a new pull request. */
  async openPullRequest(head: string, title: string, base = "main", body = ""): Promise<number> {
    await this.push();
    return (await this.call<{ number: number }>("POST", "/pulls", { head, base, title, body })).number;
  }

  /**
   * Returns the commit that the merge created. Rejects if Gitea blocks the merge, for example if a required status is not green.
   */
  async merge(number: number, method: MergeMethod | "fast-forward-only" = "merge"): Promise<string> {
    let refusal: unknown = null;
    await until("Gitea has looked for conflicts", async () => {
      refusal = await this.call("POST", `/pulls/${number}/merge`, { Do: method }).catch((error: unknown) => error);
      return !String(refusal).includes("try again later");
    });
    if (refusal instanceof Error) throw refusal;
    await this.#exchange("fetch");
    return (await this.call<{ merge_commit_sha: string }>("GET", `/pulls/${number}`)).merge_commit_sha;
  }

  /** Every status that was written on a commit, oldest first: "success Deployed to 2/2 clusters". */
  async statuses(sha: string, context?: string): Promise<readonly string[]> {
    type Row = { id: number; context: string; status: string; description: string };
    const rows = (await this.call<Row[]>("GET", `/commits/${sha}/statuses`)).sort((one, other) => one.id - other.id);
    return rows.filter((it) => it.context === (context ?? it.context)).map((it) => `${it.status} ${it.description}`);
  }

  async comments(number: number): Promise<readonly string[]> {
    return (await this.call<{ body: string }[]>("GET", `/issues/${number}/comments`)).map((it) => it.body);
  }

  async #exchange(verb: "push" | "fetch"): Promise<void> {
    const { git } = this;
    await runGit(git.directory, [
      verb,
      "--quiet",
      this.url.replace("//", `//developer:${this.#gitea.tokens.developer}@`),
      allBranches,
    ]);
    await git.takePushes();
    for (const [branch, sha] of git.branches()) {
      if (!this.trees.has(sha)) this.trees.set(sha, treeOfFiles(await git.files(sha), { showsManifests: true }));
      this.heads.set(branch, sha);
    }
  }
}
