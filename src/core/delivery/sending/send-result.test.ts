import { withoutLandings } from "../../../../test/support/samples/landings.ts";
import { describe, expect, test } from "vitest";
import { sampleCommitStatus } from "../../../../test/support/samples/commit-status.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import { sampleGitRepo, sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { limits } from "../../limits.ts";
import { acknowledgementFlushMs } from "../stream/delivery.ts";
import type { Rule } from "../../notification/rule.ts";
import type { RolloutPhase } from "../../verdict/rollout.ts";
import { reconcileStream } from "../../reports/commits/reconcile-stream.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import type { DeliveryEffect, Send } from "../stream/effect.ts";
import { getRuleAddress } from "../stream/endpoint.ts";
import { orphanStream } from "../../reports/commits/orphan.ts";
import type { SendOutcome } from "../stream/outcome.ts";
import { type DeliveryState, newDeliveryState } from "../stream/state.ts";
import type { DeliveryInput } from "../step.ts";

const rule = sampleRule("commitStatus");
const ahead = { relation: () => "ahead" as const, ...withoutLandings };
const startMs = 1_000_000;

/** Applies an input, and completes every save at once. */
function feed(state: DeliveryState, input: DeliveryInput | null, now: number): DeliveryEffect[] {
  const effects = step(state, input, now);
  const saves = effects.filter((it) => it.kind === "save");
  return [...effects, ...saves.flatMap(({ document }) => feed(state, { kind: "saved", ...document }, now))];
}

/** A state whose one stream has a message in flight since `startMs`. */
function sending(): { state: DeliveryState; stream: string } {
  const state = newDeliveryState("");
  const graph = { relation: () => "ahead" as const, ...withoutLandings };
  reconcileStream(state, { rule, rollout: sampleRollout("a", "deploying"), memory: "", graph }, startMs);
  const [send] = sendsOf(feed(state, null, startMs));
  return { state, stream: send?.stream ?? "" };
}

function sendsOf(effects: readonly DeliveryEffect[]): Send[] {
  return effects.flatMap((it) => (it.kind === "send" ? [it.send] : []));
}

/** The time when the message is sent again after this outcome, which came at `now`. */
function againMs(outcome: SendOutcome, now: number): number {
  const { state, stream } = sending();
  feed(state, { kind: "sent", stream, outcome }, now);
  for (let ms = now; ms < now + 60_000; ms += 250) if (sendsOf(feed(state, null, ms)).length > 0) return ms;
  return Infinity;
}

describe("after a send's outcome", () => {
  test("if it is unknown, GitHub is not queried before the lost request has settled", () => {
    const settledMs = startMs + 30_000;
    expect(againMs({ kind: "unknown", reason: "reset", settledMs }, startMs + 20_000)).toBeGreaterThanOrEqual(settledMs);
  });

  test("a wait is not a failure: the message is sent at the given time, and the backoff does not grow", () => {
    const { state, stream } = sending();
    let now = startMs;
    for (let waits = 0; waits < 10; waits += 1) {
      const wait = { kind: "retry", reason: "asked", notBeforeMs: now + 1_000, endpointUntilMs: 0, endpoint: "unasked" } as const;
      feed(state, { kind: "sent", stream, outcome: wait }, now);
      now += 1_000;
      expect(sendsOf(feed(state, null, now))).toHaveLength(1);
    }
    feed(state, { kind: "sent", stream, outcome: { kind: "retry", reason: "500", notBeforeMs: 0, endpointUntilMs: 0 } }, now);
    expect(sendsOf(feed(state, null, now + limits.retryMinMs))).toHaveLength(1);
  });

  test("the note of a partial delivery is recorded", () => {
    const { state, stream } = sending();
    const effects = feed(state, { kind: "sent", stream, outcome: { kind: "delivered", remark: "no comment on #2" } }, startMs);
    expect(effects).toContainEqual({
      kind: "note",
      note: expect.objectContaining({ kind: "delivered", remark: "no comment on #2" }) as object,
    });
  });
});

