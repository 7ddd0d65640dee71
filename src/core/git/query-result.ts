import type { UnknownOriginal } from "./cherry-pick-trailers.ts";
import type { Landings } from "./landing.ts";
import type { CommitNode, CommitText, LandedText, PullRequest } from "./relation.ts";

/** The host's answer to an `GitQuery`, or the reason for no answer. `retryAtMs` is 0 if the host gave no time for a retry. */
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
      /** Set if some commits count as pushes only because the host keeps failing to describe them. */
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
      /** Set if the answer comes from a recording, so that asking again is useless. */
      readonly isFinal?: true;
    }
  | { readonly kind: "unavailable"; readonly retryAtMs: number; readonly reason: string };
