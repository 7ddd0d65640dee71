import type { StreamIdentity } from "./stream.ts";

const leftIn = "left in ";
const alertAt = "alert at ";

/** The identity of the cleanup stream that closes the marks that this stream left pending in `place`. */
export function cleanupIdentityOf(identity: StreamIdentity, place: string): StreamIdentity {
  return { ...identity, subject: `${leftIn}${place}` };
}

/** The identity of the cleanup stream that ends this stream's alert at a former receiver, whose key has no ":". */
export function alertCleanupIdentityOf(identity: StreamIdentity, receiver: string): StreamIdentity {
  return { ...identity, subject: `${alertAt}${receiver}${identity.subject === "" ? "" : `:${identity.subject}`}` };
}

export function isAlertCleanup({ subject }: StreamIdentity): boolean {
  return subject.startsWith(alertAt);
}

export function isCleanup(identity: StreamIdentity): boolean {
  return identity.subject.startsWith(leftIn) || isAlertCleanup(identity);
}

const cleanupPart = new RegExp(`:${leftIn}.*|:${alertAt}[^:]*`, "s");

/** The stream key that the receiver sees. A cleanup stream uses the key of the stream whose marks or alert it closes. */
export function writerOf(key: string): string {
  return key.replace(cleanupPart, "");
}