test.each([
  ["deploying", "GitRepoDeploying"],
  ["ready", "GitRepoReady"],
] as const)("a stream reports again if another stream's late closing overwrote its status (%s)", (phase, event) => {
  const state = newDeliveryState("");
  const graph = { relation: () => "ahead" as const, ...withoutLandings };
  const named = { ...rule, config: { ...sampleCommitStatus, context: "deploy" } };
  const look = (name: string, now: number, seen: RolloutPhase = "deploying") => {
    // One repository, written in two ways.
    const repo = `https://github.com/acme/shop${name === "pay" ? "" : ".git"}`;
    const rollout = sampleRollout("a", seen, { gitRepo: sampleGitRepo({ name, uid: name, commit: "a", repo }) });
    reconcileStream(state, { rule: named, rollout, memory: "", graph }, now);
    state.toEvaluate.delete(name);
    return sendsOf(feed(state, null, now));
  };
  const answer = (send: Send | undefined, now: number) =>
    feed(state, { kind: "sent", stream: send?.stream ?? "", outcome: { kind: "delivered" } }, now);
  answer(look("shop", startMs)[0], startMs);
  // shop loses the context to pay, whose status arrives first.
  const [loser] = [...state.streams.values()];
  if (loser === undefined) throw new Error("a stream was opened");
  orphanStream(state, { stream: loser, reason: "unreported" }, startMs + 1_000);
  const both = look("pay", startMs + 1_000);
  const [report, closing] = [
    both.find((it) => it.message.commitResults.length === 0),
    both.find((it) => it.message.commitResults.length > 0),
  ];
  answer(report, startMs + 2_000);
  if (phase === "ready") answer(look("pay", startMs + 3_000, phase)[0], startMs + 3_000);
  expect(look("pay", startMs + 60_000, phase)).toEqual([]);
  answer(closing, startMs + 61_000);
  expect([...state.toEvaluate]).toEqual(["pay"]);
  expect(look("pay", startMs + 62_000, phase).map((it) => it.message.event)).toEqual([event]);
});

test("an unknown outcome is still verified after the stream was closed and has resumed", () => {
  const { state, stream: key } = sending();
  feed(state, { kind: "sent", stream: key, outcome: { kind: "unknown", reason: "reset" } }, startMs);
  const stream = state.streams.get(key);
  if (stream === undefined) throw new Error("no stream");
  orphanStream(state, { stream, reason: "muted" }, startMs);
  const laterMs = startMs + limits.unknownOutcomeMs;
  expect(sendsOf(feed(state, null, laterMs)).map((it) => [it.message.event, it.verify])).toEqual([["GitRepoRemoved", true]]);
  const graph = { relation: () => "ahead" as const, ...withoutLandings };
  reconcileStream(state, { rule, rollout: sampleRollout("a", "ready"), memory: "", graph }, laterMs);
  const next = sendsOf(feed(state, { kind: "sent", stream: key, outcome: { kind: "delivered" } }, laterMs));
  expect(next.map((it) => [it.message.event, it.verify])).toEqual([["GitRepoReady", true]]);
});

test.each([
  { kind: "retry", reason: "502", notBeforeMs: 0, endpointUntilMs: 0, endpoint: "answered" },
  { kind: "unknown", reason: "reset" },
  { kind: "park", reason: "403", code: "Refused" },
] as const)(
  "a message in flight when the Notification was suspended is not retried after $kind; only the closing is sent",
  (outcome) => {
    const { state, stream: key } = sending();
    const stream = state.streams.get(key);
    if (stream === undefined) throw new Error("no stream");
    orphanStream(state, { stream, reason: "muted" }, startMs);
    feed(state, { kind: "sent", stream: key, outcome }, startMs);
    expect(sendsOf(feed(state, null, startMs + limits.parkedMs)).map((it) => it.message.event)).toEqual(["GitRepoRemoved"]);
  },
);

