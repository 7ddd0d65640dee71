import { adopted } from "../../verdict/failures/blame.ts";
import type { Message } from "../message.ts";
import type { Sentence } from "./sentence.ts";
import { dayMinute } from "./names.ts";
import { type ShownVerdict, labelOf, verdictWords } from "./verdict-words.ts";
import { lowered } from "../../text/letter-case.ts";
import { type Terms, gitTerms } from "../../fleet/helm-op.ts";
import { withoutTime } from "./cause-text.ts";

/** A failure that the message's commit did not cause. */
export interface StandingFailure {
  /** Absent if only the failure of one bundle is known. */
  readonly sinceMs?: number | undefined;
  readonly beganLater?: true | undefined;
  /** What became of the commit's own change. "open": that is not known yet. */
  readonly change: "none" | "open" | "heldBack" | "deployed";
}

/** undefined if the failure is the commit's own. */
export function standingFailureIn({ rollout: { failure, changed, applied }, blamed }: Message): StandingFailure | undefined {
  if (failure?.standingSinceMs === undefined) return undefined;
  const time = { sinceMs: failure.standingSinceMs, ...(failure.beganLater && { beganLater: failure.beganLater }) };
  if (failure.beganLater === true && failure.hasOpenChange !== true) return { ...time, change: "none" };
  // While Fleet cannot apply the repository, nothing is known of the commit's own changes.
  if (!applied || failure.kind === "bundle" || failure.hasOpenChange === true || blamed !== undefined)
    return { ...time, change: "open" };
  if (failure.holdsChangeBack === true) return { ...time, change: "heldBack" };
  return { ...time, change: changed ? "deployed" : "none" };
}

/** Its label reads `No changes; failing since 12:03 UTC on 23 Nov, before this commit`. */
export function standingVerdict({ sinceMs, beganLater, change }: StandingFailure, terms = gitTerms): Required<ShownVerdict> {
  const times = [sinceMs !== undefined && dayMinute(sinceMs), beganLater !== true && `before this ${terms.commit}`];
  const since = `since ${times.filter(Boolean).join(", ")}`;
  const failing = `${lowered(verdictWords.failingSince.label)} ${since}`;
  switch (change) {
    case "open":
      return { kind: "failingSince", rest: ` ${since}` };
    case "none":
      return { kind: "unchangedBesideFailure", rest: `; ${failing}` };
    case "heldBack":
      return { kind: "heldBackByFailure", rest: `; ${failing}` };
    case "deployed":
      return { kind: "deployedBesideFailure", rest: `; ${terms.source} ${failing}` };
  }
}

/** The commit that the message blames for its failure; undefined if the failure is older than the message's commits. */
export function failedCommit(message: Message): string | undefined {
  const { rollout, commit, blamed = [] } = message;
  return standingFailureIn(message) === undefined ? commit : blamed.find((it) => it === rollout.failure?.causeCommit);
}

/** The sentence about a failure, changed so that it does not blame a commit for an older failure. */
export function withoutBlame(message: Message, sentence: Sentence, terms?: Terms): Sentence {
  const standing = standingFailureIn(message);
  if (standing === undefined) return sentence;
  const opening = labelOf(standingVerdict(standing, terms));
  const plain = sentence.isOpeningCause === true ? { plainOpening: undefined } : { remark: opening };
  return { ...sentence, opening, ...plain, cause: sentence.cause && withoutTime(sentence.cause) };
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
