import type { LandedText, PullRequest, RelationLookup, UnknownResult } from "../git/relation.ts";
import type { Landing, Landings } from "../git/landing.ts";
import type { RepositoryLayout } from "../pull-requests/folders.ts";
import type { Outages } from "../pull-requests/outages.ts";

/** The cached git history of the repository. Reading a missing value queues a query (`core/git/git-cache.ts`). */
export interface CommitGraph {
  readonly relation: RelationLookup;
  /** The landings of base..head; with the base "", of head alone. */
  landings(base: string, head: string): Landings | UnknownResult;
  /** True while the host denies the listing of landings, until a person grants access. No message waits for that. */
  readonly areLandingsDenied?: () => boolean;
  pullRequest(number: number): PullRequest | UnknownResult;
  /** The landing of the commit's pull request, if the host first listed the commit as a push and named the pull request later. */
  readonly lateLanding?: (commit: string, options: { readonly isRecent: boolean }) => Landing | null;
  /** null if the text is not cached. Queues no query. */
  readonly commitText?: (commit: string) => LandedText | null;
  /** A recent landing, by its last commit. Queues no query. */
  readonly landingAt?: (commit: string) => Landing | undefined;
  /** Absent if the stream is about the whole repository. */
  readonly layout?: RepositoryLayout | undefined;
  /** The failing apps, including those of other GitRepos, and which landings changed them. Queues no query. */
  readonly outages?: Outages;
  /** Set for the stream of a preview: the one pull request that all its messages are for. */
  readonly preview?: PullRequest;
  /**
   * Grows with each query result about relations. While it is unchanged, so are the results of `relation`. Absent if not tracked.
   */
  readonly revision?: number;
  /** True if Signalman's own account may not or cannot read the repository, so that every result may be "unknownEver". */
  readonly isElsewhere?: boolean;
}
