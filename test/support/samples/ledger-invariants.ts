import type { Entry } from "../../../src/core/pull-requests/entry.ts";
import { type Ledger, getEntryId, isEntryOpen } from "../../../src/core/pull-requests/ledger.ts";

/** The invariants that are documented on the fields of `Entry`. */
const invariants: Readonly<Record<string, (entry: Entry, ledger: Ledger) => boolean>> = {
  "is the only entry of its landing": (entry, { entries }) =>
    entries.filter((it) => getEntryId(it) === getEntryId(entry)).length === 1,
  "has troubled bundles only while it is open": ({ unhealthyBundles, state }) =>
    unhealthyBundles === undefined || isEntryOpen(state),
  "ran no later than it got its state": ({ firstSuccess, version }) => (firstSuccess?.version ?? 0) <= version,
  "is not ahead of the ledger": ({ version }, ledger) => version <= ledger.version,
  "is no news if it is left out": ({ isFilteredOut, version }) => isFilteredOut !== true || version === 0,
};

export function brokenInvariants(ledger: Ledger): readonly string[] {
  return ledger.entries.flatMap((entry) =>
    Object.entries(invariants).flatMap(([name, holds]) => (holds(entry, ledger) ? [] : `${getEntryId(entry)} ${name}`)),
  );
}
