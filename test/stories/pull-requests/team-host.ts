import type { GitRepository } from "../../../simulator/world/git-repository.ts";
import type { HostName, Method } from "./story.ts";

export interface Draft {
  readonly from: string;
  readonly into: string;
  readonly title: string;
  readonly body: string;
}

/** The merge or push to revert. */
export interface Landed {
  /** 0: it was pushed without a pull request. */
  readonly number: number;
  readonly title: string;
  /** The first-parent commits that it added to the branch, oldest first. */
  readonly commits: readonly string[];
}

export interface Status {
  readonly state: "pending" | "success" | "failure";
  readonly description: string;
}

/** One repository on a git host, as its team uses it. */
export interface TeamHost {
  readonly name: HostName;
  /** The repository itself, or the team's clone of it. */
  readonly git: GitRepository;
  /** For a GitRepo's `spec.repo`. */
  readonly url: string;
  /** `owner/name`. */
  readonly fullName: string;
  readonly apiUrl: string;
  /** Signalman's token. */
  readonly token: string;
  /** Pushes the branches of `git` to the host. */
  push(): Promise<void>;
  /** Returns the pull request's number. */
  open(draft: Draft): Promise<number>;
  /** Afterwards `git` has the result. */
  merge(number: number, method: Method): Promise<void>;
  /**
   * The host's Revert button. It commits to `branch`, which is main or a new branch, and proposes a pull request title and body.
   */
  revert(landed: Landed, branch: string): Promise<Pick<Draft, "title" | "body">>;
  comments(number: number): Promise<readonly string[]>;
  /** The newest status of each context. */
  statuses(sha: string): Promise<ReadonlyMap<string, Status>>;
  close(): Promise<void>;
}

/** Reverts the commits on `branch`, newest first, with git's default message unless `messageOf` returns another. */
export async function revertEach(
  git: GitRepository,
  { commits, branch }: { readonly commits: readonly string[]; readonly branch: string },
  messageOf: (subject: string, isMerge: boolean) => string | null = () => null,
): Promise<void> {
  if (git.head(branch) === null) await git.createBranch(branch, git.head("main") ?? "");
  for (const sha of commits.toReversed()) {
    const { message = "", parents = [] } = git.lookup(sha) ?? {};
    const [subject = ""] = message.split("\n");
    const reversing = parents.length > 1 ? `, reversing\nchanges made to ${parents[0]}` : "";
    const usual = `${revertTitle(subject)}\n\nThis reverts commit ${sha}${reversing}.`;
    await git.revert(sha, { branch, message: messageOf(subject, parents.length > 1) ?? usual });
  }
}

/** Since version 2.43, git calls the revert of a revert "Reapply". */
export function revertTitle(subject: string): string {
  return /^Revert "(?!Revert ")/.test(subject) ? subject.replace("Revert", "Reapply") : `Revert "${subject}"`;
}
