import type { DeliveryStore } from "../../src/ports/ports.ts";
import { type Sabotage, sabotage } from "./sabotage.ts";

/** Sabotages of how Deliveries are written and read. */
export const storeSabotages: Readonly<Record<string, Sabotage>> = {
  "intent-not-stored": sabotage("the intent to send is reported as stored, but is not written", {
    store: (store) => ({ ...store, save: async () => ({ kind: "saved" }) }),
  }),
  "failed-save-believed": sabotage("a failed write to Kubernetes counts as successful", { store: believing }),
  "conflict-not-adopted": sabotage("after a conflict, the former holder's write is overwritten without being read", {
    store: overwriting,
  }),
  "deletion-believed": sabotage("a deleted Delivery is not written again", { store: givingUpDeleted }),
  "deliveries-forgotten": sabotage("a new process does not load the stored Deliveries", { loaded: () => [] }),
};

function believing(store: DeliveryStore): DeliveryStore {
  return {
    ...store,
    save: async (document, signal) => {
      await store.save(document, signal);
      return { kind: "saved" };
    },
  };
}

function givingUpDeleted(store: DeliveryStore): DeliveryStore {
  const deleted = new Set<string>();
  return {
    ...store,
    save: async (document, signal) => {
      if (deleted.has(document.name)) return { kind: "saved" };
      const answer = await store.save(document, signal);
      if (answer.kind === "conflict" && answer.stored === null) deleted.add(document.name);
      return answer;
    },
  };
}

/** Hides the other process's Delivery after a conflict, so that it is overwritten. */
function overwriting(store: DeliveryStore): DeliveryStore {
  return {
    ...store,
    save: async (document, signal) => {
      const answer = await store.save(document, signal);
      return answer.kind === "conflict" ? { kind: "conflict", stored: null } : answer;
    },
  };
}
