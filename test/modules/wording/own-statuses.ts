import { createSampleMessage } from "../../../src/core/message/sample-message.ts";
import { buildEntryStatus } from "../../../src/core/message/status/own-status.ts";
import type { EntryState } from "../../../src/core/pull-requests/entry-state.ts";
import type { Entry } from "../../../src/core/pull-requests/entry.ts";

const { commit, apps } = createSampleMessage("GitRepoReady");

const states: readonly (Pick<EntryState, "status"> & Partial<EntryState>)[] = [
  { status: "open" },
  { status: "deployed" },
  { status: "deployed", changedSince: "#9", sharedWith: ["#3"] },
  { status: "changed", by: ["#2"] },
  { status: "changed", by: ["#2"], hasFailed: true },
  { status: "failed" },
  { status: "heldUp" },
  { status: "heldUp", by: ["#2"] },
  { status: "heldUp", by: ["#2"], jobError: "invalid fleet.yaml" },
  { status: "heldUp", jobError: "503 Service Unavailable" },
  { status: "reverted", by: ["#2"] },
  { status: "unconfirmed" },
  { status: "rolledBack" },
];

/** The statuses of `scope: apps`, for a change with unknown apps, with known apps, and with apps in a stage. */
export function ownStatusLines(): readonly string[] {
  const lines = states.flatMap((state) =>
    [undefined, apps, { ...apps!, on: { stages: ["prod"], clusters: [] } }].flatMap((named) => {
      const entry = { commit, state: { commit, ms: 0, ready: 3, total: 3, ...state }, details: { apps: named } } as Entry;
      const { rollout: verdict } = createSampleMessage(state.status === "open" ? "GitRepoWaiting" : "GitRepoFailed");
      return [true, false].map((isCurrent) => buildEntryStatus(entry, { verdict, isCurrent }));
    }),
  );
  return [...new Set(lines.map(({ state, description }) => `${state}: ${description}`))];
}
