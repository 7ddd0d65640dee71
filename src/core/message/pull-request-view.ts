import type { EntryState } from "../pull-requests/entry-state.ts";
import { isEntrySuccessful } from "../pull-requests/ledger.ts";
import type { CommitResult, Message, MessageRollout, NamedPullRequest } from "./message.ts";
import { formatNameList } from "./sentences/names.ts";
import { type Sentence, parseOptionalCause } from "./sentences/sentence.ts";
import { viewAsOwnFailure } from "./sentences/preexisting-failure.ts";
import { verdictTexts } from "./sentences/verdict-labels.ts";
import { stalledText } from "./sentences/failure-sentence.ts";

/** Every pull request that the message reports on. */
export function listAffectedPullRequests({ pullRequests, alsoAffected = [] }: Message): readonly NamedPullRequest[] {
  return [...pullRequests, ...alsoAffected];
}

/** The message from the view of one pull request: whether that pull request changed something, and is blamed for the failure. */
export function viewAsPullRequest({ impact, state }: Pick<NamedPullRequest, "impact" | "state">, message: Message): Message {
  const changed = impact === undefined ? message.rollout.changed : impact === "own";
  const view = { ...message, rollout: { ...message.rollout, changed }, sharedWith: formatLandingNames(state?.sharedWith) };
  if (state?.status === "failed") return viewAsOwnFailure(view);
  // A pull request that did not change the target shares no blame for a pre-existing failure.
  return impact === "none" ? { ...view, blamed: undefined } : view;
}

/** The result that a mark shows for an entry's state while the rollout is in `phase`; undefined if the mark stays as it is. */
export function toCommitResult(
  state: EntryState,
  { phase }: Pick<MessageRollout, "phase"> = { phase: "ready" },
): Omit<CommitResult, "commit"> | undefined {
  const { status, rollback } = state;
  if (isEntrySuccessful(state)) return { result: phase === "ready" ? "deployed" : "ran" };
  if (status === "failed" || status === "heldUp") return phase === "failed" ? { result: "failed" } : undefined;
  if (status === "rolledBack") return phase === "ready" && rollback?.how === "rollback" ? { result: status } : undefined;
  if (status === "reverted") return { result: status, by: formatLandingNames(state.by) };
  if (status === "unconfirmed") return { result: status, reason: state.reason };
  return status === "changed" ? { result: "replaced", by: formatLandingNames(state.by) } : undefined;
}

/** The status of a change that is blocked by the landings or apps in `by`, or else by a failed Job. */
export function buildBlockedSentence({ by, jobError, isStalled }: Pick<EntryState, "by" | "jobError" | "isStalled">): Sentence {
  const { label } = verdictTexts.heldUp;
  if (isStalled === true) return { prefix: `${label} because ${stalledText}` };
  if (by === undefined) return { prefix: `${label} because Fleet cannot apply commits`, cause: parseOptionalCause(jobError) };
  const why = jobError === undefined ? "failed in the same rollout" : "Fleet cannot apply";
  return { prefix: `${label} by ${formatLandingNames(by)}, which ${why}`, cause: parseOptionalCause(jobError) };
}

/** Lists landings: `#6, 4f2a91c`. The names are plain, so they need no escaping. */
export function formatLandingNames(names: readonly string[] | undefined): string | undefined {
  return names && formatNameList(names, names.length);
}

/** ` (in one rollout with #6)`, or "". */
export function formatSharedWith(sharedWith: string | undefined): string {
  return sharedWith === undefined ? "" : ` (in one rollout with ${sharedWith})`;
}

/** The message's pull requests. If the message names only some apps, the pull requests of the other apps are omitted. */
export function listOwnPullRequests({ pullRequests, apps }: Message): readonly NamedPullRequest[] {
  return pullRequests.filter((it) => apps?.landings?.includes(it.number) ?? true);
}
