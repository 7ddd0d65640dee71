import type { CommitNode, PullRequest } from "../../src/core/git/relation.ts";
import type { GitHost, HostComments, HostedRepository, HostStatus, HostStatuses } from "../../src/ports/git-host.ts";
import type { RepositoryHost } from "../../src/ports/ports.ts";
import { type BundleOutcome, MemoryGit } from "../world/fleet-content.ts";

/** The commits, oldest first. A tenant knows these SHAs, for example from image tags. */
export const shas = ["a", "b", "c"].map((it) => it.repeat(40)) as [string, string, string];

/**
 * Selects the data that only the platform may read. All of that data differs between the two values, but the SHAs are the same.
 */
export type PrivateWord = "amber" | "jade";

/** Fleet's git server with these commits. The last of them fails with `error`. */
export function gitWith(error: string): MemoryGit {
  const git = new MemoryGit();
  for (const sha of shas) {
    const outcome: BundleOutcome = sha === shas[2] ? { kind: "applyFails", message: error } : { kind: "ok" };
    git.commit(sha, new Map([["web", { manifest: sha, outcome }]]), null);
  }
  return git;
}

/** The platform's repository on its git host. It records every request, and never fails. */
export class PrivateRepository {
  /** The comments of each pull request, with the id as the index. */
  readonly comments: { readonly pullRequest: number; body: string }[] = [];
  readonly #statuses: (HostStatus & { readonly sha: string })[] = [];
  readonly #word: PrivateWord;
  /** With "jade", the commit order in git is the reverse of the order in which Fleet sees the commits. */
  readonly #order: readonly string[];
  readonly #note: (request: string) => void;

  constructor(word: PrivateWord, note: (request: string) => void) {
    this.#word = word;
    this.#order = word === "amber" ? shas : shas.toReversed();
    this.#note = note;
  }

  /** The commit as it appears in a push event. */
  nodeOf(sha: string): CommitNode {
    return { sha, parents: this.#order.slice(0, this.#order.indexOf(sha)).slice(-1) };
  }

  /** `git` has the platform's branch. The head of any other branch is a commit that Fleet has not seen. */
  reader(git: MemoryGit): RepositoryHost {
    const noted = async <const Answer>(question: object, answer: Answer) => {
      this.#note(JSON.stringify(question));
      return answer;
    };
    const place = (sha: string) => this.#order.indexOf(sha);
    const unseen = (this.#word === "amber" ? "d" : "e").repeat(40);
    return {
      relation: (it) =>
        noted(it, { kind: "relation", relation: place(it.head) > place(it.base) ? "ahead" : "behind", commits: [] }),
      branchHead: (it) => noted(it, { kind: "head", sha: git.head("", it.branch) ?? unseen }),
      pullRequests: (it) => {
        const headText = { author: `Author ${this.#word}`, firstLine: `Commit ${this.#word}` };
        const landings = [{ commit: it.head, pullRequest: this.#pullRequestOf(it.head), files: null, carries: [] }];
        return noted(it, { kind: "pullRequests", landings, root: it.base, headText, commits: [] });
      },
      pullRequest: (it) => noted(it, { kind: "pullRequest", pullRequest: null }),
      openPullRequests: (it) => noted(it, { kind: "openPullRequests", pullRequests: [] }),
      commit: (it) => noted(it, { kind: "commit" }),
    };
  }

  /** Accepts statuses and comments. Destinations do not query history, and nothing else is written without a full grant. */
  get writer(): GitHost {
    const git = { numberPrefix: "#" } as HostedRepository["git"];
    const hosted = {
      check: async () => {},
      isPrivate: async () => true,
      git,
      statuses: this.#statusPort(),
      comments: this.#commentPort(),
    };
    return {
      title: "GitHub",
      expectsAccess: false,
      open: async () => {
        this.#note("open");
        return hosted;
      },
      classifyError: (error) => ({ kind: "refused", status: 400, reason: String(error) }),
    };
  }

  #pullRequestOf(sha: string): PullRequest {
    const word = this.#word;
    const number = shas.indexOf(sha) + (word === "amber" ? 10 : 20);
    return { number, mergeCommit: sha, headSha: sha, title: `Title ${word}`, url: `https://github.com/${word}`, author: word };
  }

  #statusPort(): HostStatuses {
    const all = this.#statuses;
    const newest = (sha: string, context: string) => all.findLastIndex((it) => it.sha === sha && it.context === context);
    return {
      async *list(sha) {
        yield* all.filter((it, index) => newest(sha, it.context) === index);
      },
      find: async (sha, context) => all[newest(sha, context)] ?? null,
      newestId: async (sha, context) => newest(sha, context) + 1,
      async *history(sha, context) {
        const listed = all.map((status, index) => ({ id: index + 1, status }));
        yield* listed.filter(({ status }) => status.sha === sha && status.context === context).toReversed();
      },
      write: async (sha, status) => {
        this.#note(`status ${sha} ${JSON.stringify(status)}`);
        return all.push({ ...status, sha });
      },
    };
  }

  #commentPort(): HostComments {
    const all = this.comments;
    return {
      sanitizeBody: (body) => body,
      async *listOwn(pullRequest) {
        yield* all.flatMap((it, id) => (it.pullRequest === pullRequest ? [{ id, body: it.body }] : []));
      },
      create: async ({ pullRequest, body }) => {
        this.#note(`comment on ${pullRequest}: ${body}`);
        return all.push({ pullRequest, body }) - 1;
      },
      edit: async (id, { pullRequest, body }) => {
        this.#note(`edit on ${pullRequest}: ${body}`);
        all[id] = { pullRequest, body };
      },
    };
  }
}
