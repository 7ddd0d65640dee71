import type { OthersDocuments } from "../core/shards/take-over.ts";
import type { InquiryAnswer } from "../core/git/inquiry-answer.ts";
import type { Inquiry } from "../core/git/inquiry.ts";
import type { CoreEffect } from "../core/state/core-effect.ts";
import type { CoreState } from "../core/state/core-state.ts";
import { accountsFor } from "../core/active-rules/git-accounts.ts";
import { type CoreInput, rowsFor } from "../core/step.ts";
import type { Outcome } from "../core/delivery/stream/outcome.ts";
import type { Send } from "../core/delivery/stream/effect.ts";
import { writerOf } from "../core/delivery/stream/cleanup-identity.ts";
import type { HostAccount } from "../core/destination/account.ts";
import { parseRepository } from "../core/git/parse-repository.ts";
import type { DestinationIo, Instance } from "../destinations/destination.ts";
import { applyTo } from "../hosts/index.ts";
import type { Clock } from "../clock/clock.ts";
import type { Deadline } from "../clock/deadline.ts";
import type { WorkloadReader } from "../kubernetes/workloads/workload-reader.ts";
import type { DeliveryStore, RepositoryHost, SaveAnswer } from "../ports/ports.ts";
import type { SlotMemories } from "./slot-memories.ts";
import { OverdueError, withinDeadline } from "../clock/within-deadline.ts";
import { abandonedSettleMs, effectMs, questionMs, secretCheckMs, slotsUntil } from "./effect-deadlines.ts";
import type { SecretNeed } from "../core/state/secret-needs.ts";
import type { SecretAnswers } from "../core/state/secret-checks.ts";
import { checkSecrets, unanswered } from "./check-secrets.ts";
import type { SecretSource } from "../secrets/usable-secrets.ts";

/** The edges that an actor needs. `io` has the I/O for destinations, except the rows, which come from the core. */
export interface ActorPorts {
  readonly clock: Clock;
  readonly store: DeliveryStore;
  readonly host: RepositoryHost;
  readonly workloads?: Pick<WorkloadReader, "read"> | undefined;
  /** Only a state that looks ahead needs it. */
  readonly secrets?: SecretSource | undefined;
  readonly io: (send: Send) => Omit<DestinationIo, "rows" | "now">;
  /** The slot memories that `io` uses. */
  readonly slots: Pick<SlotMemories, "forget">;
  readonly instance: Instance;
  /** Metrics, logs, Kubernetes events; must not throw. */
  readonly note: (effect: Extract<CoreEffect, { kind: "note" | "report" | "warn" }>) => void;
  /** Aborted when the lease is lost or the process stops: nothing may be carried out after that. */
  readonly signal: AbortSignal;
}

const notRecorded: InquiryAnswer = { kind: "noRepository", reason: "this information is not in the recording", isFinal: true };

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
        return saveInput({ namespace, name }, await this.#stored((signal) => this.#ports.store.save(effect.document, signal)));
      }
      case "remove":
        return saveInput(effect, await this.#stored((signal) => this.#ports.store.remove(effect, signal)));
      case "ask":
        return await this.#ask(effect.inquiry, state);
      case "readWorkloads": {
        const { workloads, signal } = this.#ports;
        return { kind: "workloadsRead", read: effect.read, answer: (await workloads?.read(effect.read, signal)) ?? {} };
      }
      case "checkSecrets":
        return { kind: "secretsChecked", answers: await this.#checkSecrets(effect.needs) };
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

  #within<Result>(afterMs: number, work: (deadline: Deadline) => Promise<Result>): Promise<Result> {
    const { clock, signal } = this.#ports;
    return withinDeadline({ clock, signal, afterMs }, work);
  }

  /** An abandoned write that still arrives does no harm: it names the version that it replaces. */
  async #stored(write: (signal: AbortSignal) => Promise<SaveAnswer>): Promise<SaveAnswer> {
    try {
      return await this.#within(effectMs, ({ signal }) => write(signal));
    } catch (error) {
      return { kind: "failed", reason: textOf(error) };
    }
  }

  async #checkSecrets(needs: readonly SecretNeed[]): Promise<SecretAnswers> {
    const { secrets } = this.#ports;
    try {
      if (secrets === undefined) throw new Error("this actor has no Secrets");
      return await this.#within(secretCheckMs, ({ signal }) => checkSecrets(needs, secrets, signal));
    } catch (error) {
      return new Map(needs.map((it) => [it.key, unanswered(error)]));
    }
  }

  async #othersDocuments(): Promise<OthersDocuments> {
    try {
      return { kind: "read", documents: await this.#within(effectMs, ({ signal }) => this.#ports.store.loadOthers(signal)) };
    } catch (error) {
      return { kind: "unread", reason: textOf(error) };
    }
  }

  async #ask(inquiry: Inquiry, state: CoreState): Promise<CoreInput> {
    const askedMs = this.#ports.clock.now();
    const accounts = accountsFor(state, inquiry);
    const answer = await this.#within(questionMs, ({ signal }) => this.#answer(inquiry, accounts, signal)).catch(
      (error: unknown): InquiryAnswer => ({ kind: "unavailable", retryAtMs: 0, reason: textOf(error) }),
    );
    return { kind: "answered", inquiry, askedMs, answer };
  }

  async #answer(inquiry: Inquiry, accounts: readonly HostAccount[], signal: AbortSignal): Promise<InquiryAnswer> {
    const { host } = this.#ports;
    switch (inquiry.kind) {
      case "relation":
        return await host.relation({ ...inquiry, accounts }, signal);
      case "branchHead":
        return await host.branchHead({ ...inquiry, accounts }, signal);
      case "openPullRequests":
        return (await host.openPullRequests?.({ ...inquiry, accounts }, signal)) ?? notRecorded;
      case "commit":
        return (await host.commit?.({ ...inquiry, accounts }, signal)) ?? notRecorded;
      case "pullRequest":
        return await host.pullRequest({ ...inquiry, accounts }, signal);
      case "pullRequests":
        return await host.pullRequests({ ...inquiry, accounts }, signal);
    }
  }

  async #send(send: Send, state: CoreState): Promise<CoreInput> {
    const { stream, message } = send;
    const outcome = await this.#apply(send, (pullRequest) => rowsFor(state, { stream, message, pullRequest }));
    return { kind: "sent", stream, outcome };
  }

  async #apply(send: Send, rows: DestinationIo["rows"]): Promise<Outcome> {
    const { stream, rule, message, verify, keepsPending, thread, pendingCommits } = send;
    const { clock, io, instance } = this.#ports;
    const attempt = {
      rule,
      message,
      stream: writerOf(stream),
      instance,
      verify,
      keepsPending,
      thread,
      pendingCommits,
      repository: parseRepository(message.gitRepo.repo),
    };
    try {
      const whole = { ...io(send), rows, now: () => clock.now() };
      return await this.#within(effectMs, (it) => applyTo(attempt, { ...whole, inSlot: slotsUntil(it, whole) }, it.signal));
    } catch (error) {
      if (error instanceof OverdueError)
        return { kind: "unknown", reason: `the attempt was ${error.message}`, settledMs: clock.now() + abandonedSettleMs };
      // An exception is a bug in the destination, which may already have written something.
      return { kind: "unknown", reason: `unexpected error: ${textOf(error)}` };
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
