import { toHistoryName, type StoredHistory } from "../../../src/core/history/stored-history.ts";
import { fromHistoryObject, toHistoryObject } from "../../../src/kubernetes/rollout-history-object.ts";
import type { HistoryStore } from "../../../src/ports/ports.ts";
import { askHistory } from "../../support/samples/ask-history.ts";

/** Keeps the histories of a replay, and what `status` prints of them in 100 columns. */
export class StatusTables {
  readonly #kept = new Map<string, StoredHistory>();
  /** The first row with each note, by that note. */
  readonly #rows = new Map<string, string>();

  readonly store: HistoryStore = {
    update: async (place, change) => {
      const before = this.#kept.get(toHistoryName(place)) ?? null;
      const kept = change(before);
      if (kept === null) return;
      this.#kept.set(toHistoryName(place), kept);
      const known = failuresOf(before);
      if (failuresOf(kept).every((it) => known.includes(it))) return;
      for (const [note, row] of rowsByNote(this.table())) if (!this.#rows.has(note)) this.#rows.set(note, row);
    },
  };

  /** The lines that `status` prints now; none without a history. */
  table(): readonly string[] {
    // `status` reads stored objects, so it does not see a field that is missing from their schema.
    const all = [...this.#kept.values()].map((it) => fromHistoryObject(JSON.parse(JSON.stringify(toHistoryObject(it))))!.history);
    const text = all.length === 0 ? "" : askHistory("status", all, { view: { width: 100 } }).text();
    return text.split("\n").filter(Boolean);
  }

  /** The rows with a note that `status` had when something began to fail, and does not have now. */
  rowsAtFailures(): readonly string[] {
    const present = new Map(rowsByNote(this.table()));
    return [...this.#rows].flatMap(([note, row]) => (present.has(note) ? [] : row));
  }
}

function failuresOf(kept: StoredHistory | null): readonly string[] {
  const all = kept === null ? [] : [kept.history, ...(kept.history.bundles ?? [])];
  return all.flatMap(({ bundle, current }) => (/failed|degraded/.test(current.state) ? `${bundle?.name} ${current.cause}` : []));
}

/**
 * Each row that has a note, on one line. Padding and ages are omitted, because they change while the row's content stays the
 * same.
 */
function rowsByNote(lines: readonly string[]): readonly (readonly [string, string])[] {
  const rows = lines
    .join("\n")
    .replaceAll(/\n +/g, " ⏎ ")
    .replaceAll(/ {2,}(?:over )?\d+ \w+ ago|(?<=⏎ )for \d+ \w+: /g, "")
    .replaceAll(/ {2,}/g, " | ")
    .split("\n");
  return rows.filter((it) => it.includes("⏎")).map((it) => [it.slice(it.indexOf("⏎")), it]);
}
