import type { StreamState } from "./stream.ts";

/** Finds streams by a name that several of them share. */
export class StreamIndex {
  readonly #streams = new Map<string, Set<StreamState>>();

  list(name: string): StreamState[] {
    return [...(this.#streams.get(name) ?? [])];
  }

  /** Makes no copy, so a search costs only as much as it reads. */
  iterate(name: string): Iterable<StreamState> {
    return this.#streams.get(name) ?? [];
  }

  add(name: string, stream: StreamState): void {
    this.#streams.set(name, (this.#streams.get(name) ?? new Set()).add(stream));
  }

  delete(name: string, stream: StreamState): void {
    const streams = this.#streams.get(name);
    streams?.delete(stream);
    if (streams?.size === 0) this.#streams.delete(name);
  }
}
