import { VirtualClock } from "../../src/clock/virtual-clock.ts";
import type { Send } from "../../src/core/delivery/stream/effect.ts";
import { type RepositoryGrant, createRepositoryPolicy } from "../../src/core/notification/resolving/repository-policy.ts";
import type { SecretReference } from "../../src/core/notification/rule.ts";
import { apiVersion } from "../../src/core/notification/schema/schema.ts";
import { type StoredHistory, toHistoryName } from "../../src/core/history/stored-history.ts";
import { buildGitRepoApps, getSourceKey } from "../../src/core/history/queries/apps.ts";
import type { CoreEffect } from "../../src/core/state/core-effect.ts";
import { newCoreState } from "../../src/core/state/core-state.ts";
import { Actor } from "../../src/engine/actor.ts";
import { Engine } from "../../src/engine/engine.ts";
import { SlotMemories } from "../../src/engine/slot-memories.ts";
import type { HttpRequest, HttpResponse } from "../../src/http/request.ts";
import type { DeliveryStore, HistoryStore } from "../../src/ports/ports.ts";
import type { Output } from "../checkers/owners-apart.ts";
import { Fleet } from "../world/fleet.ts";
import type { FleetGit } from "../world/fleet-content.ts";
import { Dice } from "./dice.ts";
import { gitWith, PrivateRepository, type PrivateWord } from "./private-repository.ts";
import { SimulatedWatch } from "./simulated-watch.ts";
import { startMs } from "./simulated-world.ts";
import { WatchedObjects } from "./watched-objects.ts";

export const platformNamespace = "fleet-default";

export interface SharedSetting {
  readonly word: PrivateWord;
  readonly grants: readonly RepositoryGrant[];
  readonly secret: (reference: SecretReference, send: Send) => string;
  /** Responds to a webhook. `seen` is the part of the request that counts as the output of the GitRepo's namespace. */
  readonly receive: (request: HttpRequest, send: Send) => { readonly seen: unknown; readonly answer: Promise<HttpResponse> };
}

/** One process of the product for several namespaces, each with a Fleet of its own. Nothing fails, so each output has one cause. */
export class SharedCluster {
  readonly clock = new VirtualClock(startMs);
  readonly git: ReturnType<typeof gitWith>;
  readonly repository: PrivateRepository;
  readonly engine: Engine;
  readonly #requests: Output[] = [];
  /** The last state of everything that is stored or shown, by location. */
  readonly #shown = new Map<string, Output>();
  readonly #histories = new Map<string, StoredHistory>();
  readonly #fleets: Fleet[] = [];
  readonly #turns: (() => void)[] = [];