test("an intent covers no message once the save that removes it has started", () => {
  const { state, stream: key } = sending();
  feed(state, { kind: "sent", stream: key, outcome: { kind: "delivered" } }, startMs);
  const stream = state.streams.get(key);
  if (stream === undefined) throw new Error("no stream");
  // The mark of "a" is closed, and then "a" is reported again.
  orphanStream(state, { stream, reason: "muted" }, startMs);
  feed(state, null, startMs);
  feed(state, { kind: "sent", stream: key, outcome: { kind: "delivered" } }, startMs);
  const laterMs = startMs + acknowledgementFlushMs;
  const save = step(state, null, laterMs).find((it) => it.kind === "save");
  const graph = { relation: () => "same" as const, ...withoutLandings };
  reconcileStream(state, { rule, rollout: sampleRollout("a", "deploying"), memory: "", graph }, laterMs);
  expect(sendsOf(step(state, null, laterMs))).toEqual([]);
  const { namespace = "", name = "" } = save?.document ?? {};
  expect(sendsOf(feed(state, { kind: "saved", namespace, name }, laterMs))).toHaveLength(1);
});

test("a response counts for the endpoint that sent it, even if the stream's URL has changed", () => {
  const state = newDeliveryState("");
  const { config, ...former } = sampleRule("webhook");
  if (config.type !== "webhook") throw new Error("a webhook was asked for");
  const at = (url: string): Rule => ({ ...former, config: { ...config, url } });
  const look = (url: string) => {
    reconcileStream(state, { rule: at(url), rollout: sampleRollout("a", "failed"), memory: "", graph: ahead }, startMs);
    return sendsOf(feed(state, null, startMs));
  };
  const [send] = look("https://one.example.com");
  look("https://two.example.com");
  const restMs = startMs + 60_000;
  const outcome: SendOutcome = { kind: "retry", reason: "429", notBeforeMs: 0, endpointUntilMs: restMs };
  feed(state, { kind: "sent", stream: send?.stream ?? "", outcome }, startMs);
  const roomFromMs = (url: string) => state.endpoints.getAvailableMs(getRuleAddress(at(url), ""));
  expect(roomFromMs("https://one.example.com")).toBe(restMs);
  expect(roomFromMs("https://two.example.com")).toBe(0);
});

test.each([
  { kind: "park", code: "Refused", reason: "400" },
  { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 },
  { kind: "unknown", reason: "reset" },
] as const)("`every` gives a message up after 72 h, however it fails ($kind) and however many processes try it", (outcome) => {
  const every = sampleRule("webhook", { order: "every" });
  let state = newDeliveryState("");
  const stored = new Map<string, DeliveryDocument>();
  const reported = new Set<string>();
  const abandoned: string[] = [];
  /** Completes every effect. Only messages about "a" fail. */
  const play = (effects: readonly DeliveryEffect[], now: number): void => {
    for (const effect of effects) {
      if (effect.kind === "save") {
        stored.set(effect.document.name, effect.document);
        play(step(state, { kind: "saved", ...effect.document }, now), now);
      }
      if (effect.kind === "note" && effect.note.kind === "abandoned") abandoned.push(effect.note.message.commit);
      if (effect.kind !== "send") continue;
      const { stream, message } = effect.send;
      reported.add(message.commit);
      play(step(state, { kind: "sent", stream, outcome: message.commit === "a" ? outcome : { kind: "delivered" } }, now), now);
    }
  };
  const look = (commit: string, now: number) => {
    reconcileStream(state, { rule: every, rollout: sampleRollout(commit, "failed"), memory: "", graph: ahead }, now);
    play(step(state, null, now), now);
  };
  look("a", startMs);
  look("b", startMs);
  for (let now = startMs; now < startMs + limits.giveUpMs; now += limits.parkedMs) {
    expect([...reported]).toEqual(["a"]);
    state = newDeliveryState("");
    step(state, { kind: "loaded", documents: [...stored.values()] }, now);
    look("b", now);
    play(step(state, null, now + limits.unknownOutcomeMs), now + limits.unknownOutcomeMs);
  }
  for (let hour = 0; hour < 2; hour += 1)
    play(
      step(state, null, startMs + limits.giveUpMs + hour * limits.parkedMs),
      startMs + limits.giveUpMs + hour * limits.parkedMs,
    );
  expect(abandoned).toEqual(["a"]);
  expect([...reported]).toEqual(["a", "b"]);
});

test("an acknowledgement during shutdown is saved at once", () => {
  const { state, stream } = sending();
  feed(state, { kind: "flush" }, startMs);
  const effects = feed(state, { kind: "sent", stream, outcome: { kind: "delivered" } }, startMs);
  expect(effects.filter((it) => it.kind === "save")).toHaveLength(1);
});

