import type { Entry, Ledger } from "../simulation/ledger.ts";
import type { Violation } from "./violation.ts";

interface Compared {
  /** The world in which no other tenant has the repositories. */
  readonly without: { readonly ledger: Ledger };
  readonly beside: { readonly ledger: Ledger };
  readonly endMs: number;
}

/**
 * Checks that a namespace sends and stores the same data, at the same times, with and without a second tenant. The stored data
 * includes the reason why a report is stuck, which the Notification's condition shows.
 */
export function tenantsApart({ without, beside, endMs }: Compared): readonly Violation[] {
  const reportsOf = (ledger: Ledger) => ledger.entries.filter((it) => it.kind !== "told" && it.ms < endMs);
  const [expected, found] = [reportsOf(without.ledger), reportsOf(beside.ledger)];
  for (let index = 0; index < Math.max(expected.length, found.length); index += 1) {
    const [one, other] = [expected[index], found[index]];
    if (textOf(one) === textOf(other)) continue;
    const text = `a second tenant changes a report.\n    without it: ${textOf(one)}\n    with it: ${textOf(other)}`;
    return [{ promise: "tenants apart", ms: Math.min(one?.ms ?? Infinity, other?.ms ?? Infinity), text }];
  }
  return [];
}

function textOf(entry: Entry | undefined): string {
  return entry === undefined ? "nothing" : JSON.stringify(entry);
}
