import type { DeliveryDocument } from "../core/delivery/stream/delivery-document.ts";
import type { HostAccount } from "../core/destination/account.ts";
import type { GitQueryResult } from "../core/git/query-result.ts";
import type { Repository } from "../core/git/relation.ts";
import type { HistoryIdentity, StoredHistory } from "../core/history/stored-history.ts";

/** The answer of a git host (or of a recording's history) to one kind of question, or why there is none. */
export type HostQueryResult<Kind extends GitQueryResult["kind"]> = Extract<
  GitQueryResult,
  { kind: Kind | "commitNotKnown" | "noRepository" | "unavailable" }
>;

export interface HostQuery {
  readonly repository: Repository;
  /** The namespace that alone gets the answer; absent if all namespaces share it. */
  readonly tenant?: string;
  /** The accounts other than Signalman's own that report on the repository. They are tried first. */
  readonly accounts?: readonly HostAccount[];
}

/** Questions to the host of a repository. Never throws: every failure is an answer. */
export interface RepositoryHost {
  /** The relation of `head` to `base` in git history. */
  relation(query: HostQuery & { base: string; head: string }, signal: AbortSignal): Promise<HostQueryResult<"relation">>;
  /** The head of a branch ("" = the default branch that Fleet uses, "master"). */
  branchHead(query: HostQuery & { branch: string; isRoutine?: boolean }, signal: AbortSignal): Promise<HostQueryResult<"head">>;
  /** The pull requests and pushes that came in with base..head, with their files; base "" = with head alone. */
  pullRequests(
    query: HostQuery & { base: string; head: string; branch: string; withOriginals?: boolean },
    signal: AbortSignal,
  ): Promise<HostQueryResult<"pullRequests">>;
  /** A merged pull request, by its number. */
  pullRequest(query: HostQuery & { number: number }, signal: AbortSignal): Promise<HostQueryResult<"pullRequest">>;
  /** The open pull requests from a branch. A recording cannot answer this question. */
  openPullRequests?(query: HostQuery & { branch: string }, signal: AbortSignal): Promise<HostQueryResult<"openPullRequests">>;
  /** Whether the repository has the commit. */
  commit?(query: HostQuery & { commit: string }, signal: AbortSignal): Promise<HostQueryResult<"commit">>;
}

/**
 * - saved: the Delivery is stored. If the response was lost, reading it back confirmed this.
 * - conflict: another writer changed or deleted the Delivery. `stored` is its current content, or null if deleted.
 * - failed: the Delivery was not stored, or the outcome is unknown.
 */
export type SaveResult =
  | { readonly kind: "saved" }
  | { readonly kind: "conflict"; readonly stored: DeliveryDocument | null }
  | { readonly kind: "failed"; readonly reason: string };

/** Stores Deliveries and tracks their resourceVersions. Only `load` and `loadOthers` throw. */
export interface DeliveryStore {
  load(signal: AbortSignal): Promise<readonly DeliveryDocument[]>;
  /** The Deliveries that the other shards have stored. */
  loadOthers(signal: AbortSignal): Promise<readonly DeliveryDocument[]>;
  save(document: DeliveryDocument, signal: AbortSignal): Promise<SaveResult>;
  remove(identity: { namespace: string; name: string }, signal: AbortSignal): Promise<SaveResult>;
}

/** Stores RolloutHistories. */
export interface HistoryStore {
  /**
   * Reads the history at `location`, and stores what `change` makes of it; null leaves it as it is. If another writer comes
   * between, `change` is called again. Throws KubernetesError.
   */
  update(
    location: HistoryIdentity,
    change: (stored: StoredHistory | null) => StoredHistory | null,
    signal: AbortSignal,
  ): Promise<void>;
}
