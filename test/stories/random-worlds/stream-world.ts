import { withoutLandings } from "../../support/samples/landings.ts";
import { reconcileStream } from "../../../src/core/reports/commits/reconcile-stream.ts";
import type { DeliveryDocument } from "../../../src/core/delivery/stream/delivery-document.ts";
import type { DeliveryEffect, Send } from "../../../src/core/delivery/stream/effect.ts";
import type { CommitGraph } from "../../../src/core/state/commit-graph.ts";
import { type DeliveryState, newDeliveryState } from "../../../src/core/delivery/stream/state.ts";
import { step } from "../../support/samples/step-delivery.ts";
import { type DeliveryInput, getDeliveryDueMs } from "../../../src/core/delivery/step.ts";
import { AncestryCache } from "../../../src/core/git/ancestry-cache.ts";
import type { Message } from "../../../src/core/message/message.ts";
import type { Rule } from "../../../src/core/notification/rule.ts";
import type { RolloutPhase } from "../../../src/core/verdict/rollout.ts";
import { sampleRollout } from "../../support/samples/rollout.ts";

/** A fault of one effect. `lost`: it took effect, but its response did not arrive. */
export type Fault = "none" | "refused" | "lost" | "crashBefore" | "crashAfter";

export interface Received {
  readonly message: Message;
}

/**
 * One stream's world: a commit graph, Fleet's state, the stored Delivery, and a receiver that records its requests. It runs the
 * real core/delivery. A crash discards the state and loads the stored one. Effects are executed immediately, each with a fault.
 */
export class StreamWorld {
  readonly received: Received[] = [];
  readonly commits = new AncestryCache();
  /** The landings in base..head. */
  landings: CommitGraph["landings"] = withoutLandings.landings;
  readonly stored = new Map<string, DeliveryDocument>();
  saves = 0;
  now = 1_000_000;
  #state: DeliveryState = newDeliveryState("");
  #current: { commit: string; phase: RolloutPhase } | null = null;
  readonly #rule: Rule;
  readonly #nextFault: () => Fault;
  readonly #forget: (state: DeliveryState) => void;

  /** `forget` may damage the state after each step. The counter-tests use it to disable a safeguard. */
  constructor(rule: Rule, nextFault: () => Fault, forget: (state: DeliveryState) => void = () => {}) {
    this.#rule = rule;
    this.#nextFault = nextFault;
    this.#forget = forget;
  }

  get state(): DeliveryState {
    return this.#state;
  }

  show(commit: string, phase: RolloutPhase): void {
    this.#current = { commit, phase };
    this.#look();
  }

  /** Advances time until nothing is due, by at most `limitMs`. Returns true if everything has settled. */
  rest(limitMs: number): boolean {
    const endMs = this.now + limitMs;
    for (let turns = 0; turns < 10_000; turns += 1) {
      if (this.#state.toEvaluate.size > 0) this.#look();
      const next = getDeliveryDueMs(this.#state);
      if (next === Infinity) return true;
      if (next > endMs) return false;
      this.now = Math.max(this.now, next);
      this.#feed(null);
      this.#look();
    }
    return false;
  }

  #look(): void {
    if (this.#current === null) return;
    const { commit, phase } = this.#current;
    const graph = {
      relation: (base: string, head: string) => this.commits.findRelation({ base, head }) ?? "unknownEver",
      landings: this.landings,
      pullRequest: withoutLandings.pullRequest,
    };
    const rollout = sampleRollout(commit, phase);
    // As in the core, a GitRepo that has been evaluated blocks no stream.
    this.#state.toEvaluate.clear();
    const { effects } = reconcileStream(this.#state, { rule: this.#rule, rollout, memory: "", graph }, this.now);
    this.#perform(effects);
    this.#feed(null);
  }

  #feed(input: DeliveryInput | null): void {
    const effects = step(this.#state, input, this.now);
    this.#forget(this.#state);
    this.#perform(effects);
  }

  #perform(effects: readonly DeliveryEffect[]): void {
    const state = this.#state;
    for (const effect of effects) {
      // A crash discards the remaining effects of the dead process.
      if (state !== this.#state) return;
      if (effect.kind === "save") this.#save(effect.document);
      if (effect.kind === "send") this.#send(effect.send);
    }
  }

  #save(document: DeliveryDocument): void {
    const { namespace, name } = document;
    const fault = this.#nextFault();
    if (fault === "crashBefore") return this.#crash();
    this.saves += 1;
    if (fault !== "refused") this.stored.set(name, structuredClone(document));
    if (fault === "crashAfter") return this.#crash();
    if (fault === "none") this.#feed({ kind: "saved", namespace, name });
    else this.#feed({ kind: "saveFailed", namespace, name, reason: fault });
  }

  #send({ stream, message }: Send): void {
    const fault = this.#nextFault();
    if (fault === "crashBefore") return this.#crash();
    if (fault !== "refused") this.received.push({ message });
    if (fault === "crashAfter") return this.#crash();
    if (fault === "none") return this.#feed({ kind: "sent", stream, outcome: { kind: "delivered" } });
    if (fault === "lost") return this.#feed({ kind: "sent", stream, outcome: { kind: "unknown", reason: "lost" } });
    this.#feed({ kind: "sent", stream, outcome: { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 } });
  }

  #crash(): void {
    this.#state = newDeliveryState("");
    this.now += 1_000;
    this.#feed({ kind: "loaded", documents: [...this.stored.values()].map((it) => structuredClone(it)) });
    this.#look();
  }
}
