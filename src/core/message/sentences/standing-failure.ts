import { adopted } from "../../verdict/failures/blame.ts";
import type { Message } from "../message.ts";
import type { Sentence } from "./sentence.ts";
import { dayMinute } from "./names.ts";

/** `No changes; failing since 12:03 UTC on 23 Nov, before this commit`. "" if the failure is the commit's own. */
export function standingOpening({ rollout: { failure, changed, applied }, blamed }: Message): string {
  if (failure?.standingSinceMs === undefined) return "";
  const since = `since ${dayMinute(failure.standingSinceMs)}${failure.beganLater === true ? "" : ", before this commit"}`;
  if (failure.beganLater === true && failure.hasOpenChange !== true) return `No changes; failing ${since}`;
  // While Fleet cannot apply the repository, nothing is known of the commit's own changes.
  if (!applied || failure.kind === "bundle" || failure.hasOpenChange === true || blamed !== undefined) return `Failing ${since}`;
  if (failure.holdsChangeBack === true) return `Held back; failing ${since}`;
  return changed ? `Change deployed; other parts failing ${since}` : `No changes; failing ${since}`;
}

/** The commit that the message blames for its failure; undefined if the failure is older than the message's commits. */
export function failedCommit(message: Message): string | undefined {
  const { rollout, commit, blamed = [] } = message;
  return standingOpening(message) === "" ? commit : blamed.find((it) => it === rollout.failure?.causeCommit);
}

/** The sentence about a failure, changed so that it does not blame a commit for an older failure. */
export function withoutBlame(message: Message, sentence: Sentence): Sentence {
  const opening = standingOpening(message);
  return opening === "" ? sentence : { ...sentence, opening, reason: sentence.reason?.replace(/ since \d\d:\d\d UTC/, "") ?? "" };
}

/** The message from the view of `commit`. A commit that is blamed for a standing failure sees an ordinary failure. */
export function asSeenBy(commit: string, message: Message): Message {
  return message.blamed?.includes(commit) === true ? asOwnFailure(message) : message;
}

export function asOwnFailure(message: Message): Message {
  const { rollout } = message;
  if (rollout.failure === null) return message;
  return { ...message, rollout: { ...rollout, failure: adopted(rollout.failure) } };
}

/** True if `commit` is blamed for the standing failure only because it came in with the commit that caused the failure. */
export function isBeforeCause(commit: string, { rollout, blamed = [] }: Message): boolean {
  return blamed.includes(commit) && commit !== rollout.failure?.causeCommit;
}
