import type { DeliveryDocument } from "../core/delivery/stream/delivery-document.ts";
import type { GitHubAccount } from "../core/notification/git-hub-account.ts";
import type { InquiryAnswer } from "../core/history/history.ts";
import type { Repository } from "../core/history/relation.ts";

/** The answer of GitHub (or of a recording's history) to one kind of question, or why there is none. */
export type HostAnswer<Kind extends InquiryAnswer["kind"]> = Extract<
  InquiryAnswer,
  { kind: Kind | "commitNotKnown" | "noRepository" | "unavailable" }
>;

export interface Question {
  readonly repository: Repository;
  /** The accounts that report the repository, if any but Signalman itself: they are asked first. */
  readonly accounts?: readonly GitHubAccount[];
}

/** Questions to the host of a repository. Never throws: every failure is an answer. */
export interface RepositoryHost {
  /** How `head` stands to `base`. */
  relation(question: Question & { base: string; head: string }, signal: AbortSignal): Promise<HostAnswer<"relation">>;
  /** The head of a branch ("" = the default branch that Fleet uses, "master"). */
  branchHead(question: Question & { branch: string }, signal: AbortSignal): Promise<HostAnswer<"head">>;
  /** The pull requests that came in with base..head; base "" = with head alone. At most `limits.pullRequestsMax`, oldest first. */
  pullRequests(
    question: Question & { base: string; head: string; branch: string },
    signal: AbortSignal,
  ): Promise<HostAnswer<"pullRequests">>;
}

/**
 * saved: it is stored (also where the answer was lost and reading back showed it) · conflict: somebody else wrote or deleted it since;
 * `stored` is what is there now (null: gone) · failed: it is known not to be stored, or could not be found out.
 */
export type SaveAnswer =
  | { readonly kind: "saved" }
  | { readonly kind: "conflict"; readonly stored: DeliveryDocument | null }
  | { readonly kind: "failed"; readonly reason: string };

/** Where Deliveries live. Knows each document's resourceVersion by itself. Never throws but where it loads. */
export interface DeliveryStore {
  load(signal: AbortSignal): Promise<readonly DeliveryDocument[]>;
  /** The Deliveries that the other shards have stored. */
  loadOthers(signal: AbortSignal): Promise<readonly DeliveryDocument[]>;
  save(document: DeliveryDocument, signal: AbortSignal): Promise<SaveAnswer>;
  remove(identity: { namespace: string; name: string }, signal: AbortSignal): Promise<SaveAnswer>;
}
