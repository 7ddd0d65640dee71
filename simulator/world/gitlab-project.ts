import type { GitRepository } from "./git-repository.ts";
import type { MergeMethod } from "./github-pull-request.ts";

/** An error response from GitLab. `said` is a message, or the errors of each field. */
export class GitLabError extends Error {
  readonly status: number;
  readonly said: string | object;

  constructor(status: number, said: string | object) {
    super(JSON.stringify(said));
    this.status = status;
    this.said = said;
  }
}

export interface GitLabUser {
  readonly id: number;
  readonly username: string;
}

export interface StatusDraft {
  readonly state: string;
  readonly name: string;
  readonly ref?: string;
  readonly description?: string;
  readonly target_url?: string;
  readonly pipeline_id?: number;
}

interface Job extends Omit<StatusDraft, "state"> {
  readonly id: number;
  readonly sha: string;
  readonly author: GitLabUser;
  status: string;
  /** A newer job of this name has replaced it in its pipeline. */
  retried: boolean;
}

export interface MergeRequest {
  readonly iid: number;
  readonly title: string;
  readonly description: string;
  /** The author's user name. The merge is always done by the developer. */
  readonly author: string;
  readonly source_branch: string;
  readonly target_branch: string;
  state: "opened" | "merged";
  sha: string;
  /** The target's head when the diff was made. */
  base: string;
  commits: readonly string[];
  /** The target's head after the merge. GitLab finds a merge request by it, but the API does not show it. */
  merged_commit_sha: string | null;
  merge_commit_sha: string | null;
  squash_commit_sha: string | null;
  merged_at: string | null;
  /** A hidden note is one that the reader may not see. */
  readonly notes: { readonly id: number; readonly author: GitLabUser; body: string; readonly isHidden?: true }[];
}

export interface GitLabDeployment {
  readonly id: number;
  readonly environment: string;
  readonly sha: string;
  readonly ref: string;
  readonly tag: boolean;
  status: string;
}

/** A project on GitLab, with the rules of GitLab's source (simulator/host-facts.md). It was never compared with a server. */
export class GitLabProject {
  readonly id = 42;
  /** The current path first, then the previous ones. */
  readonly paths: string[];
  visibility: "private" | "internal" | "public" = "private";
  readonly git: GitRepository;
  readonly pipelines: { readonly id: number; readonly sha: string; readonly ref: string }[] = [];
  readonly jobs: Job[] = [];
  readonly mergeRequests: MergeRequest[] = [];
  readonly deployments: GitLabDeployment[] = [];
  /** The lines of notes that were run as quick actions. */
  readonly commands: string[] = [];
  /** The features that the project's settings have switched off. */
  readonly disabled = new Set<"mergeRequests" | "builds">();
  /** The files of a merge request that GitLab stores, and of a commit that it lists. */
  diffFilesMax = 1_000;
  /** False for an older release, whose diffs do not have `too_large` and `collapsed`. */
  explainsEmptyPatches = true;
  /** Every request with a known token: "GET /api/v4/user". */
  readonly requests: string[] = [];
  /** null: no rate limit. */
  limit: { readonly requestsMax: number; readonly periodMs: number } | null = null;
  #period = { untilMs: 0, used: 0 };
  #lastId = 100;

  constructor(path: string, git: GitRepository) {
    this.paths = [path];
    this.git = git;
  }