test("a webhook that continued without the git history is retried as soon as any other", () => {
  const state = newDeliveryState("");
  const webhook = sampleRule("webhook");
  const look = (commit: string, now: number) => {
    const graph = { relation: () => "unknownYet" as const, ...withoutLandings };
    reconcileStream(state, { rule: webhook, rollout: sampleRollout(commit, "failed"), memory: "", graph }, now);
    return sendsOf(feed(state, null, now));
  };
  const [first] = look("a", startMs);
  const stream = first?.stream ?? "";
  feed(state, { kind: "sent", stream, outcome: { kind: "delivered" } }, startMs);
  expect(look("b", startMs)).toEqual([]);
  const overMs = startMs + webhook.timing.maxHoldMs;
  expect(look("b", overMs).map((it) => it.message.relation)).toEqual(["unknownEver"]);
  feed(state, { kind: "sent", stream, outcome: { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 } }, overMs);
  // After a failure the rollout is reevaluated before the retry.
  expect(look("b", overMs + 1).length + look("b", overMs + 2 * limits.retryMinMs).length).toBe(1);
});

test("a Delivery counts a stream as failing from its first failure", () => {
  const { state, stream } = sending();
  const failing = (outcome: SendOutcome, now: number) => {
    feed(state, { kind: "sent", stream, outcome }, now);
    const effects = feed(state, null, now + acknowledgementFlushMs);
    return effects.flatMap((it) => (it.kind === "save" ? [it.document.spec.failing] : []));
  };
  expect(failing({ kind: "retry", reason: "503", notBeforeMs: startMs + 60_000, endpointUntilMs: 0 }, startMs)).toEqual([1]);
});

test("a message that may have arrived is repeated unchanged, even if another was queued in between", () => {
  const state = newDeliveryState("");
  const look = (phase: RolloutPhase, now: number) => {
    reconcileStream(state, { rule: sampleRule("webhook"), rollout: sampleRollout("a", phase), memory: "", graph: ahead }, now);
    return sendsOf(feed(state, null, now));
  };
  look("deploying", startMs);
  const [first] = look("ready", startMs);
  feed(state, { kind: "sent", stream: first?.stream ?? "", outcome: { kind: "unknown", reason: "time-out" } }, startMs);
  expect(look("failed", startMs + 1_000)).toEqual([]);
  const [again] = [look("ready", startMs + 2_000), look("ready", startMs + 60_000)].flat();
  expect(again?.message).toEqual(first?.message);
});

test("under `every`, days without a running process do not make the first failure final", () => {
  const every = sampleRule("webhook", { order: "every" });
  const [first, second] = [newDeliveryState(""), newDeliveryState("")];
  reconcileStream(first, { rule: every, rollout: sampleRollout("a", "failed"), memory: "", graph: ahead }, startMs);
  const documents = feed(first, null, startMs).flatMap((it) => (it.kind === "save" ? [it.document] : []));
  const laterMs = startMs + 2 * limits.giveUpMs;
  step(second, { kind: "loaded", documents }, laterMs);
  reconcileStream(second, { rule: every, rollout: sampleRollout("a", "failed"), memory: "", graph: ahead }, laterMs);
  const [send] = sendsOf(feed(second, null, laterMs + limits.unknownOutcomeMs));
  const outcome: SendOutcome = { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 };
  const effects = feed(second, { kind: "sent", stream: send?.stream ?? "", outcome }, laterMs + limits.unknownOutcomeMs);
  expect(effects).toContainEqual({ kind: "note", note: expect.objectContaining({ kind: "retried" }) as object });
});

test("unlike a webhook, a git host that has rejected a message gets it again only after an hour", () => {
  const { state, stream } = sending();
  const outcome: SendOutcome = { kind: "park", code: "Gone", reason: "410" };
  feed(state, { kind: "sent", stream, outcome }, startMs);
  expect(sendsOf(feed(state, null, startMs + limits.parkedMs - 1))).toEqual([]);
  expect(sendsOf(feed(state, null, startMs + limits.parkedMs))).toHaveLength(1);
});
