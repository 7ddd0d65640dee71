import { withoutLandings } from "../../../../test/support/samples/landings.ts";
import { expect, test } from "vitest";
import { sampleGitRepo, sampleRollout, sampleRule } from "../../../../test/support/samples/rollout.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import { savesInFlightMax } from "./storage.ts";
import { reconcileStream } from "../../reports/commits/reconcile-stream.ts";
import { getDeliveryDueMs } from "../step.ts";
import type { DeliveryEffect } from "../stream/effect.ts";
import { newDeliveryState } from "../stream/state.ts";

const startMs = 1_000_000;
const savesOf = (effects: readonly DeliveryEffect[]) => effects.flatMap((it) => (it.kind === "save" ? [it.document] : []));

/** Queues one message in each of more Deliveries than may be written at a time. Each destination has its own Delivery. */
function burst() {
  const state = newDeliveryState("");
  const graph = { relation: () => "ahead" as const, ...withoutLandings };
  const fail = ({ destination = "hook-0", namespace = "shop", commit = "a" }, now: number) => {
    const rule = sampleRule("webhook", { destination });
    const gitRepo = sampleGitRepo({ namespace, uid: namespace, commit });
    for (const phase of ["deploying", "failed"] as const)
      reconcileStream(state, { rule, rollout: sampleRollout(commit, phase, { gitRepo }), memory: "", graph }, now);
  };
  for (let index = 0; index <= savesInFlightMax; index += 1) fail({ destination: `hook-${index}` }, startMs);
  const saves = savesOf(step(state, null, startMs));
  const firstSaved = { kind: "saved", namespace: "shop", name: saves[0]?.name ?? "" } as const;
  return { state, fail, saves, firstSaved };
}

test("a burst has a bounded number of writes in flight, and the engine is idle until one finishes", () => {
  const { state, saves } = burst();
  expect(saves).toHaveLength(savesInFlightMax);
  expect(getDeliveryDueMs(state)).toBe(Infinity);
});

test("a Delivery that changes again does not overtake one that has waited longer", () => {
  const { state, fail, firstSaved } = burst();
  fail({ commit: "b" }, startMs + 1);
  expect(savesOf(step(state, firstSaved, startMs + 2)).map((it) => it.spec.destination)).toEqual([`hook-${savesInFlightMax}`]);
});

test("writes that hang in one namespace delay no other namespace", () => {
  const { state, fail } = burst();
  fail({ namespace: "pay" }, startMs + 1);
  expect(savesOf(step(state, null, startMs + 1)).map((it) => it.namespace)).toEqual(["pay"]);
});

test("a stream that waits for a write is not visited until that write ends, and then sends at once", () => {
  const { state, firstSaved } = burst();
  expect(state.active.takeDue(startMs, () => null)).toEqual([]);
  const sends = step(state, firstSaved, startMs).filter((it) => it.kind === "send");
  expect(sends.map(({ send }) => send.rule.destination)).toEqual(["hook-0"]);
});
