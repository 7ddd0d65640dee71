import { MemoryDeliveryStore } from "../commands/replay/memory-delivery-store.ts";
import { describe, expect, test, vi } from "vitest";
import { createSampleMessage } from "../core/message/sample-message.ts";
import type { NotificationReport } from "../core/state/core-effect.ts";
import { newCoreState } from "../core/state/core-state.ts";
import { allowAnyRepository } from "../core/notification/resolving/repository-policy.ts";
import { getNextStepMs } from "../core/step.ts";
import { projectObject } from "../core/fleet/project.ts";
import type { DeliveryDocument } from "../core/delivery/stream/delivery-document.ts";
import type { DestinationIo } from "../destinations/destination.ts";
import { sampleRule } from "../../test/support/samples/rollout.ts";
import { Actor, type ActorPorts } from "./actor.ts";
import { Engine } from "./engine.ts";
import type { SaveResult } from "../ports/ports.ts";
import { SlotMemories } from "./slot-memories.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { hostThrough } from "../../test/modules/github/host-of.ts";

const unexpected = async () => {
  throw new Error("not expected in this test");
};

function ports(fields: Partial<ActorPorts> = {}): ActorPorts {
  const slots = new SlotMemories();
  const io: Omit<DestinationIo, "getRows" | "now"> = {
    host: hostThrough(unexpected),
    http: async () => ({ status: 204, headers: {}, body: "" }),
    readSecret: unexpected,
    withSlot: (slot, work) => slots.withSlot(slot, work),
  };
  return {
    clock: new VirtualClock(1_000_000),
    store: new MemoryDeliveryStore(),
    host: {
      relation: async () => ({ kind: "noRepository", reason: "" }),
      branchHead: async () => ({ kind: "noRepository", reason: "" }),
      pullRequests: async () => ({ kind: "noRepository", reason: "" }),
      pullRequest: async () => ({ kind: "noRepository", reason: "" }),
    },
    io: () => io,
    slots,
    instance: { name: "", cluster: "c", shard: "" },
    note: () => {},
    signal: new AbortController().signal,
    ...fields,
  };
}

const state = () => newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
const send = { stream: "s", rule: sampleRule("webhook"), message: createSampleMessage("GitRepoReady"), verify: false };
const document: DeliveryDocument = {
  namespace: "fleet-default",
  name: "d-1",
  spec: {
    notification: { kind: "Notification", namespace: "fleet-default", name: "d" },
    destination: "status",
    shard: "",
    part: 1,
    pending: 0,
    failing: 0,
    abandoned: 0,
    streamCount: 0,
    lastSentTime: "",
    lastError: "",
    streams: [],
  },
};

describe("Actor: every effect returns exactly one input, whatever happens", () => {
  test("a send returns its outcome", async () => {
    const answer = await new Actor(ports()).perform({ kind: "send", send }, state());
    expect(answer).toEqual({ kind: "sent", stream: "s", outcome: { kind: "delivered" } });
  });

  test("a destination that throws gives an unknown outcome", async () => {
    const io = { ...ports().io(send), withSlot: unexpected, http: unexpected };
    const broken = { ...send, rule: { ...sampleRule("webhook"), config: null as never } };
    const answer = await new Actor(ports({ io: () => io })).perform({ kind: "send", send: broken }, state());
    expect(answer).toMatchObject({ kind: "sent", outcome: { kind: "unknown" } });
  });

  test.each<[SaveResult, string]>([
    [{ kind: "saved" }, "saved"],
    [{ kind: "conflict", stored: null }, "saveConflicted"],
    [{ kind: "failed", reason: "down" }, "saveFailed"],
  ])("a save that is %j", async (answer, kind) => {
    const store = { ...ports().store, save: async () => answer };
    expect(await new Actor(ports({ store })).perform({ kind: "save", document }, state())).toMatchObject({ kind, name: "d-1" });
  });

  test("a store that throws gives saveFailed", async () => {
    const store = { ...ports().store, save: unexpected };
    expect(await new Actor(ports({ store })).perform({ kind: "save", document }, state())).toMatchObject({ kind: "saveFailed" });
  });

  test("a repository host that throws gives unavailable", async () => {
    const host = { ...ports().host, relation: unexpected };
    const inquiry = {
      kind: "relation",
      repository: { host: "github.com", owner: "a", name: "b" },
      base: "x",
      head: "y",
    } as const;
    const answer = await new Actor(ports({ host })).perform({ kind: "ask", inquiry }, state());
    expect(answer).toMatchObject({ kind: "answered", answer: { kind: "unavailable" } });
  });
});

const notification = {
  apiVersion: "signalman.dev/v1alpha1",
  kind: "Notification",
  metadata: { name: "d", namespace: "fleet-default", uid: "n" },
  spec: { destinations: [{ name: "hook", webhook: { url: "https://hooks.example.com/x" } }] },
};
const refusedGitRepo = {
  kind: "GitRepo",
  metadata: { uid: "g", namespace: "fleet-default", name: "shop", generation: 1 },
  spec: { repo: "https://github.com/acme/shop", branch: "main" },
  status: {
    commit: "c".repeat(40),
    observedGeneration: 1,
    gitJobStatus: "Failed",
    conditions: [{ type: "Stalled", status: "True", message: "bad" }],
  },
};

