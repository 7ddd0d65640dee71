import type { DeliveryDocument } from "../core/delivery/stream/delivery-document.ts";
import type { HostAccount } from "../core/destination/account.ts";
import type { InquiryAnswer } from "../core/git/inquiry-answer.ts";
import type { Repository } from "../core/git/relation.ts";
import type { HistoryPlace, KeptHistory } from "../core/history/kept-history.ts";

/** The answer of a git host (or of a recording's history) to one kind of question, or why there is none. */
export type HostAnswer<Kind extends InquiryAnswer["kind"]> = Extract<
  InquiryAnswer,
  { kind: Kind | "commitNotKnown" | "noRepository" | "unavailable" }
>;

export interface Question {
  readonly repository: Repository;
  /** The namespace that alone gets the answer; absent if all namespaces share it. */
  readonly tenant?: string;
  /** The accounts other than Signalman's own that report on the repository. They are tried first. */
  readonly accounts?: readonly HostAccount[];
}

/** Questions to the host of a repository. Never throws: every failure is an answer. */
export interface RepositoryHost {
  /** The relation of `head` to `base` in git history. */
  relation(question: Question & { base: string; head: string }, signal: AbortSignal): Promise<HostAnswer<"relation">>;
  /** The head of a branch ("" = the default branch that Fleet uses, "master"). */
  branchHead(question: Question & { branch: string; isRoutine?: boolean }, signal: AbortSignal): Promise<HostAnswer<"head">>;
  /** The pull requests and pushes that came in with base..head, with their files; base "" = with head alone. */
  pullRequests(
    question: Question & { base: string; head: string; branch: string; withOriginals?: boolean },
    signal: AbortSignal,
  ): Promise<HostAnswer<"pullRequests">>;
  /** A merged pull request, by its number. */
  pullRequest(question: Question & { number: number }, signal: AbortSignal): Promise<HostAnswer<"pullRequest">>;
  /** The open pull requests from a branch. A recording cannot answer this question. */
  openPullRequests?(question: Question & { branch: string }, signal: AbortSignal): Promise<HostAnswer<"openPullRequests">>;
  /** Whether the repository has the commit. */
  commit?(question: Question & { commit: string }, signal: AbortSignal): Promise<HostAnswer<"commit">>;
}

/**
 * - saved: the Delivery is stored. If the response was lost, reading it back confirmed this.
 * - conflict: another writer changed or deleted the Delivery. `stored` is its current content, or null if deleted.
 * - failed: the Delivery was not stored, or the outcome is unknown.
 */
export type SaveAnswer =
  | { readonly kind: "saved" }
  | { readonly kind: "conflict"; readonly stored: DeliveryDocument | null }
  | { readonly kind: "failed"; readonly reason: string };

/** Stores Deliveries and tracks their resourceVersions. Only `load` and `loadOthers` throw. */
export interface DeliveryStore {
  load(signal: AbortSignal): Promise<readonly DeliveryDocument[]>;
  /** The Deliveries that the other shards have stored. */
  loadOthers(signal: AbortSignal): Promise<readonly DeliveryDocument[]>;
  save(document: DeliveryDocument, signal: AbortSignal): Promise<SaveAnswer>;
  remove(identity: { namespace: string; name: string }, signal: AbortSignal): Promise<SaveAnswer>;
}

/** Stores RolloutHistories. */
export interface HistoryStore {
  /**
   * Reads the history at `place`, and stores what `change` makes of it; null leaves it as it is. If another writer comes between,
   * `change` is called again. Throws KubernetesError.
   */
  update(place: HistoryPlace, change: (kept: KeptHistory | null) => KeptHistory | null, signal: AbortSignal): Promise<void>;
}