  constructor(setting: SharedSetting) {
    const { word, grants } = setting;
    this.git = gitWith(`error ${word}`);
    // The request uses the platform's account, whoever causes it.
    this.repository = new PrivateRepository(word, (it) => this.#note(platformNamespace, "git host", it));
    const state = newCoreState({ shard: "", repositoryPolicy: createRepositoryPolicy(grants) });
    this.engine = new Engine({ state, clock: this.clock, actor: this.#actor(setting), schedule: (it) => this.#turns.push(it) });
    this.engine.feed({ kind: "loaded", documents: [] });
    this.engine.feed({ kind: "synced" });
    this.engine.feed({ kind: "watched", span: { fromMs: startMs, untilMs: Infinity } });
  }

  /** Every request so far, and what is now stored and shown. */
  get outputs(): readonly Output[] {
    const apps = buildGitRepoApps([...this.#histories.values()].map((it) => it.history)).flatMap(
      ({ namespace, name, state, stages }) => {
        const text = JSON.stringify({ namespace, name, state, stages: stages.map((it) => [it.name, getSourceKey(it.history)]) });
        return [...new Set(stages.map((it) => it.history.namespace))].map((owner) => ({ owner, place: `app ${name}`, text }));
      },
    );
    return [...this.#requests, ...this.#shown.values(), ...apps];
  }

  /** A Fleet with its own dice, so that no namespace shifts the times of another. */
  addFleet(namespace: string, git: FleetGit): { readonly fleet: Fleet; readonly objects: WatchedObjects } {
    const { clock, engine } = this;
    const dice = new Dice(1).fork(namespace);
    const nowMs = () => clock.now();
    const objects = new WatchedObjects(nowMs, namespace);
    const watch = new SimulatedWatch({ clock, dice: dice.fork("watch"), cuts: { rate: 0, mostMs: 0 }, nowMs, shard: "" });
    watch.deliver = (changes) => changes.forEach((change) => engine.feed({ kind: "fleet", change }));
    objects.join(watch);
    const fleet = new Fleet({ startMs, objects, git, random: dice.random });
    this.#fleets.push(fleet);
    return { fleet, objects };
  }

  /**
   * Applies a Notification, or a ClusterNotification if the namespace is "". `saved` is the spec that an earlier process stored
   * in its status.
   */
  notify({ namespace, name }: { namespace: string; name: string }, spec: object, saved?: object): void {
    const kind = namespace === "" ? "ClusterNotification" : "Notification";
    const identity = { name, ...(namespace !== "" && { namespace }) };
    const uid = `${namespace}/${name}`;
    const metadata = { ...identity, uid, generation: saved ? 2 : 1, creationTimestamp: "2026-01-01T00:00:00Z" };
    const status = saved && { lastValid: { uid, generation: 1, spec: JSON.stringify(saved) } };
    this.engine.feed({ kind: "notification", change: { kind: "put", object: { apiVersion, kind, metadata, spec, status } } });
  }

  /** Runs `act` this long after the start. */
  at(afterMs: number, act: () => void): void {
    this.clock.wakeAt(startMs + afterMs, act);
  }

  /** Advances the time until this long after the start, and stops the process. */
  async run(afterMs: number): Promise<void> {
    const { clock } = this;
    while (clock.now() < startMs + afterMs) {
      const nextMs = Math.min(clock.nextMs(), ...this.#fleets.map((it) => it.nextMs), startMs + afterMs);
      const isDue = clock.nextMs() <= nextMs;
      if (!isDue) clock.moveTo(nextMs);
      for (const fleet of this.#fleets) fleet.advance(Math.max(nextMs, clock.now()));
      if (clock.moveTo(nextMs) || this.#turns.length > 0) await this.#settle();
    }
    this.engine.stop();
  }

  /** All work uses promises, and `nextTick` fires after the last of them. */
  async #settle(): Promise<void> {
    do {
      for (const turn of this.#turns.splice(0)) turn();
      await new Promise<void>((resolve) => process.nextTick(resolve));
    } while (this.#turns.length > 0);
  }

  #note(owner: string, place: string, request: unknown): void {
    this.#requests.push({ owner, place, text: `at ${this.clock.now() - startMs} ms: ${JSON.stringify(request)}` });
  }

  #show(owner: string, place: string, value: unknown): void {
    this.#shown.set(`${owner} ${place}`, { owner, place, text: JSON.stringify(value) });
  }

  #actor({ secret, receive }: SharedSetting): Actor {
    const slots = new SlotMemories();
    const histories = this.#historyStore();
    return new Actor({
      clock: this.clock,
      store: this.#deliveryStore(),
      host: this.repository.reader(this.git),
      io: (send) => ({
        host: this.repository.writer,
        http: (request) => {
          const { seen, answer } = receive(request, send);
          this.#note(send.message.gitRepo.namespace, `webhook ${send.stream}`, seen);
          return answer;
        },
        readSecret: async (reference) => secret(reference, send),
        withSlot: (slot, work) => slots.withSlot(slot, work),
        histories,
      }),
      slots,
      instance: { name: "", cluster: "shared", shard: "" },
      note: (effect) => this.#take(effect),
      signal: new AbortController().signal,
    });
  }

  /** A ClusterNotification counts the streams of all namespaces, so only its conditions are the platform's own. */
  #take(effect: CoreEffect): void {
    if (effect.kind === "note" && effect.note.kind === "defect") this.#note(platformNamespace, "defect", effect.note.reason);
    if (effect.kind !== "report") return;
    const { notification, problems, isRejected, lastValid, failing } = effect.report;
    const { kind, namespace, name } = notification;
    this.#show(namespace || platformNamespace, `Ready of ${kind} ${name}`, { problems, isRefused: isRejected, lastValid });
    this.#show(namespace || platformNamespace, `Delivering of ${kind} ${name}`, failing);
  }

  #deliveryStore(): DeliveryStore {
    const put = async ({ namespace, name }: { namespace: string; name: string }, spec: unknown) => {
      this.#show(namespace, `Delivery ${name}`, spec);
      return { kind: "saved" } as const;
    };
    return { load: async () => [], loadOthers: async () => [], save: (it) => put(it, it.spec), remove: (it) => put(it, null) };
  }

  #historyStore(): HistoryStore {
    return {
      update: async (place, change) => {
        const key = `${place.namespace}/${toHistoryName(place)}`;
        const kept = change(this.#histories.get(key) ?? null);
        if (kept === null) return;
        this.#histories.set(key, kept);
        this.#show(place.namespace, `RolloutHistory ${key}`, kept);
      },
    };
  }
}