  nextId(): number {
    return (this.#lastId += 1);
  }

  /** Counts a request. Returns the seconds for which it must wait, or 0 if the rate limit lets it through. */
  admit(request: string, now: number): number {
    this.requests.push(request);
    if (this.limit === null) return 0;
    if (now >= this.#period.untilMs) this.startPeriod(now);
    this.#period.used += 1;
    return this.#period.used > this.limit.requestsMax ? Math.ceil((this.#period.untilMs - now) / 1000) : 0;
  }

  /** Begins a new period of the rate limit, so that a test need not wait for it. */
  startPeriod(now: number): void {
    this.#period = { untilMs: now + (this.limit?.periodMs ?? 0), used: 0 };
  }

  addPipeline(sha: string, ref: string): number {
    const id = this.nextId();
    this.pipelines.push({ id, sha, ref });
    return id;
  }

  postStatus(sha: string, { state: status, ...draft }: StatusDraft, author: GitLabUser): Job {
    if (!["pending", "running", "success", "failed", "canceled"].includes(status))
      throw new GitLabError(400, "state does not have a valid value");
    const long = (["description", "target_url", "ref"] as const).find((it) => (draft[it]?.length ?? 0) > 255);
    if (long !== undefined) throw new GitLabError(400, { [long]: ["is too long (maximum is 255 characters)"] });
    // GitLab guesses a missing ref, and can guess wrongly. The simulator models the case in which it finds no ref.
    if (draft.ref === undefined) throw new GitLabError(404, "404 References for commit Not Found");
    const pipeline = this.pipelines.findLast(
      (it) => it.sha === sha && it.ref === draft.ref && it.id === (draft.pipeline_id ?? it.id),
    );
    if (pipeline === undefined && draft.pipeline_id !== undefined) throw new GitLabError(404, "404 Pipeline Not Found");
    const pipeline_id = pipeline?.id ?? this.addPipeline(sha, draft.ref);
    const last = this.jobs.findLast((it) => it.pipeline_id === pipeline_id && it.name === draft.name);
    if (last?.author.id === author.id && ["pending", "running"].includes(last.status)) {
      if (status === "pending" || status === last.status)
        throw new GitLabError(400, `Cannot transition status from :${last.status}`);
      return Object.assign(last, draft, { status });
    }
    if (last !== undefined) last.retried = true;
    const job = { ...draft, id: this.nextId(), sha, author, status, pipeline_id, retried: false };
    this.jobs.push(job);
    return job;
  }

  async openMergeRequest(
    source_branch: string,
    title: string,
    { base = this.git.defaultBranch, body = "", author = "developer" } = {},
  ): Promise<number> {
    const { git } = this;
    const sha = git.head(source_branch) ?? "";
    const commits = await git.range(base, sha);
    const unmerged = { merge_commit_sha: null, squash_commit_sha: null, merged_commit_sha: null, merged_at: null };
    return this.mergeRequests.push({
      iid: this.mergeRequests.length + 1,
      title,
      description: body,
      author,
      state: "opened",
      source_branch,
      target_branch: base,
      sha,
      base: git.head(base) ?? "",
      commits,
      notes: [],
      ...unmerged,
    });
  }

  mergeRequest(iid: number): MergeRequest {
    const found = this.mergeRequests[iid - 1];
    if (found === undefined) throw new GitLabError(404, "404 Not found");
    return found;
  }

  /**
   * All methods but "merge" end in a fast-forward. "rebase" is the button that rebases the source branch first. With
   * "automatic-rebase" the source branch stays as it was. Returns the target's new head.
   */
  async merge(iid: number, method: MergeMethod | "fast-forward" | "automatic-rebase"): Promise<string> {
    const { git } = this;
    const request = this.mergeRequest(iid);
    const into = request.target_branch;
    const before = git.head(into) ?? "";
    let sha = request.sha;
    if (method === "fast-forward") await git.createBranch(into, sha);
    else if (method === "squash") sha = await git.squash(sha, { into, message: request.title });
    else sha = await git[method === "merge" ? method : "rebase"](sha, { into });
    if (method === "merge") request.merge_commit_sha = sha;
    if (method === "squash") request.squash_commit_sha = sha;
    if (method === "rebase") Object.assign(request, { sha, base: before, commits: await git.range(before, sha) });
    Object.assign(request, { state: "merged", merged_commit_sha: sha, merged_at: new Date().toISOString() });
    return sha;
  }

  /** Runs and removes the commands of a note. As in the worst case of older releases, a code block does not protect a line. */
  withoutCommands(body: string): string {
    const text = body.replaceAll("\r", "");
    const command = /^\/[a-z].*$/gim;
    this.commands.push(...(text.match(command) ?? []));
    return text.replaceAll(command, "").trimEnd();
  }

  addDeployment(draft: Omit<GitLabDeployment, "id">): GitLabDeployment {
    if (typeof draft.tag !== "boolean") throw new GitLabError(400, "tag is missing");
    if (this.git.lookup(draft.sha) === null) throw new GitLabError(400, { sha: ["The commit does not exist"] });
    if (this.git.head(draft.ref) === null) throw new GitLabError(400, { ref: ["The branch or tag does not exist"] });
    const deployment = { ...draft, id: this.nextId() };
    this.deployments.push(deployment);
    return deployment;
  }

  changeDeployment(id: number, status: string): GitLabDeployment {
    const deployment = this.deployments.find((it) => it.id === id);
    if (deployment === undefined) throw new GitLabError(404, "404 Not found");
    if (status === "running" || status === deployment.status) throw new GitLabError(400, { status: ["cannot transition"] });
    return Object.assign(deployment, { status });
  }
}
