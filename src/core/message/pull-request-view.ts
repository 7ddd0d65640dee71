import type { Message, NamedPullRequest } from "./message.ts";
import { asSeenBy } from "./standing-failure.ts";

/** The message as it concerns one of its pull requests: whether that one changed something, and with whom it shares the outcome. */
export function asSeenByPullRequest(
  { mergeCommit, part, sharedWith }: Pick<NamedPullRequest, "mergeCommit" | "part" | "sharedWith">,
  message: Message,
): Message {
  const changed = part === undefined ? message.rollout.changed : part === "own";
  const seen = { ...message, rollout: { ...message.rollout, changed }, sharedWith };
  return part === "none" ? { ...seen, blamed: undefined } : asSeenBy(mergeCommit, seen);
}

/** ` (in one rollout with #6)`, or "". */
export function sharing(sharedWith: string | undefined): string {
  return sharedWith === undefined ? "" : ` (in one rollout with ${sharedWith})`;
}
