/**
 * A function that writes one group of a stream's fields. Only the file that declares the group may have such a function
 * (lint/stream-groups.js).
 */
export type Change<Group> = (stream: Group, fields: Partial<Group>) => void;

/** The listeners are kept outside the streams, so that a stream stays a plain value, and a copy of it has no listener. */
const listeners = new WeakMap<object, () => void>();

/** Calls `listener` after each change of the stream. So a step can skip all streams that have not changed. */
export function addStreamListener(stream: object, listener: () => void): void {
  listeners.set(stream, listener);
}

export function removeStreamListener(stream: object): void {
  listeners.delete(stream);
}

/** The one place where a stream is written. */
export function changeStream<Group extends object>(stream: Group, fields: Partial<NoInfer<Group>>): void {
  Object.assign(stream, fields);
  listeners.get(stream)?.();
}
