import { buildEventData } from "../event-document.ts";
import type { Message } from "../message.ts";
import { formatStreamName } from "../stream-name.ts";

/** The CloudEvents extension compares sequences as text, so they are padded. 2^53 has 16 digits. */
const sequenceDigits = 16;

/**
 * The event as a structured CloudEvent 1.0. Each stream is one source, so the `sequence` extension gives the order of its events.
 * A pure function of the message: a retry sends the same bytes.
 */
export function serializeCloudEvent(message: Message, stream: string): string {
  const { gitRepo, cluster } = message;
  const isClusterEvent = gitRepo.name === "" && cluster !== undefined;
  const about = isClusterEvent ? cluster : gitRepo;
  return JSON.stringify({
    specversion: "1.0",
    id: message.id,
    source: `/signalman/${encodeUriPath(formatStreamName(message, stream))}`,
    type: `dev.signalman.${message.event}`,
    subject: `${about.namespace}/${about.name}`,
    time: new Date(message.createdMs).toISOString(),
    sequence: String(message.sequence).padStart(sequenceDigits, "0"),
    datacontenttype: "application/json",
    data: buildEventData(message),
  });
}

/** Encodes a path by RFC 3986, including the characters that would end it ("?" and "#"). */
function encodeUriPath(text: string): string {
  return text.split("/").map(encodeSegment).join("/");
}

/** RFC 3986 allows ":" in a path segment, but `encodeURIComponent` encodes it. */
function encodeSegment(segment: string): string {
  return encodeURIComponent(segment.toWellFormed()).replaceAll("%3A", ":");
}
