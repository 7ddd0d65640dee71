import type { DeliveryDocument } from "../core/delivery/stream/delivery-document.ts";
import type { HostAccount } from "../core/destination/account.ts";
import type { GitQueryResult } from "../core/git/query-result.ts";
import type { Repository } from "../core/git/relation.ts";
import type { HistoryIdentity, StoredHistory } from "../core/history/stored-history.ts";

/** The result of one kind of query to a git host (or to a recording's history), or the reason why there is none. */
export type HostQueryResult<Kind extends GitQueryResult["kind"]> = Extract<
  GitQueryResult,
  { kind: Kind | "commitNotKnown" | "noRepository" | "unavailable" }
>;

export interface HostQuery {
  readonly repository: Repository;
  /** The only namespace that gets the result; absent if all namespaces share it. */
  readonly tenant?: string;
  /** The accounts other than Signalman's own that report on the repository. They are tried first. */
  readonly accounts?: readonly HostAccount[];
}

/** Queries to the host of a repository. Never throws: every failure is returned as a result. */
export interface RepositoryHost {
  /** The relation of `head` to `base` in git history. */
  relation(query: HostQuery & { base: string; head: string }, signal: AbortSignal): Promise<HostQueryResult<"relation">>;
  /** The head of a branch ("" = the default branch that Fleet uses, "master"). */
  branchHead(query: HostQuery & { branch: string; isRoutine?: boolean }, signal: AbortSignal): Promise<HostQueryResult<"head">>;
  /** The pull requests and pushes in base..head, with their files. If `base` is "", only those of `head`. */
  pullRequests(
    query: HostQuery & { base: string; head: string; branch: string; withOriginals?: boolean },
    signal: AbortSignal,
  ): Promise<HostQueryResult<"pullRequests">>;
  /** A merged pull request, by its number. */
  pullRequest(query: HostQuery & { number: number }, signal: AbortSignal): Promise<HostQueryResult<"pullRequest">>;
  /** The open pull requests from a branch. A recording does not support this query. */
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
   * Reads the history at `location`, and stores what `change` returns; null leaves it unchanged. After a conflict with another
   * writer, `change` is called again. Throws KubernetesError.
   */
  update(
    location: HistoryIdentity,
    change: (stored: StoredHistory | null) => StoredHistory | null,
    signal: AbortSignal,
  ): Promise<void>;
}
