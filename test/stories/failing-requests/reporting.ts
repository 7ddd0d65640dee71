import { setImmediate as turn } from "node:timers/promises";
import { pino } from "pino";
import { type MockInstance, vi } from "vitest";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { MemoryDeliveryStore } from "../../../src/commands/replay/memory-delivery-store.ts";
import { allowAnyRepository } from "../../../src/core/notification/resolving/repository-policy.ts";
import type { NotificationReport } from "../../../src/core/state/core-effect.ts";
import { newCoreState } from "../../../src/core/state/core-state.ts";
import type { CoreInput } from "../../../src/core/step.ts";
import type { DestinationIo } from "../../../src/destinations/destination.ts";
import { Actor } from "../../../src/engine/actor.ts";
import { Engine } from "../../../src/engine/engine.ts";
import { SlotMemories } from "../../../src/engine/slot-memories.ts";
import { connectHosts } from "../../../src/hosts/connect-hosts.ts";
import { AccountClients } from "../../../src/hosts/github/account-clients.ts";
import { startGitHub } from "../../../src/hosts/github/start-github.ts";
import { GitReader } from "../../../src/hosts/git-reader.ts";
import type { Settings } from "../../../src/settings/settings.ts";
import type { Metrics } from "../../../src/telemetry/metrics.ts";
import { sampleSettings } from "../../support/samples/settings.ts";
import type { FaultyNetwork } from "./faulty-network.ts";

// The product loads these on their first use, and the clock would not wait for that.
await Promise.all([import("probot"), import("@octokit/rest")]);

const nothing = () => {};

type Surroundings = Pick<DestinationIo, "http" | "readSecret">;

/** A Secret's value is its key. */
const withoutWebhooks: Surroundings = {
  http: () => Promise.reject(new Error("there is no webhook")),
  readSecret: async ({ key }) => key,
};

/** The engine with the real destinations and hosts, under a virtual clock. */
export class Reporting {
  readonly clock: VirtualClock;
  /** The cause in the Notification's condition `Delivering`; null while that is True. */
  failing: NotificationReport["failing"] = null;
  /** The same for each of several Notifications. */
  readonly failingByName = new Map<string, NotificationReport["failing"]>();
  /** Every failed attempt, for the message of a failed test. */
  readonly tries: string[] = [];
  readonly #network: FaultyNetwork;
  readonly #abort = new AbortController();
  /** An App's requests are signed in another thread. */
  readonly #sign: MockInstance = vi.spyOn(crypto.subtle, "sign");
  #engine!: Engine;

  constructor(network: FaultyNetwork, startMs = Date.now()) {
    this.clock = new VirtualClock(startMs);
    this.#network = network;
  }

  async start(settings: Partial<Settings>, { http, readSecret } = withoutWebhooks): Promise<void> {
    const { clock } = this;
    const { fetch } = this.#network;
    const now = () => clock.now();
    const { clients, connect, isOwnHost } = await startGitHub({
      settings: sampleSettings({ app: false, ...settings }),
      clock,
      log: pino({ enabled: false }),
      metrics: { count: nothing, set: nothing } as unknown as Metrics,
      fetch,
      guardedFetch: () => fetch,
      onPushed: nothing,
      onInstalled: () => this.feed({ kind: "installed" }),
    });
    const accounts = new AccountClients({ own: clients, connect, readSecret });
    const getHost = connectHosts({
      gitHubClients: (...it) => accounts.getClients(...it),
      fetchTrusting: () => fetch,
      readSecret,
      now,
      clock,
    });
    const slots = new SlotMemories();
    const actor = new Actor({
      clock,
      store: new MemoryDeliveryStore(),
      host: new GitReader({ getHost, clock }),
      io: ({ rule }) => ({ host: getHost(rule.account), http, readSecret, withSlot: (slot, work) => slots.withSlot(slot, work) }),
      slots,
      instance: { name: "", cluster: "c", shard: "" },
      note: (effect) => {
        if (effect.kind === "report") this.failing = effect.report.failing;
        if (effect.kind === "report") this.failingByName.set(effect.report.notification.name, this.failing);
        if (effect.kind === "note" && "reason" in effect.note) this.tries.push(`${effect.note.kind}: ${effect.note.reason}`);
      },
      signal: this.#abort.signal,
    });
    const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository, isOwnHost, canQueryGitHost: isOwnHost });
    this.#engine = new Engine({ state, clock, actor, schedule: queueMicrotask });
    this.feed({ kind: "loaded", documents: [] });
  }

  feed(...inputs: readonly CoreInput[]): void {
    for (const input of inputs) this.#engine.feed(input);
  }

  /** Moves the clock from timer to timer. The clock is paused during real work, so a slow machine causes no timeout. */
  async pass(ms: number): Promise<void> {
    const { clock } = this;
    const endMs = clock.now() + ms;
    await this.#rest();
    while (clock.now() < endMs) {
      clock.moveTo(Math.min(clock.nextMs(), endMs));
      await this.#rest();
    }
  }

  stop(): void {
    this.#engine.stop();
    this.#abort.abort();
    this.#sign.mockRestore();
  }

  /** Resolves when all remaining work waits for the clock, or waits forever. */
  async #rest(): Promise<void> {
    for (;;) {
      await turn();
      const isIdle = await Promise.race([this.#engine.idle().then(() => true), turn(false)]);
      if (isIdle) return;
      const work = [...this.#network.underWay, ...this.#sign.mock.results.map((it) => it.value as unknown)];
      if (work.length === 0) return;
      this.#sign.mockClear();
      await Promise.allSettled(work);
    }
  }
}
