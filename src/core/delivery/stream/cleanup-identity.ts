import type { StreamIdentity } from "./stream.ts";

const marksCleanupPrefix = "left in ";
const alertCleanupPrefix = "alert at ";

/** The identity of the cleanup stream that closes the marks that this stream left pending in `location`. */
export function toCleanupIdentity(identity: StreamIdentity, location: string): StreamIdentity {
  return { ...identity, subject: `${marksCleanupPrefix}${location}` };
}

/**
 * The identity of the cleanup stream that resolves this stream's alert at a previous receiver. `receiver` must not contain ":".
 */
export function toAlertCleanupIdentity(identity: StreamIdentity, receiver: string): StreamIdentity {
  return { ...identity, subject: `${alertCleanupPrefix}${receiver}${identity.subject === "" ? "" : `:${identity.subject}`}` };
}

export function isAlertCleanupStream({ subject }: StreamIdentity): boolean {
  return subject.startsWith(alertCleanupPrefix);
}

export function isCleanupStream(identity: StreamIdentity): boolean {
  return identity.subject.startsWith(marksCleanupPrefix) || isAlertCleanupStream(identity);
}

const cleanupKeyPattern = new RegExp(`:${marksCleanupPrefix}.*|:${alertCleanupPrefix}[^:]*`, "s");

/** The stream key that the receiver sees. A cleanup stream uses the key of the stream whose marks or alert it closes. */
export function getPublicStreamKey(key: string): string {
  return key.replace(cleanupKeyPattern, "");
}
