import type { OthersDocuments } from "../core/shards/take-over.ts";
import type { InquiryAnswer } from "../core/history/history.ts";
import type { Inquiry } from "../core/history/inquiry.ts";
import type { CoreEffect } from "../core/state/core-effect.ts";
import type { CoreState } from "../core/state/core-state.ts";
import { accountsFor } from "../core/history-accounts.ts";
import { type CoreInput, rowsFor } from "../core/step.ts";
import type { Outcome } from "../core/delivery/stream/outcome.ts";
import type { Send } from "../core/delivery/stream/effect.ts";
import { writerOf } from "../core/delivery/stream/leftover-identity.ts";
import type { HostAccount } from "../core/destination/account.ts";
import { parseRepository } from "../core/history/parse-repository.ts";
import type { DestinationIo, Instance } from "../destinations/destination.ts";
import { applyTo } from "../hosts/index.ts";
import type { Clock } from "../clock/clock.ts";
import type { DeliveryStore, RepositoryHost, SaveAnswer } from "../ports/ports.ts";
import type { SlotMemories } from "./slot-memories.ts";

/** The edges that an actor needs. `io` has the I/O for destinations, except the rows, which come from the core. */
export interface ActorPorts {
  readonly clock: Clock;
  readonly store: DeliveryStore;
  readonly host: RepositoryHost;
  readonly io: (send: Send) => Omit<DestinationIo, "rows" | "now">;
  /** The slot memories that `io` uses. */
  readonly slots: Pick<SlotMemories, "forget">;
  readonly instance: Instance;
  /** Metrics, logs, Kubernetes events; must not throw. */
  readonly note: (effect: Extract<CoreEffect, { kind: "note" | "report" | "warn" }>) => void;
  /** Aborted when the lease is lost or the process stops: nothing may be carried out after that. */
  readonly signal: AbortSignal;
}

const notRecorded: InquiryAnswer = { kind: "noRepository", reason: "a recording does not show this" };

/** Performs effects, and returns each result as an input for the core. Only reads the core's state. Never rejects. */
export class Actor {
  readonly #ports: ActorPorts;

  constructor(ports: ActorPorts) {
    this.#ports = ports;
  }

  async perform(effect: CoreEffect, state: CoreState): Promise<CoreInput | null> {
    switch (effect.kind) {
      case "save": {
        const { namespace, name } = effect.document;
        return saveInput(
          { namespace, name },
          await this.#stored(() => this.#ports.store.save(effect.document, this.#ports.signal)),
        );
      }
      case "remove":
        return saveInput(effect, await this.#stored(() => this.#ports.store.remove(effect, this.#ports.signal)));
      case "ask":
        return await this.#ask(effect.inquiry, state);
      case "takeOver":
        return { kind: "takenOver", gitRepoUids: effect.gitRepoUids, others: await this.#othersDocuments() };
      case "send":
        return await this.#send(effect.send, state);
      case "forgetSlots":
        this.#ports.slots.forget();
        return null;
      case "note":
      case "report":
      case "warn":
        this.#ports.note(effect);
        return null;
    }
  }

  async #stored(write: () => Promise<SaveAnswer>): Promise<SaveAnswer> {
    try {
      return await write();
    } catch (error) {
      return { kind: "failed", reason: textOf(error) };
    }
  }

  async #othersDocuments(): Promise<OthersDocuments> {
    try {
      return { kind: "read", documents: await this.#ports.store.loadOthers(this.#ports.signal) };
    } catch (error) {
      return { kind: "unread", reason: textOf(error) };
    }
  }

  async #ask(inquiry: Inquiry, state: CoreState): Promise<CoreInput> {
    const askedMs = this.#ports.clock.now();
    const accounts = accountsFor(state, inquiry.repository);
    return { kind: "answered", inquiry, askedMs, answer: await this.#answer(inquiry, accounts) };
  }

  async #answer(inquiry: Inquiry, accounts: readonly HostAccount[]): Promise<InquiryAnswer> {
    const { host, signal } = this.#ports;
    try {
      switch (inquiry.kind) {
        case "relation":
          return await host.relation({ ...inquiry, accounts }, signal);
        case "branchHead":
          return await host.branchHead({ ...inquiry, accounts }, signal);
        case "openPullRequests":
          return (await host.openPullRequests?.({ ...inquiry, accounts }, signal)) ?? notRecorded;
        case "commit":
          return (await host.commit?.({ ...inquiry, accounts }, signal)) ?? notRecorded;
        case "pullRequests":
          return await host.pullRequests({ ...inquiry, accounts }, signal);
      }
    } catch (error) {
      return { kind: "unavailable", retryAtMs: 0, reason: textOf(error) };
    }
  }

  async #send(send: Send, state: CoreState): Promise<CoreInput> {
    const { stream, message } = send;
    const wanted: Inquiry[] = [];
    const outcome = await this.#apply(send, (pullRequest) => {
      const { rows, inquiries } = rowsFor(state, { stream, message, pullRequest });
      wanted.push(...inquiries);
      return rows;
    });
    return { kind: "sent", stream, outcome, ...(wanted.length > 0 && { inquiries: wanted }) };
  }

  async #apply(send: Send, rows: DestinationIo["rows"]): Promise<Outcome> {
    const { stream, rule, message, verify } = send;
    const { clock, io, instance, signal } = this.#ports;
    const attempt = {
      rule,
      message,
      stream: writerOf(stream),
      instance,
      verify,
      repository: parseRepository(message.gitRepo.repo),
    };
    try {
      return await applyTo(attempt, { ...io(send), rows, now: () => clock.now() }, signal);
    } catch (error) {
      // An exception is a bug in the destination, which may already have written something.
      return { kind: "unknown", reason: `unexpected: ${textOf(error)}` };
    }
  }
}

function saveInput({ namespace, name }: { namespace: string; name: string }, answer: SaveAnswer): CoreInput {
  switch (answer.kind) {
    case "saved":
      return { kind: "saved", namespace, name };
    case "conflict":
      return { kind: "saveConflicted", namespace, name, stored: answer.stored };
    case "failed":
      return { kind: "saveFailed", namespace, name, reason: answer.reason };
  }
}

function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
