import type { DeliveryStore } from "../../src/ports/ports.ts";
import { type Sabotage, sabotage } from "./sabotage.ts";

/** Sabotages of how Deliveries are written and read. */
export const storeSabotages: Readonly<Record<string, Sabotage>> = {
  "intent-not-stored": sabotage("what is about to be sent is said to be stored, and is not", {
    store: (store) => ({ ...store, save: async () => ({ kind: "saved" }) }),
  }),
  "failed-save-believed": sabotage("a write to Kubernetes that failed is taken for one that succeeded", { store: believing }),
  "conflict-not-adopted": sabotage("who finds that a former holder wrote since writes over it, and does not read that", {
    store: overwriting,
  }),
  "deletion-believed": sabotage("who finds its Delivery deleted does not write it anew", { store: givingUpDeleted }),
  "deliveries-forgotten": sabotage("a new process does not read what is stored", { loaded: () => [] }),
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
