import type { Copy } from "../history/copies.ts";
import type { PullRequest } from "../history/relation.ts";
import type { NamedPullRequest } from "./message.ts";

/** One row of a pull request's comment: the state of that pull request in one stream (GitRepo × target). */
export interface CommentRow {
  /** `namespace/name`. */
  readonly gitRepo: string;
  /** "" for the unnamed target. */
  readonly target: string;
  readonly state: "deployed" | "inProgress" | "failed" | "rolledBack" | "rewritten" | "removed" | "reverted";
  /** Plain text that replaces the words for `state`, such as what the rollout waits for. Untrusted. */
  readonly headline?: string | undefined;
  /** See `Failure.isDrift`. It chooses the words for the state "failed". */
  readonly isDrift?: true;
  /** See `Failure.causeCommit`. */
  readonly causeCommit?: string | undefined;
  /** The commit that Fleet deployed, or tries to deploy. It contains this pull request. */
  readonly commit: string;
  /** Set if `state` is "rolledBack" or "rewritten": the commit that runs now. */
  readonly rolledBackTo: string;
  /** The commit that was deployed before. Set only if `commit` belongs to another history. */
  readonly replaced?: string;
  /** See `Departed.isSwitched`. It chooses the words for the state "rewritten". */
  readonly isSwitched?: true;
  /** Set if the pull request came as a copy, or as a part of an application. `name` needs no escaping. */
  readonly deployedAs?: Pick<Copy, "name" | "isPartial">;
  /** The pull requests that were told of this row's failure, or that share its success with others. */
  readonly named?: readonly Pick<NamedPullRequest, "number" | "sharedWith">[] | undefined;
  /** Set in the row of one pull request, from `named`. Never stored. */
  readonly sharedWith?: string | undefined;
  /** The pull request of a preview's row. The host no longer lists it when the preview ends. */
  readonly previewOf?: PullRequest | undefined;
  readonly ready: number;
  readonly total: number;
  readonly offline: number;
  readonly failed: number;
  readonly failedNames: readonly string[];
  /** Fleet's error message, untrusted; "" if nothing failed. */
  readonly failureMessage: string;
  /** False if the rollout moved no deploymentID of this GitRepo: the row is folded. */
  readonly changed: boolean;
  readonly updatedMs: number;
}
