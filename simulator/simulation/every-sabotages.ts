import type { CoreState } from "../../src/core/state/core-state.ts";
import type { EventType } from "../../src/core/notification/rule.ts";
import { eachTurn, type Sabotage, sabotage } from "./sabotage.ts";
import type { Seams } from "./seams.ts";
import { changeStream } from "../../src/core/delivery/stream/change.ts";

/** Sabotages of the guarantees of `order: every`. */
export const everySabotages: Readonly<Record<string, Sabotage>> = {
  "waiting-skipped": sabotage("under `every`, only the first and last queued messages are sent, renumbered without a gap", {
    clock: (clock, state) => eachTurn(clock, state, skipWaiting),
  }),
  "every-taken-for-latest": sabotage("`order: every` is treated as `order: latest`", {
    notification: ofDestinations((it) => ({ ...it, order: "latest" })),
  }),
  "degradation-untold": sabotage("GitRepoDegraded is not sent to destinations that list it", {
    notification: without("GitRepoDegraded"),
  }),
  "beginning-untold": sabotage("GitRepoDeploying is not sent to destinations that list it", {
    notification: without("GitRepoDeploying"),
  }),
};

function skipWaiting({ delivery }: CoreState): void {
  for (const stream of delivery.streams.values()) {
    const { queue, rule } = stream;
    const [first] = queue;
    const last = queue.at(-1);
    if (rule?.order !== "every" || queue.length < 3 || first === undefined || last === undefined) continue;
    changeStream(stream, { sequence: first.sequence + 1 });
    changeStream(stream, { queue: [first, { ...last, sequence: stream.sequence, id: "" }] });
  }
}

/** Removes the event from each destination that lists its events. */
function without(event: EventType): Seams["notification"] {
  return ofDestinations((it) => (it.events ? { ...it, events: it.events.filter((each) => each !== event) } : it));
}

function ofDestinations(change: (destination: { readonly events?: readonly string[] }) => object): Seams["notification"] {
  return (object) => {
    const { spec, ...rest } = object as { spec: { destinations: readonly object[] } };
    return { ...rest, spec: { ...spec, destinations: spec.destinations.map((it) => change(it)) } };
  };
}
