import type { StreamIdentity } from "./stream.ts";

const leftIn = "left in ";

/** The identity of a stream that does nothing but close what this one left pending in a place. */
export function leftoverOf(identity: StreamIdentity, place: string): StreamIdentity {
  return { ...identity, subject: `${leftIn}${place}` };
}

export function isLeftover({ subject }: StreamIdentity): boolean {
  return subject.startsWith(leftIn);
}

/** By which key GitHub knows what a stream wrote: a leftover closes what another one wrote. */
export function writerOf(key: string): string {
  return key.split(`:${leftIn}`, 1)[0] ?? key;
}
