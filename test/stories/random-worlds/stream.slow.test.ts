import { describe, expect, test } from "vitest";
import type { DeliveryState } from "../../../src/core/delivery/stream/state.ts";
import { snapshotIntents } from "../../../src/core/delivery/storage/stored-stream.ts";
import type { Rule } from "../../../src/core/notification/rule.ts";
import type { RolloutPhase } from "../../../src/core/verdict/rollout.ts";
import { sampleRule } from "../../support/samples/rollout.ts";
import { type Fault, StreamWorld } from "./stream-world.ts";
import { changeStream } from "../../../src/core/delivery/stream/change.ts";
import { isNight } from "../../night.ts";

/** mulberry32: small, seeded, good enough to draw faults. */
function random(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

interface Violation {
  readonly seed: number;
  readonly what: string;
}

/** Runs one random history with faults, then a final period without faults. Returns the violations. */
export function play(seed: number, rule: Rule, forget?: (state: DeliveryState) => void): Violation[] {
  const draw = random(seed);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(draw() * items.length)] as T;
  let faultRate = 0.35;
  const faults: Fault[] = ["refused", "lost", "crashBefore", "crashAfter"];
  const world = new StreamWorld(rule, () => (draw() < faultRate ? pick(faults) : "none"), forget);
  const shas: string[] = [];
  const add = (parents: string[]) => {
    const sha = `c${shas.length}`;
    shas.push(sha);
    world.commits.add([{ sha, parents }]);
    return sha;
  };
  let current = add([]);
  let phase: RolloutPhase = "deploying";
  world.show(current, phase);
  for (let turn = 0; turn < 15; turn += 1) {
    const roll = draw();
    if (roll < 0.45) [current, phase] = [add([current]), "deploying"];
    else if (roll < 0.6) [current, phase] = [pick(shas), "deploying"];
    else if (roll < 0.7) [current, phase] = [add([pick(shas)]), "deploying"];
    else phase = pick(["ready", "ready", "failed", "deploying"] as const);
    world.show(current, phase);
    if (draw() < 0.7) world.rest(Math.floor(draw() * 30_000));
  }
  faultRate = 0;
  phase = pick(["ready", "failed"] as const);
  world.show(current, phase);
  const rested = world.rest(24 * 3_600_000);
  const violations: string[] = rested ? [] : ["does not come to rest"];
  violations.push(
    ...orderViolations(world),
    ...endViolations(world, { current, phase, tellsDegraded: rule.events.has("GitRepoDegraded") }),
  );
  if (rule.order === "every") violations.push(...sequenceViolations(world));
  return violations.map((what) => ({ seed, what }));
}

/**
 * Each message's commit must equal or descend from the previous one. Otherwise the message must say so, and it must be Fleet's
 * desired commit.
 */
function orderViolations(world: StreamWorld): string[] {
  const violations: string[] = [];
  let last = "";
  for (const { message } of world.received) {
    const at = message.event === "GitRepoRolledBack" ? message.rolledBackTo : message.commit;
    const relation = last === "" ? "same" : world.commits.findRelation({ base: last, head: at });
    const isTold = message.rolledBackTo !== "" || message.rolledBackFrom !== "" || message.relation === "diverged";
    if (relation !== "same" && relation !== "ahead" && !isTold)
      violations.push(`${at} after ${last} (${relation}) without a word`);
    last = at;
  }
  return violations;
}

/** At the end, the last message and the cursor must match the final state. */
function endViolations(
  world: StreamWorld,
  { current, phase, tellsDegraded }: { current: string; phase: RolloutPhase; tellsDegraded: boolean },
): string[] {
  const last = world.received.at(-1)?.message;
  if (last === undefined) return [];
  const at = last.event === "GitRepoRolledBack" ? last.rolledBackTo : last.commit;
  const isReady = last.event === "GitRepoReady" || last.event === "GitRepoRolledBack";
  // Without `tellsDegraded`, a commit keeps its success even if it fails later.
  const isTrue = isReady === (phase === "ready") || (isReady && !tellsDegraded);
  const violations = at === current && isTrue ? [] : [`ends with ${last.event} of ${at}, Fleet shows ${current} ${phase}`];
  const [stream] = world.state.streams.values();
  if (stream?.acknowledged?.commit !== current || stream.possible.length > 0) violations.push("the cursor is not at the end");
  return violations;
}

/** A receiver that sorts by sequence and drops duplicates by id sees every number once. */
function sequenceViolations(world: StreamWorld): string[] {
  const bySequence = new Map<number, string>();
  const violations: string[] = [];
  for (const { message } of world.received) {
    const known = bySequence.get(message.sequence);
    if (known !== undefined && known !== message.id) violations.push(`two ids for sequence ${message.sequence}`);
    bySequence.set(message.sequence, message.id);
  }
  const numbers = [...bySequence.keys()].sort((a, b) => a - b);
  numbers.forEach((number, index) => {
    if (index > 0 && number !== (numbers[index - 1] ?? 0) + 1) violations.push(`a gap before sequence ${number}`);
  });
  return violations;
}

const seeds = Array.from({ length: 3_000 }, (_, index) => index + 1);
const allOf = (rule: Rule) => seeds.slice(0, isNight ? Infinity : 100).flatMap((seed) => play(seed, rule));
const breaksWith = (forget: (state: DeliveryState) => void) =>
  seeds.some((seed) => play(seed, sampleRule("webhook"), forget).length > 0);

describe("one stream through crashes, lost responses and failed writes", () => {
  test.each(["webhook", "commitStatus"] as const)("%s, latest: in git order, and the final state is reported", (type) => {
    expect(allOf(sampleRule(type)).slice(0, 5)).toEqual([]);
  });

  test("webhook, every: in git order, no gap in the sequence, one id for each number", () => {
    expect(allOf(sampleRule("webhook", { order: "every" })).slice(0, 5)).toEqual([]);
  });

  test("counter-test: comparing only with the acknowledged cursor breaks the order", () => {
    const forget = (state: DeliveryState) => {
      for (const stream of state.streams.values()) if (stream.head.phase !== "storing") changeStream(stream, { possible: [] });
    };
    expect(breaksWith(forget)).toBe(true);
  });

  test("counter-test: with intents that are not stored before the send, the order breaks", () => {
    const forget = (state: DeliveryState) => {
      for (const stream of state.streams.values()) {
        changeStream(stream, { stored: snapshotIntents(stream) });
        state.active.add(stream);
      }
    };
    expect(breaksWith(forget)).toBe(true);
  });
});
