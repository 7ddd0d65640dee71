import type { EntryState } from "../pull-requests/entry-state.ts";
import { isGreen } from "../pull-requests/ledger.ts";
import type { CommitResult, Message, MessageRollout, NamedPullRequest } from "./message.ts";
import { listNames } from "./sentences/names.ts";
import { type Sentence, causeIn } from "./sentences/sentence.ts";
import { asOwnFailure } from "./sentences/standing-failure.ts";
import { verdictWords } from "./sentences/verdict-words.ts";
import { stalledText } from "./sentences/failure-sentence.ts";

/** Every pull request that the message reports on. */
export function concernedBy({ pullRequests, alsoConcerned = [] }: Message): readonly NamedPullRequest[] {
  return [...pullRequests, ...alsoConcerned];
}

/** The message from the view of one pull request: whether that pull request changed something, and is blamed for the failure. */
export function asSeenByPullRequest({ impact, state }: Pick<NamedPullRequest, "impact" | "state">, message: Message): Message {
  const changed = impact === undefined ? message.rollout.changed : impact === "own";
  const seen = { ...message, rollout: { ...message.rollout, changed }, sharedWith: namesText(state?.sharedWith) };
  if (state?.word === "failed") return asOwnFailure(seen);
  return impact === "none" ? { ...seen, blamed: undefined } : seen;
}

/** The result that a mark shows for an entry's state while the rollout is in `phase`; undefined if the mark stays as it is. */
export function resultOfState(
  state: EntryState,
  { phase }: Pick<MessageRollout, "phase"> = { phase: "ready" },
): Omit<CommitResult, "commit"> | undefined {
  const { word, departure } = state;
  if (isGreen(state)) return { result: phase === "ready" ? "deployed" : "ran" };
  if (word === "failed" || word === "heldUp") return phase === "failed" ? { result: "failed" } : undefined;
  if (word === "rolledBack") return phase === "ready" && departure?.how === "rollback" ? { result: word } : undefined;
  if (word === "reverted") return { result: word, by: namesText(state.by) };
  if (word === "unconfirmed") return { result: word, reason: state.reason };
  return word === "changed" ? { result: "replaced", by: namesText(state.by) } : undefined;
}

/** The status of a change that the landings or apps in `by` hold up, or else a failed Job. */
export function heldUpSentence({ by, jobError, isStalled }: Pick<EntryState, "by" | "jobError" | "isStalled">): Sentence {
  const { label } = verdictWords.heldUp;
  if (isStalled === true) return { opening: `${label} because ${stalledText}` };
  if (by === undefined) return { opening: `${label} because Fleet cannot apply commits`, cause: causeIn(jobError) };
  const why = jobError === undefined ? "failed in the same rollout" : "Fleet cannot apply";
  return { opening: `${label} by ${namesText(by)}, which ${why}`, cause: causeIn(jobError) };
}

/** Lists landings: `#6, 4f2a91c`. The names are plain, so they need no escaping. */
export function namesText(names: readonly string[] | undefined): string | undefined {
  return names && listNames(names, names.length);
}

/** ` (in one rollout with #6)`, or "". */
export function sharedWithText(sharedWith: string | undefined): string {
  return sharedWith === undefined ? "" : ` (in one rollout with ${sharedWith})`;
}

/** The message's pull requests. If the message names only some apps, the pull requests of the other apps are left out. */
export function ownPullRequests({ pullRequests, apps }: Message): readonly NamedPullRequest[] {
  return pullRequests.filter((it) => apps?.landings?.includes(it.number) !== false);
}
