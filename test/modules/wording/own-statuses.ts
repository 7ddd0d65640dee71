import { sampleMessage } from "../../../src/core/message/sample-message.ts";
import { ownStatusOf } from "../../../src/core/message/status/own-status.ts";
import type { EntryState } from "../../../src/core/pull-requests/entry-state.ts";
import type { Entry } from "../../../src/core/pull-requests/entry.ts";

const { commit, apps } = sampleMessage("GitRepoReady");

const states: readonly (Pick<EntryState, "word"> & Partial<EntryState>)[] = [
  { word: "open" },
  { word: "deployed" },
  { word: "deployed", changedSince: "#9", sharedWith: ["#3"] },
  { word: "changed", by: ["#2"] },
  { word: "changed", by: ["#2"], hasFailed: true },
  { word: "failed" },
  { word: "heldUp" },
  { word: "heldUp", by: ["#2"] },
  { word: "heldUp", by: ["#2"], jobError: "invalid fleet.yaml" },
  { word: "heldUp", jobError: "503 Service Unavailable" },
  { word: "reverted", by: ["#2"] },
  { word: "unconfirmed" },
  { word: "rolledBack" },
];

/** The statuses of `scope: apps`, for a change whose apps are not known, are known, and are in a stage. */
export function ownStatusLines(): readonly string[] {
  const lines = states.flatMap((state) =>
    [undefined, apps, { ...apps!, on: { stages: ["prod"], clusters: [] } }].flatMap((named) => {
      const entry = { commit, state: { commit, ms: 0, ready: 3, total: 3, ...state }, details: { apps: named } } as Entry;
      const { rollout: verdict } = sampleMessage(state.word === "open" ? "GitRepoWaiting" : "GitRepoFailed");
      return [true, false].map((isCurrent) => ownStatusOf(entry, { verdict, isCurrent }));
    }),
  );
  return [...new Set(lines.map(({ state, description }) => `${state}: ${description}`))];
}
