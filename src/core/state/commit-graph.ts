import type { LandedText, PullRequest, RelationLookup, UnknownResult } from "../git/relation.ts";
import type { Landing, Landings } from "../git/landing.ts";
import type { RepositoryLayout } from "../pull-requests/folders.ts";
import type { Outages } from "../pull-requests/outages.ts";

/** The known git history of the repository. Reading an unknown fact records a question (core/git/git-cache.ts). */
export interface CommitGraph {
  readonly relation: RelationLookup;
  /** The landings of base..head; with the base "", of head alone. */
  landings(base: string, head: string): Landings | UnknownResult;
  /** True while the host refuses to list landings until a person gives access. No message waits for that. */
  readonly areLandingsDenied?: () => boolean;
  pullRequest(number: number): PullRequest | UnknownResult;
  /** The landing of the commit's pull request, if the host first listed the commit as a push and named the pull request later. */
  readonly lateLanding?: (commit: string, options: { readonly isRecent: boolean }) => Landing | null;
  /** null if the text is not known. Records no question. */
  readonly commitText?: (commit: string) => LandedText | null;
  /** A recent landing, by its last commit. Records no question. */
  readonly landingAt?: (commit: string) => Landing | undefined;
  /** Absent if the stream is about the whole repository. */
  readonly layout?: RepositoryLayout | undefined;
  /** The apps that are down beside those of the stream, and which landings changed them. Records no question. */
  readonly outages?: Outages;
  /** Set for the stream of a preview: the one pull request that all its messages are for. */
  readonly preview?: PullRequest;
  /** Grows with each answer about relations. While it is unchanged, so are the results of `relation`. Absent if not tracked. */
  readonly revision?: number;
  /** True if Signalman's own account may not or cannot read the repository, so that "unknownEver" may be every answer. */
  readonly isElsewhere?: boolean;
}
