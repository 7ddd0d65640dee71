import { withoutLandings } from "../../../../test/support/samples/landings.ts";
import { describe, expect, test } from "vitest";
import { sampleGitRepo, sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import { sampleWebhook } from "../../../../test/support/samples/webhook.ts";
import { limits } from "../../limits.ts";
import { breakerPauseMaxMs } from "../stream/endpoint.ts";
import type { Rule } from "../../notification/rule.ts";
import type { RolloutPhase } from "../../verdict/rollout.ts";
import { reconcileStream } from "../../reports/commits/reconcile-stream.ts";
import type { DeliveryEffect } from "../stream/effect.ts";
import { orphanStream } from "../../reports/commits/orphan.ts";
import type { SendOutcome } from "../stream/outcome.ts";
import { type DeliveryState, newDeliveryState } from "../stream/state.ts";
import { type DeliveryInput, getDeliveryDueMs } from "../step.ts";

const startMs = 1_000_000;

/** Applies an input, and completes every save at once. */
function feed(state: DeliveryState, input: DeliveryInput | null, now: number): DeliveryEffect[] {
  const effects = step(state, input, now);
  const saves = effects.filter((it) => it.kind === "save");
  return [...effects, ...saves.flatMap(({ document }) => feed(state, { kind: "saved", ...document }, now))];
}

function report(
  state: DeliveryState,
  { commit, phase, outcome }: { commit: string; phase: RolloutPhase; outcome: SendOutcome },
): void {
  const graph = { relation: () => "ahead" as const, ...withoutLandings };
  reconcileStream(state, { rule: sampleRule("commitStatus"), rollout: sampleRollout(commit, phase), memory: "", graph }, startMs);
  const effects = feed(state, null, startMs);
  const sends = effects.flatMap((it) => (it.kind === "send" ? [it.send] : []));
  for (const { stream } of sends) feed(state, { kind: "sent", stream, outcome }, startMs);
}

test("a parked message that is withdrawn is no longer due, or the engine would loop for ever", () => {
  const state = newDeliveryState("");
  report(state, { commit: "a", phase: "deploying", outcome: { kind: "delivered" } });
  report(state, { commit: "a", phase: "ready", outcome: { kind: "delivered" } });
  report(state, { commit: "b", phase: "ready", outcome: { kind: "park", code: "NotInstalled", reason: "" } });
  const [stream] = state.streams.values();
  if (stream === undefined) throw new Error("no stream");
  orphanStream(state, { stream, reason: "muted" }, startMs);
  feed(state, null, startMs + 10_000);
  expect(getDeliveryDueMs(state)).toBeGreaterThan(startMs + 10_000);
});

test("at a busy endpoint, outcomes are sent before pending states, then the longest waiting first", () => {
  const state = newDeliveryState("");
  const graph = { relation: () => "ahead" as const, ...withoutLandings };
  const look = (name: string, phase: RolloutPhase, now: number) => {
    const rollout = sampleRollout("a", phase, { gitRepo: sampleGitRepo({ name, uid: name, commit: "a" }) });
    reconcileStream(state, { rule: sampleRule("commitStatus"), rollout, memory: "", graph }, now);
    return feed(state, null, now).flatMap((it) => (it.kind === "send" ? [it.send] : []));
  };
  const busy = Array.from({ length: limits.ownerInFlightMax }, (_, index) => look(`busy${index}`, "failed", startMs)).flat();
  expect(busy).toHaveLength(limits.ownerInFlightMax);
  look("first", "deploying", startMs + 1);
  look("second", "deploying", startMs + 2);
  look("outcome", "failed", startMs + 3);
  const left = busy.slice(0, 3).flatMap(({ stream }) => {
    const effects = feed(state, { kind: "sent", stream, outcome: { kind: "delivered" } }, startMs + 4);
    return effects.flatMap((it) => (it.kind === "send" ? [it.send.message.gitRepo.name] : []));
  });
  expect(left).toEqual(["outcome", "first", "second"]);
});

/** Streams about GitRepos whose rollout has failed, and the outcome of each try (null: no response). */
class Receivers {
  readonly #state = newDeliveryState("");
  readonly #outcomeOf: (gitRepo: string) => SendOutcome | null;
  /** The GitRepo and the time of each try. */
  readonly tries: { readonly gitRepo: string; readonly ms: number }[] = [];
  now = startMs;

  constructor(outcomeOf: (gitRepo: string) => SendOutcome | null) {
    this.#outcomeOf = outcomeOf;
  }

  /** Reports one failure for each GitRepo. */
  report(rule: Rule, gitRepos: readonly string[], repo = "https://github.com/acme/shop"): void {
    const graph = { relation: () => "ahead" as const, ...withoutLandings };
    for (const name of gitRepos) {
      const rollout = sampleRollout("a", "failed", { gitRepo: sampleGitRepo({ name, uid: name, commit: "a", repo }) });
      reconcileStream(this.#state, { rule, rollout, memory: "", graph }, this.now);
    }
    this.#feed(null);
  }

  /** Lets time pass. */
  rest(ms: number): void {
    const endMs = this.now + ms;
    while (this.now < endMs) {
      this.now = Math.max(this.now + 1, Math.min(endMs, getDeliveryDueMs(this.#state)));
      this.#feed(null);
    }
  }

  #feed(input: DeliveryInput | null): void {
    for (const effect of feed(this.#state, input, this.now)) {
      if (effect.kind !== "send") continue;
      const { stream, message } = effect.send;
      this.tries.push({ gitRepo: message.gitRepo.name, ms: this.now });
      const outcome = this.#outcomeOf(message.gitRepo.name);
      if (outcome !== null) this.#feed({ kind: "sent", stream, outcome });
    }
  }
}

const hook = (path: string) => sampleRule("webhook", { config: { ...sampleWebhook, url: `https://chat.example.com/${path}` } });
const many = Array.from({ length: 200 }, (_, index) => `dead${index}`);
const hourMs = 3_600_000;
const refused: SendOutcome = { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 };

describe("one slow receiver blocks only its own streams", () => {
  test.each<readonly [string, (now: number) => SendOutcome | null]>([
    ["that answers 503", () => refused],
    ["that asks for a pause", (now) => ({ ...refused, notBeforeMs: now + hourMs / 2, endpointUntilMs: now + hourMs / 2 })],
    ["that does not answer at all", () => null],
  ])("a webhook %s, and another one on its host", (_, answer) => {
    const receivers = new Receivers((gitRepo) => (gitRepo === "healthy" ? { kind: "delivered" } : answer(receivers.now)));
    receivers.report(hook("dead"), many);
    receivers.rest(hourMs);
    const reportedMs = receivers.now;
    receivers.report(hook("good"), ["healthy"]);
    expect(receivers.tries.at(-1)).toEqual({ gitRepo: "healthy", ms: reportedMs });
  });

  test.each([
    ["twenty messages", hook("shared"), many.slice(0, 20)],
    ["200 GitRepos of one repository", sampleRule("commitStatus"), many],
  ])("%s that always fail do not take every probe of a shared endpoint", (_, rule, failing) => {
    const receivers = new Receivers((gitRepo) => (gitRepo === "healthy" ? { kind: "delivered" } : refused));
    receivers.report(rule, failing, "https://github.com/acme/monorepo");
    receivers.rest(hourMs);
    const reportedMs = receivers.now;
    receivers.report(rule, ["healthy"]);
    receivers.rest(hourMs);
    const healthy = receivers.tries.find((it) => it.gitRepo === "healthy");
    expect((healthy?.ms ?? Infinity) - reportedMs).toBeLessThanOrEqual(breakerPauseMaxMs);
  });
});
