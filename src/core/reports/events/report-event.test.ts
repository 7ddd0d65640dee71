import { expect, test } from "vitest";
import { sampleRule } from "../../../../test/support/samples/rollout.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import { createSampleMessage } from "../../message/sample-message.ts";
import type { Rule } from "../../notification/rule.ts";
import { reportEvent } from "./report-event.ts";
import { newDeliveryState } from "../../delivery/stream/state.ts";
import type { DeliveryInput } from "../../delivery/step.ts";
import type { StreamIdentity } from "../../delivery/stream/stream.ts";

const now = Date.UTC(2026, 10, 23);

const ruleOf = (order: "latest" | "every") => sampleRule("webhook", { events: new Set(["ClusterOffline"]), order });
const getIdentity = ({ notification, destination }: Rule): StreamIdentity => ({
  notification,
  destination,
  gitRepoNamespace: "fleet-default",
  gitRepoName: "",
  target: "",
  subject: "cluster/c7",
});

/** The messages sent if the same event is repeated in each state of the first message: queued, storing, stored, sent. */
function sentWhenRepeated(order: "latest" | "every"): readonly string[] {
  const state = newDeliveryState("");
  const rule = ruleOf(order);
  const identity = getIdentity(rule);
  const sent: string[] = [];
  const report = () =>
    reportEvent(state, { identity, rule, message: createSampleMessage("ClusterOffline"), isNormal: false }, now);
  const feed = (input: Parameters<typeof step>[1]): void => {
    for (const effect of step(state, input, now)) {
      report();
      if (effect.kind === "save") feed({ kind: "saved", namespace: effect.document.namespace, name: effect.document.name });
      if (effect.kind !== "send") continue;
      sent.push(effect.send.message.event);
      feed({ kind: "sent", stream: effect.send.stream, outcome: { kind: "delivered" } });
    }
  };
  report();
  report();
  feed(null);
  report();
  feed(null);
  return sent;
}

test.each(["latest", "every"] as const)("an event that is repeated during its delivery is sent exactly once (%s)", (order) => {
  expect(sentWhenRepeated(order)).toEqual(["ClusterOffline"]);
});

/** A process that has seen the same event, and its pending save. */
function holder(rule: Rule, sawMs: number) {
  const state = newDeliveryState("");
  const message = createSampleMessage("ClusterOffline", { createdMs: sawMs });
  reportEvent(state, { identity: getIdentity(rule), rule, message, isNormal: false }, sawMs);
  const saves = step(state, null, sawMs).flatMap((it) => (it.kind === "save" ? [it.document] : []));
  return { state, saves };
}

test.each(["latest", "every"] as const)(
  "an event that two Lease holders saw is sent once, even if the previous holder's write came late (%s)",
  (order) => {
    const rule = ruleOf(order);
    const [former] = holder(rule, now - 5_000).saves;
    const { state, saves } = holder(rule, now);
    const [own] = saves;
    if (former === undefined || own === undefined) throw new Error("nothing is stored");
    const { namespace, name } = own;
    const sent: string[] = [];
    let inputs: DeliveryInput[] = [{ kind: "saveConflicted", namespace, name, stored: former }];
    for (let later = now; later < now + 60_000; later += 1_000) {
      inputs = [...inputs, null].flatMap((input) =>
        step(state, input, later).flatMap((effect): DeliveryInput[] => {
          if (effect.kind === "save") return [{ kind: "saved", namespace, name }];
          if (effect.kind !== "send") return [];
          sent.push(effect.send.message.id);
          return [{ kind: "sent", stream: effect.send.stream, outcome: { kind: "delivered" } }];
        }),
      );
    }
    expect(sent).toHaveLength(1);
  },
);
