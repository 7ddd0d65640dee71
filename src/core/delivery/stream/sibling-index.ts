import { getMessageCause, listSiblingNames } from "./siblings.ts";
import { StreamIndex } from "./stream-index.ts";
import type { StreamState } from "./stream.ts";

/**
 * Finds streams by `siblingNames`. Streams change far more often than they are looked up, so their names are computed only on
 * lookup.
 */
export class SiblingIndex {
  readonly #index = new StreamIndex();
  readonly #names = new WeakMap<StreamState, readonly string[]>();
  readonly #changed = new Set<StreamState>();

  markChanged(stream: StreamState): void {
    // Only a stream that reports apps, shares an alert or has a message with a cause can have siblings.
    const mayHaveNames = (stream.apps ?? stream.sharedAlert ?? getMessageCause(stream.queue.at(-1))) !== undefined;
    if (mayHaveNames || this.#names.has(stream)) this.#changed.add(stream);
  }

  delete(stream: StreamState): void {
    this.#reindex(stream, []);
  }

  /** A stream that has moved to another shard is nobody's sibling. */
  lookUp(name: string): Iterable<StreamState> {
    for (const stream of this.#changed) this.#reindex(stream, stream.orphanedFor === "moved" ? [] : listSiblingNames(stream));
    return this.#index.iterate(name);
  }

  find(name: string, matches: (stream: StreamState) => boolean): StreamState | undefined {
    for (const stream of this.lookUp(name)) if (matches(stream)) return stream;
    return undefined;
  }

  has(name: string, matches: (stream: StreamState) => boolean): boolean {
    return this.find(name, matches) !== undefined;
  }

  #reindex(stream: StreamState, names: readonly string[]): void {
    for (const name of this.#names.get(stream) ?? []) this.#index.delete(name, stream);
    for (const name of names) this.#index.add(name, stream);
    this.#names.set(stream, names);
    this.#changed.delete(stream);
  }
}
