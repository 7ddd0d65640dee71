/** Writes fields of one group of a stream. Only the file that declares the group may have one (lint/stream-groups.js). */
export type Change<Group> = (stream: Group, fields: Partial<Group>) => void;

/** Kept beside the streams, so that a stream stays a plain value, and a copy of it has no listener. */
const listeners = new WeakMap<object, () => void>();

/** Calls `listener` after each change of the stream. So a step can pass over all streams that have not changed. */
export function onChange(stream: object, listener: () => void): void {
  listeners.set(stream, listener);
}

export function stopListening(stream: object): void {
  listeners.delete(stream);
}

/** The one place where a stream is written. */
export function changeStream<Group extends object>(stream: Group, fields: Partial<NoInfer<Group>>): void {
  Object.assign(stream, fields);
  listeners.get(stream)?.();
}
