import type { GitQuery } from "./query.ts";
import type { UnknownOriginal } from "./cherry-pick-trailers.ts";
import type { Landings } from "./landing.ts";
import type { CommitNode, CommitText, LandedText, PullRequest } from "./relation.ts";

/** The host's response to a `GitQuery`, or the reason why it failed. `retryAtMs` is 0 if the host specified no retry time. */
export type GitQueryResult =
  | {
      readonly kind: "relation";
      readonly relation: "same" | "ahead" | "behind" | "diverged";
      readonly commits: readonly CommitNode[];
    }
  | { readonly kind: "head"; readonly sha: string }
  | {
      readonly kind: "pullRequests";
      readonly landings: Landings["landings"];
      readonly root: string;
      readonly commits: readonly CommitNode[];
      /** The text of the range's newest commit. */
      readonly headText?: CommitText | null;
      readonly texts?: readonly (readonly [commit: string, text: LandedText])[];
      /** Set if some commits are treated as pushes only because the requests for their details keep failing. */
      readonly isPartial?: true | undefined;
      readonly unknownOriginals?: readonly UnknownOriginal[];
    }
  | { readonly kind: "pullRequest"; readonly pullRequest: PullRequest | null }
  | { readonly kind: "openPullRequests"; readonly pullRequests: readonly PullRequest[] }
  | { readonly kind: "commit" }
  | { readonly kind: "commitNotKnown" }
  | {
      readonly kind: "noRepository";
      readonly reason: string;
      readonly isForbidden?: true;
      /** Set if the result comes from a recording, so a retry is useless. */
      readonly isFinal?: true;
    }
  | { readonly kind: "unavailable"; readonly retryAtMs: number; readonly reason: string };

/** A query, its result, and the time at which it was sent. */
export interface GitQueryResponse {
  readonly query: GitQuery;
  readonly answer: GitQueryResult;
  readonly requestedMs: number;
}
