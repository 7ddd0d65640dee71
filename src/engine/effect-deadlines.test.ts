import { setImmediate as turn } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { sampleRule } from "../../test/support/samples/rollout.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import type { DeliveryDocument } from "../core/delivery/stream/delivery-document.ts";
import { createSampleMessage } from "../core/message/sample-message.ts";
import { allowAnyRepository } from "../core/notification/resolving/repository-policy.ts";
import type { CoreEffect } from "../core/state/core-effect.ts";
import { newCoreState } from "../core/state/core-state.ts";
import type { GitHost, HostedRepository, HostStatus } from "../ports/git-host.ts";
import { Actor } from "./actor.ts";
import { SlotMemories } from "./slot-memories.ts";

const minuteMs = 60_000;

/** An actor whose ports ignore their signals. They never respond, except for status writes, which each test completes itself. */
function deafActor() {
  const clock = new VirtualClock(0);
  const signals: AbortSignal[] = [];
  const never = (...given: readonly unknown[]) => {
    signals.push(given.at(-1) as AbortSignal);
    return new Promise<never>(() => {});
  };
  const writes: { readonly status: HostStatus; readonly end: () => void }[] = [];
  const statuses = {
    find: async () => writes.at(-1)?.status ?? null,
    async *history() {
      yield* writes.map(({ status }, index) => ({ id: index + 1, status })).toReversed();
    },
    write: (_: string, status: HostStatus) => new Promise<void>((end) => writes.push({ status, end })),
  };
  const host: GitHost = {
    title: "GitHub",
    expectsAccess: true,
    classifyError: (error, now) => ({ kind: "lost", mayHaveArrived: false, settledMs: now, reason: String(error) }),
    open: async () => ({ statuses }) as unknown as HostedRepository,
  };
  const slots = new SlotMemories();
  const actor = new Actor({
    clock,
    store: { load: never, loadOthers: never, save: never, remove: never },
    host: { relation: never, branchHead: never, pullRequests: never, pullRequest: never },
    io: () => ({ host, http: never, readSecret: never, withSlot: (slot, work) => slots.withSlot(slot, work) }),
    slots,
    instance: { name: "", cluster: "c", shard: "" },
    note: () => {},
    signal: new AbortController().signal,
  });
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const passTo = async (ms: number) => {
    await turn();
    clock.moveTo(ms);
    await turn();
  };
  return { perform: (effect: CoreEffect) => actor.perform(effect, state), passTo, signals, writes };
}

function send(type: "webhook" | "commitStatus", event: "GitRepoReady" | "GitRepoFailed" = "GitRepoReady"): CoreEffect {
  const message = { ...createSampleMessage(event), pullRequests: [], commitResults: [] };
  return { kind: "send", send: { stream: "s", rule: sampleRule(type), message, verify: true } };
}

const delivery = { namespace: "fleet-default", name: "d-1" };
const repository = { host: "github.com", owner: "acme", name: "shop" };

test.each<[CoreEffect, number, object]>([
  [{ kind: "save", document: delivery as DeliveryDocument }, 5, { kind: "saveFailed" }],
  [{ kind: "remove", ...delivery }, 5, { kind: "saveFailed" }],
  [{ kind: "takeOver", gitRepoUids: [] }, 5, { others: { kind: "unread" } }],
  [{ kind: "ask", inquiry: { kind: "relation", repository, base: "x", head: "y" } }, 15, { answer: { kind: "unavailable" } }],
  [send("webhook"), 5, { outcome: { kind: "unknown", settledMs: 6 * minuteMs } }],
])("$0.kind ends after $1 minutes, though its port ignores the signal", async (effect, minutes, expected) => {
  const { perform, passTo, signals } = deafActor();
  const performed = perform(effect);
  await passTo(minutes * minuteMs - 1);
  expect(signals.map((it) => it.aborted)).toEqual([false]);
  await passTo(minutes * minuteMs);
  expect(signals.map((it) => it.aborted)).toEqual([true]);
  expect(await performed).toMatchObject(expected);
  expect(JSON.stringify(await performed)).toContain(`aborted after ${minutes} minutes`);
});

describe("the slot of an abandoned write", () => {
  test("goes to the next message, once that write has had time to settle", async () => {
    const { perform, passTo, writes } = deafActor();
    void perform(send("commitStatus", "GitRepoFailed"));
    await passTo(minuteMs);
    const waiting = perform(send("commitStatus"));
    await passTo(5 * minuteMs);
    expect(await waiting).toMatchObject({ outcome: { kind: "retry", notBeforeMs: 6 * minuteMs } });
    await passTo(6 * minuteMs);
    void perform(send("commitStatus"));
    await turn();
    expect(writes.map((it) => it.status.state)).toEqual(["failure", "success"]);
  });

  test("does not cache that write if it ends after a newer one", async () => {
    const { perform, passTo, writes } = deafActor();
    void perform(send("commitStatus", "GitRepoFailed"));
    await passTo(5 * minuteMs);
    await passTo(6 * minuteMs);
    void perform(send("commitStatus"));
    for (const index of [1, 0]) {
      await turn();
      writes[index]?.end();
    }
    await turn();
    void perform(send("commitStatus"));
    await turn();
    expect(writes.map((it) => it.status.state)).toEqual(["failure", "success"]);
  });

  test("is not written by a message that was abandoned while it waited", async () => {
    const { perform, passTo, writes } = deafActor();
    const both = [perform(send("commitStatus", "GitRepoFailed")), perform(send("commitStatus"))];
    await passTo(5 * minuteMs);
    expect(await Promise.all(both)).toMatchObject([{ outcome: { kind: "unknown" } }, { outcome: { kind: "unknown" } }]);
    await passTo(10 * minuteMs);
    writes[0]?.end();
    await turn();
    expect(writes).toHaveLength(1);
  });
});
