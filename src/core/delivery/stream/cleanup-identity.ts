import type { StreamIdentity } from "./stream.ts";

const leftIn = "left in ";

/** The identity of the cleanup stream that closes the marks that this stream left pending in `place`. */
export function cleanupIdentityOf(identity: StreamIdentity, place: string): StreamIdentity {
  return { ...identity, subject: `${leftIn}${place}` };
}

export function isCleanup({ subject }: StreamIdentity): boolean {
  return subject.startsWith(leftIn);
}

/** The stream key used on the host. A cleanup stream uses the key of the stream whose marks it closes. */
export function writerOf(key: string): string {
  return key.split(`:${leftIn}`, 1)[0] ?? key;
}
