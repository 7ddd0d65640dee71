import { MemoryDeliveryStore } from "../../../src/commands/replay/memory-delivery-store.ts";
import { newCoreState } from "../../../src/core/state/core-state.ts";
import { allowAnyRepository } from "../../../src/core/notification/resolving/repository-policy.ts";
import type { NotificationReport, NotificationWarning } from "../../../src/core/state/core-effect.ts";
import type { DeliveryNote } from "../../../src/core/delivery/stream/effect.ts";
import { projectObject } from "../../../src/core/fleet/project.ts";
import { Actor } from "../../../src/engine/actor.ts";
import { Engine } from "../../../src/engine/engine.ts";
import { createNoteHandler } from "../../../src/engine/notes.ts";
import { SlotMemories } from "../../../src/engine/slot-memories.ts";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { createHttpClient } from "../../../src/http/client.ts";
import { createLog } from "../../../src/telemetry/log.ts";
import { createMetrics } from "../../../src/telemetry/metrics.ts";
import { hostThrough } from "../github/host-of.ts";

const startMs = 1_000_000;
const nowhere = async () => ({ kind: "noRepository", reason: "" }) as const;
const unexpected = async () => {
  throw new Error("a webhook does not use this");
};
/** The GitRepo's Job failed, which is reported after some seconds. */
const failedGitRepo = {
  kind: "GitRepo",
  metadata: { uid: "g", namespace: "fleet-default", name: "shop", generation: 1 },
  spec: { repo: "https://git.example.com/acme/shop", branch: "main" },
  status: {
    commit: "c".repeat(40),
    observedGeneration: 1,
    gitJobStatus: "Failed",
    conditions: [{ type: "Stalled", status: "True", message: "bad" }],
  },
};

type MessageNote = Extract<DeliveryNote, { readonly message: unknown }>;

/** The engine with the real HTTP client and a virtual clock. It reports one failed rollout to one Notification's webhooks. */
export class DeliveryUnderTest {
  readonly clock = new VirtualClock(startMs);
  /** A request times out only when the test moves this clock. */
  readonly timeoutClock = new VirtualClock(0);
  /** The outcome of each attempt, in order. */
  readonly notes: { readonly kind: MessageNote["kind"]; readonly destination: string; readonly reason: string }[] = [];
  readonly reports: NotificationReport[] = [];
  readonly warnings: NotificationWarning[] = [];
  readonly store = new MemoryDeliveryStore();
  readonly log: string[] = [];
  readonly #http = createHttpClient({ clock: this.timeoutClock, egress: { strict: false, allow: ["127.0.0.1"] } });
  readonly #abort = new AbortController();
  readonly #metrics = createMetrics();
  #engine: Engine | null = null;

  /** `webhooks`: by the destination's name. */
  async start(webhooks: Readonly<Record<string, object>>, order: "latest" | "every" = "latest"): Promise<void> {
    const log = createLog({ level: "debug", destination: { write: (line) => this.log.push(line) } });
    const metrics = await this.#metrics;
    const tell = createNoteHandler({
      log,
      metrics,
      now: () => this.clock.now(),
      report: (report) => this.reports.push(report),
      warn: (warning) => this.warnings.push(warning),
    });
    const slots = new SlotMemories();
    const actor = new Actor({
      clock: this.clock,
      store: this.store,
      host: { relation: nowhere, branchHead: nowhere, pullRequests: nowhere, pullRequest: nowhere },
      io: () => ({
        host: hostThrough(unexpected),
        readSecret: unexpected,
        http: (request, signal) => this.#http.request(request, signal),
        withSlot: (slot, work) => slots.withSlot(slot, work),
      }),
      slots,
      instance: { name: "", cluster: "c", shard: "" },
      note: (effect) => {
        tell(effect);
        if (effect.kind === "note") this.#take(effect.note);
      },
      signal: this.#abort.signal,
    });
    const engine = new Engine({
      state: newCoreState({ shard: "", repositoryPolicy: allowAnyRepository }),
      clock: this.clock,
      actor,
    });
    this.#engine = engine;
    const destinations = Object.entries(webhooks).map(([name, webhook]) => ({ name, order, webhook }));
    const metadata = { name: "d", namespace: "fleet-default", uid: "n" };
    const object = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec: { destinations } };
    engine.feed({ kind: "loaded", documents: [] });
    engine.feed({ kind: "notification", change: { kind: "put", object } });
    const record = projectObject(failedGitRepo);
    if (record !== null) engine.feed({ kind: "fleet", change: { kind: "put", record } });
    engine.feed({ kind: "synced" });
    await engine.idle();
  }

  /** Advances the virtual clock from timer to timer until `holds`, for at most `withinMs`. */
  async until(holds: () => boolean, withinMs: number): Promise<void> {
    const endMs = this.clock.now() + withinMs;
    while (!holds() && this.clock.nextMs() <= endMs) {
      this.clock.moveTo(this.clock.nextMs());
      await this.#engine?.idle();
    }
  }

  /** `{ retried: 1, delivered: 1 }`: signalman_messages_total of webhooks, by outcome. */
  async outcomes(): Promise<Readonly<Record<string, number>>> {
    const { body } = await (await this.#metrics).scrape();
    const lines = body.matchAll(
      /^signalman_messages_total\{destination="webhook",event="GitRepoFailed",outcome="(\w+)"\} ([1-9]\d*)$/gm,
    );
    return Object.fromEntries([...lines].map(([, outcome = "", count]) => [outcome, Number(count)]));
  }

  async stop(): Promise<void> {
    this.#engine?.stop();
    this.#abort.abort();
    await this.#http.close();
  }

  #take(note: DeliveryNote): void {
    if (!("message" in note)) return;
    this.notes.push({ kind: note.kind, destination: note.rule.destination, reason: "reason" in note ? note.reason : "" });
  }
}
