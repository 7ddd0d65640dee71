import type { Hook } from "../../../simulator/simulation/ledger.ts";

/** Webhook sequence numbers, counted from each stream's first. The real numbers start at the seconds since 1970. */
export class Places {
  readonly #first = new Map<string, number>();

  of({ stream, sequence }: Pick<Hook, "stream" | "sequence">): number {
    const first = this.#first.get(stream) ?? sequence;
    this.#first.set(stream, first);
    return sequence - first + 1;
  }
}
