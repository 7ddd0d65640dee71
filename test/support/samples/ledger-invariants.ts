import type { Entry } from "../../../src/core/pull-requests/entry.ts";
import { type Ledger, idOf, isOpen } from "../../../src/core/pull-requests/ledger.ts";

/** The invariants that stand at the fields of `Entry`. */
const invariants: Readonly<Record<string, (entry: Entry, ledger: Ledger) => boolean>> = {
  "is the only entry of its landing": (entry, { entries }) => entries.filter((it) => idOf(it) === idOf(entry)).length === 1,
  "has troubled bundles only while it is open": ({ troubled, state }) => troubled === undefined || isOpen(state),
  "ran no later than it got its state": ({ ran, version }) => (ran?.version ?? 0) <= version,
  "is not ahead of the ledger": ({ version }, ledger) => version <= ledger.version,
  "is no news if it is left out": ({ isLeftOut, version }) => isLeftOut !== true || version === 0,
};

export function brokenInvariants(ledger: Ledger): readonly string[] {
  return ledger.entries.flatMap((entry) =>
    Object.entries(invariants).flatMap(([name, holds]) => (holds(entry, ledger) ? [] : `${idOf(entry)} ${name}`)),
  );
}
