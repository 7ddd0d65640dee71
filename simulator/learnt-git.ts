import type { FleetGit, FleetTree } from "./world/fleet-content.ts";
import { treeOfFiles } from "./world/fleet-tree-of-files.ts";
import type { GitHubRepository } from "./world/github-repository.ts";

/** The repository as Fleet's git server. A commit's files are read once, at the push, and Fleet sees them from then on. */
export class LearntGit implements FleetGit {
  readonly #repository: GitHubRepository;
  readonly #isUp: () => boolean;
  readonly #trees = new Map<string, FleetTree>();
  #head: string | null = null;

  constructor(repository: GitHubRepository, isUp: () => boolean) {
    this.#repository = repository;
    this.#isUp = isUp;
  }

  async learn(sha: string): Promise<void> {
    this.#trees.set(sha, treeOfFiles(await this.#repository.git.files(sha), { showsManifests: true }));
    this.look();
  }

  /** Makes the current head of the default branch visible to Fleet. */
  look(): void {
    this.#head = this.#repository.git.head(this.#repository.defaultBranch);
  }

  shas(): readonly string[] {
    return [...this.#trees.keys()];
  }

  head(repo: string, branch: string): string | null {
    if (!this.#isUp()) throw new Error(`Get "${repo}/info/refs?service=git-upload-pack": dial tcp: connect: connection refused`);
    if (!repo.replace(/\.git$/, "").endsWith(`/${this.#repository.fullName}`)) throw new Error(`repository not found: ${repo}`);
    return branch === this.#repository.defaultBranch ? this.#head : null;
  }

  tree(_repo: string, sha: string): FleetTree | null {
    return this.#trees.get(sha) ?? null;
  }
}
