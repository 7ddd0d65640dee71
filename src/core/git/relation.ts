/**
 * The relation of a candidate to a base in git history (src/core/git/README.md#the-order-table).
 * `unknownYet`: the API is down, or the commit was not found on the git host yet. Wait and retry.
 * `unknownEver`: the commit is not in the repository, or its host cannot be queried. Only the order observed in Fleet is known.
 */
export type Relation = "same" | "ahead" | "behind" | "diverged" | "unknownEver";
export type UnknownResult = "unknownYet" | "unknownEver";
export type RelationOrUnknown = Relation | UnknownResult;
/** Finds the relation of `head` to `base`. */
export type RelationLookup = (base: string, head: string) => RelationOrUnknown;

/** The repository of a GitRepo, from any form of `spec.repo`. `host` is lower case; `owner` and `name` keep their case. */
export interface Repository {
  readonly host: string;
  /** All path parts but the last ("acme", or "group/subgroup" on other hosts). */
  readonly owner: string;
  /** Without ".git". */
  readonly name: string;
}

export interface CommitNode {
  readonly sha: string;
  readonly parents: readonly string[];
}

/** The details by which a person recognizes a commit. */
export interface CommitText {
  /** The author's name in git; "" if unknown. */
  readonly author: string;
  /** The first line of the commit message. */
  readonly firstLine: string;
}

/** The host's details about the last commit of a landing. */
export interface LandedText extends CommitText {
  /** The login of the commit's author. Absent unless the host links the author's address to an account. */
  readonly login?: string | undefined;
  /** When its pull request was merged, by the host's clock. */
  readonly mergedMs?: number | undefined;
}

/** A pull request that belongs to a range of commits. */
export interface PullRequest {
  readonly number: number;
  /** A commit contains the pull request if it contains this commit. */
  readonly mergeCommit: string;
  readonly headSha: string;
  readonly title: string;
  readonly url: string;
  /** The login that opened it. Absent if that account is gone, and in data stored by an earlier version. */
  readonly author?: string | undefined;
  /** Set if a GitHub App opened it. `author` is then the GitHub App's name, which an unrelated user may have as a login. */
  readonly isByApp?: true | undefined;
  /** The login of the person who merged it. Set only if a bot opened it. */
  readonly mergedBy?: string | undefined;
  /** Set if the range has only a cherry-picked copy of the pull request. */
  readonly isCopy?: true | undefined;
  /** Set if the pull request is not merged, and its branch is deployed. */
  readonly isPreview?: true | undefined;
}