describe("Engine", () => {
  /** Starts an engine with a GitRepo whose Job failed. The receiver responds with `status` once `answering` resolves. */
  async function failing({
    status = 204,
    answering = Promise.resolve(),
    destinations = notification.spec.destinations,
    saved = (): SaveResult => ({ kind: "saved" }),
  } = {}) {
    const clock = new VirtualClock(1_000_000);
    const requests: string[] = [];
    const saves: DeliveryDocument["spec"][] = [];
    const reports: NotificationReport[] = [];
    const plain = ports();
    const save = async ({ spec }: DeliveryDocument): Promise<SaveResult> => (saves.push(spec), saved());
    const store = Object.assign(new MemoryDeliveryStore(), { save });
    const io = () => ({
      ...plain.io(send),
      http: async ({ url }: { url: string }) => {
        requests.push(url);
        await answering;
        return { status, headers: {}, body: "" };
      },
    });
    const note: ActorPorts["note"] = (effect) => effect.kind === "report" && reports.push(effect.report);
    const engine = new Engine({ state: state(), clock, actor: new Actor(ports({ clock, store, io, note })) });
    engine.feed({ kind: "loaded", documents: [] });
    engine.feed({ kind: "notification", change: { kind: "put", object: { ...notification, spec: { destinations } } } });
    const record = projectObject(refusedGitRepo);
    if (record !== null) engine.feed({ kind: "fleet", change: { kind: "put", record } });
    engine.feed({ kind: "synced" });
    await engine.idle();
    return { engine, clock, requests, saves, reports };
  }

  test("the full loop: a failed Job becomes a request, stored before it is sent", async () => {
    const { engine, clock, requests, saves } = await failing();
    expect(requests).toEqual([]);
    clock.moveTo(1_010_000);
    await engine.idle();
    expect(requests).toEqual(["https://hooks.example.com/x"]);
    expect(saves).not.toEqual([]);
    engine.stop();
  });

  test("after stop nothing is done any more", async () => {
    const { engine, clock, requests } = await failing();
    engine.stop();
    engine.drain();
    clock.moveTo(1_010_000);
    await engine.idle();
    expect(requests).toEqual([]);
  });

  test("draining stores the decisions and sends nothing new", async () => {
    const { engine, clock, requests, saves } = await failing();
    const next = projectObject({ ...refusedGitRepo, status: { ...refusedGitRepo.status, commit: "d".repeat(40) } });
    if (next !== null) engine.feed({ kind: "fleet", change: { kind: "put", record: next } });
    await engine.idle();
    const before = saves.length;
    engine.drain();
    clock.moveTo(1_010_000);
    await engine.idle();
    expect(requests).toEqual([]);
    expect(saves.length).toBeGreaterThan(before);
    engine.stop();
  });

  test("a withdrawn message no longer counts as failing in the metric, the Delivery or the Notification", async () => {
    const { engine, clock, saves, reports } = await failing({
      status: 404,
      // The first destination's Delivery holds the rollout's memory, so it is written at each step of the rollout.
      destinations: ["first", "second"].map((name) => ({ name, webhook: { url: `https://${name}.example.com/x` } })),
    });
    const stored = () => saves.findLast((it) => it.destination === "second");
    const counts = () => [engine.countStreams(), stored(), reports.at(-1)?.streams].map((it) => [it?.pending, it?.failing]);
    for (let ms = 1_010_000; ms < 1_060_000; ms += 1_000) {
      clock.moveTo(ms);
      await engine.idle();
    }
    expect(counts()).toEqual([
      [2, 2],
      [1, 1],
      [2, 2],
    ]);
    // No destination subscribes to the start of the next commit's rollout.
    const status = { ...refusedGitRepo.status, commit: "d".repeat(40), gitJobStatus: "Current", conditions: [] };
    const next = projectObject({ ...refusedGitRepo, status });
    if (next !== null) engine.feed({ kind: "fleet", change: { kind: "put", record: next } });
    for (let ms = 1_060_000; ms < 1_090_000; ms += 1_000) {
      clock.moveTo(ms);
      await engine.idle();
    }
    expect(counts()).toEqual([
      [0, 0],
      [0, 0],
      [0, 0],
    ]);
    engine.stop();
  });

  test("draining finishes the requests in flight, and stores their outcomes", async () => {
    const { promise: answering, resolve: answer } = Promise.withResolvers<void>();
    const { engine, clock, requests, saves } = await failing({ answering });
    clock.moveTo(1_010_000);
    await expect.poll(() => requests).toHaveLength(1);
    engine.drain();
    const before = saves.length;
    answer();
    await engine.idle();
    expect(saves).toHaveLength(before + 1);
    engine.stop();
  });

  test("draining waits for a write that has to be retried", async () => {
    let isDown = false;
    const saved = (): SaveResult => (isDown ? { kind: "failed", reason: "down" } : { kind: "saved" });
    const { engine, clock, requests, saves } = await failing({ saved });
    isDown = true;
    clock.moveTo(1_010_000);
    engine.drain();
    const idle = vi.fn();
    void engine.idle().then(idle);
    const turns = async (count: number) => {
      for (let turn = 0; turn < count; turn += 1) await new Promise((resolve) => setImmediate(resolve));
    };
    await turns(10);
    expect(saves).toHaveLength(2);
    expect(idle).not.toHaveBeenCalled();
    isDown = false;
    clock.moveTo(1_011_000);
    await turns(10);
    expect(saves).toHaveLength(3);
    expect(idle).toHaveBeenCalled();
    expect(requests).toEqual([]);
    engine.stop();
  });

  test("nothing is decided before everything was read once", async () => {
    const clock = new VirtualClock(1_000_000);
    const core = state();
    const engine = new Engine({ state: core, clock, actor: new Actor(ports({ clock })) });
    engine.feed({ kind: "notification", change: { kind: "put", object: notification } });
    await engine.idle();
    expect(getNextStepMs(core)).toBe(Infinity);
    engine.stop();
  });
});
