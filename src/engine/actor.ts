import type { OtherShardDocuments } from "../core/shards/take-over.ts";
import type { GitQueryResult } from "../core/git/query-result.ts";
import type { GitQuery } from "../core/git/query.ts";
import type { CoreEffect } from "../core/state/core-effect.ts";
import type { CoreState } from "../core/state/core-state.ts";
import { selectGitAccounts } from "../core/active-rules/git-accounts.ts";
import { type CoreInput, getCommentRows } from "../core/step.ts";
import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import type { Send } from "../core/delivery/stream/effect.ts";
import { getPublicStreamKey } from "../core/delivery/stream/cleanup-identity.ts";
import type { HostAccount } from "../core/destination/account.ts";
import { parseRepository } from "../core/git/parse-repository.ts";
import { getErrorMessage } from "../core/text/error-message.ts";
import type { DestinationIo, Instance } from "../destinations/destination.ts";
import { sendToDestination } from "../hosts/index.ts";
import type { Clock } from "../clock/clock.ts";
import type { Deadline } from "../clock/deadline.ts";
import type { WorkloadReader } from "../kubernetes/workloads/workload-reader.ts";
import type { DeliveryStore, RepositoryHost, SaveResult } from "../ports/ports.ts";
import type { SlotMemories } from "./slot-memories.ts";
import { DeadlineExceededError, withinDeadline } from "../clock/within-deadline.ts";
import {
  abandonedSettleMs,
  effectTimeoutMs,
  queryTimeoutMs,
  secretCheckTimeoutMs,
  limitSlotsToDeadline,
} from "./effect-deadlines.ts";
import type { SecretNeed } from "../core/state/secret-needs.ts";
import type { SecretResults } from "../core/state/secret-checks.ts";
import { checkSecrets, toUnknownSecretCheck } from "./check-secrets.ts";
import type { SecretSource } from "../secrets/secret-reader.ts";

/** The I/O adapters that an actor needs. `io` has the I/O for destinations, except the rows, which come from the core. */
export interface ActorPorts {
  readonly clock: Clock;
  readonly store: DeliveryStore;
  readonly host: RepositoryHost;
  readonly workloads?: Pick<WorkloadReader, "read"> | undefined;
  /** Needed only if the core checks Secrets before a message uses them. */
  readonly secrets?: SecretSource | undefined;
  readonly io: (send: Send) => Omit<DestinationIo, "getRows" | "now">;
  /** The slot caches that `io` uses. */
  readonly slots: Pick<SlotMemories, "clear">;
  readonly instance: Instance;
  /** Metrics, logs, Kubernetes events; must not throw. */
  readonly note: (effect: Extract<CoreEffect, { kind: "note" | "report" | "warn" }>) => void;
  /** Aborted when the Lease is lost or the process stops. No effect may be executed after that. */
  readonly signal: AbortSignal;
}

const notRecorded: GitQueryResult = { kind: "noRepository", reason: "this information is not in the recording", isFinal: true };

/**
 * Performs effects, and returns each result as an input for the core. Only reads the core's state. Never rejects, and ends every
 * effect at its deadline.
 */
export class Actor {
  readonly #ports: ActorPorts;

  constructor(ports: ActorPorts) {
    this.#ports = ports;
  }

  async perform(effect: CoreEffect, state: CoreState): Promise<CoreInput | null> {
    switch (effect.kind) {
      case "save": {
        const { namespace, name } = effect.document;
        const result = await this.#writeToStore((signal) => this.#ports.store.save(effect.document, signal));
        return toSaveInput({ namespace, name }, result);
      }
      case "remove":
        return toSaveInput(effect, await this.#writeToStore((signal) => this.#ports.store.remove(effect, signal)));
      case "ask":
        return await this.#runQuery(effect.inquiry, state);
      case "readWorkloads": {
        const { workloads, signal } = this.#ports;
        return { kind: "workloadsRead", read: effect.read, answer: (await workloads?.read(effect.read, signal)) ?? {} };
      }
      case "checkSecrets":
        return { kind: "secretsChecked", answers: await this.#checkSecrets(effect.needs) };
      case "takeOver":
        return { kind: "takenOver", gitRepoUids: effect.gitRepoUids, others: await this.#loadOtherShards() };
      case "send":
        return await this.#send(effect.send, state);
      case "forgetSlots":
        this.#ports.slots.clear();
        return null;
      case "note":
      case "report":
      case "warn":
        this.#ports.note(effect);
        return null;
    }
  }

  #withDeadline<Result>(afterMs: number, work: (deadline: Deadline) => Promise<Result>): Promise<Result> {
    const { clock, signal } = this.#ports;
    return withinDeadline({ clock, signal, afterMs }, work);
  }

  /** An abandoned write that still arrives is harmless, because it names the version that it replaces. */
  async #writeToStore(write: (signal: AbortSignal) => Promise<SaveResult>): Promise<SaveResult> {
    try {
      return await this.#withDeadline(effectTimeoutMs, ({ signal }) => write(signal));
    } catch (error) {
      return { kind: "failed", reason: getErrorMessage(error) };
    }
  }

  async #checkSecrets(needs: readonly SecretNeed[]): Promise<SecretResults> {
    const { secrets } = this.#ports;
    try {
      if (secrets === undefined) throw new Error("this actor has no Secrets");
      return await this.#withDeadline(secretCheckTimeoutMs, ({ signal }) => checkSecrets(needs, secrets, signal));
    } catch (error) {
      return new Map(needs.map((it) => [it.key, toUnknownSecretCheck(error)]));
    }
  }

