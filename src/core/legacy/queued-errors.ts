import type { StreamState } from "../delivery/stream/stream.ts";
import type { Message } from "../message/message.ts";
import { toPublicMessage } from "../message/public/public-message.ts";

type UnsentMessages = Pick<StreamState, "queue" | "unanswered">;

/**
 * Releases up to 0.6.0 quoted values that a chart had read with `lookup`. A message does not show whether its chart did, so each
 * one that is still to be sent gets the allowlist.
 */
export function redactUnsentMessages({ queue, unanswered }: UnsentMessages): UnsentMessages {
  return { queue: queue.map(redactMessage), unanswered: unanswered && redactMessage(unanswered) };
}

function redactMessage(message: Message): Message {
  const { failure, waitingFor } = message.rollout;
  // A poll or a Job has no access to the clusters' Secrets.
  const isFromCluster =
    failure === null ? waitingFor.some((it) => it.cluster !== "") : ["cluster", "deadline"].includes(failure.kind);
  if (!isFromCluster) return message;
  // The hint would blame the repository's visibility.
  const redacted = toPublicMessage(message, (text) => text);
  // The history keeps its earlier errors too, and never leaves the cluster.
  return { ...redacted, forHistory: message.forHistory };
}
