import { changeStream } from "../../src/core/delivery/stream/change.ts";
import { hasAppScope } from "../../src/core/notification/rule.ts";
import type { Entry } from "../../src/core/pull-requests/entry.ts";
import { mapEntries } from "../../src/core/pull-requests/ledger.ts";
import { eachTurn, type Sabotage, sabotage } from "./sabotage.ts";
import type { Seams } from "./seams.ts";

/** These damage only statuses with `scope: apps`, so they cannot be detected through another destination. */
export const byAppSabotages: Readonly<Record<string, Sabotage>> = {
  "own-failure-green": sabotage("a commit whose own app has failed gets a success by app", {
    clock: onEntries((it) => (it.state.status === "failed" ? { ...it, state: { ...it.state, status: "deployed" } } : it)),
  }),
  "own-change-overlooked": sabotage('a commit that changes an app gets "No changes" by app', {
    clock: onEntries((it) => (it.state.status === "open" && it.impact === "own" ? { ...it, impact: "none" } : it)),
  }),
  "skipped-commit-unmarked": sabotage("a commit that Fleet skipped gets no status by app", {
    clock: onEntries((it) => (it.introducedBy !== it.commit && it.impact === "own" ? { ...it, impact: "none" } : it)),
  }),
};

function onEntries(damage: (entry: Entry) => Entry): Seams["clock"] {
  return (clock, state) =>
    eachTurn(clock, state, ({ delivery }) => {
      for (const stream of delivery.streams.values())
        if (stream.rule !== null && hasAppScope(stream.rule)) changeStream(stream, { ledger: mapEntries(stream.ledger, damage) });
    });
}