  async #loadOtherShards(): Promise<OtherShardDocuments> {
    try {
      const documents = await this.#withDeadline(effectTimeoutMs, ({ signal }) => this.#ports.store.loadOthers(signal));
      return { kind: "read", documents };
    } catch (error) {
      return { kind: "unread", reason: getErrorMessage(error) };
    }
  }

  async #runQuery(query: GitQuery, state: CoreState): Promise<CoreInput> {
    const requestedMs = this.#ports.clock.now();
    const accounts = selectGitAccounts(state, query);
    const result = await this.#withDeadline(queryTimeoutMs, ({ signal }) => this.#queryHost(query, accounts, signal)).catch(
      (error: unknown): GitQueryResult => ({ kind: "unavailable", retryAtMs: 0, reason: getErrorMessage(error) }),
    );
    return { kind: "answered", query, requestedMs, answer: result };
  }

  async #queryHost(query: GitQuery, accounts: readonly HostAccount[], signal: AbortSignal): Promise<GitQueryResult> {
    const { host } = this.#ports;
    switch (query.kind) {
      case "relation":
        return await host.relation({ ...query, accounts }, signal);
      case "branchHead":
        return await host.branchHead({ ...query, accounts }, signal);
      case "openPullRequests":
        return (await host.openPullRequests?.({ ...query, accounts }, signal)) ?? notRecorded;
      case "commit":
        return (await host.commit?.({ ...query, accounts }, signal)) ?? notRecorded;
      case "pullRequest":
        return await host.pullRequest({ ...query, accounts }, signal);
      case "pullRequests":
        return await host.pullRequests({ ...query, accounts }, signal);
    }
  }

  async #send(send: Send, state: CoreState): Promise<CoreInput> {
    const { stream, message } = send;
    const outcome = await this.#apply(send, (pullRequest) => getCommentRows(state, { stream, message, pullRequest }));
    return { kind: "sent", stream, outcome };
  }

  async #apply(send: Send, getRows: DestinationIo["getRows"]): Promise<SendOutcome> {
    const { stream, rule, message, verify, keepsPending, thread, pendingCommits } = send;
    const { clock, io, instance } = this.#ports;
    const attempt = {
      rule,
      message,
      stream: getPublicStreamKey(stream),
      instance,
      verify,
      keepsPending,
      thread,
      pendingCommits,
      repository: parseRepository(message.gitRepo.repo),
    };
    try {
      const fullIo = { ...io(send), getRows, now: () => clock.now() };
      return await this.#withDeadline(effectTimeoutMs, (it) =>
        sendToDestination(attempt, { ...fullIo, withSlot: limitSlotsToDeadline(it, fullIo) }, it.signal),
      );
    } catch (error) {
      if (error instanceof DeadlineExceededError)
        return { kind: "unknown", reason: `the attempt was ${error.message}`, settledMs: clock.now() + abandonedSettleMs };
      // An exception is a bug in the destination, which may already have written something.
      return { kind: "unknown", reason: `unexpected error: ${getErrorMessage(error)}` };
    }
  }
}

function toSaveInput({ namespace, name }: { namespace: string; name: string }, result: SaveResult): CoreInput {
  switch (result.kind) {
    case "saved":
      return { kind: "saved", namespace, name };
    case "conflict":
      return { kind: "saveConflicted", namespace, name, stored: result.stored };
    case "failed":
      return { kind: "saveFailed", namespace, name, reason: result.reason };
  }
}
