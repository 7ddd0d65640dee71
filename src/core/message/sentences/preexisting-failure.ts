import { adoptFailure } from "../../verdict/failures/blame.ts";
import type { Message } from "../message.ts";
import type { Sentence } from "./sentence.ts";
import { formatTimeAndDay } from "./names.ts";
import { type ShownVerdict, formatVerdictLabel, verdictTexts } from "./verdict-labels.ts";
import { uncapitalize } from "../../text/letter-case.ts";
import { type SourceTerms, gitTerms } from "../../fleet/helm-op.ts";
import { stripCauseTime } from "./cause-text.ts";

// Commit A breaks an app, and the unrelated commit B arrives while the app still fails. For B, the failure is pre-existing
// (`standingSinceMs` is set), so B's texts say "failing since ..., before this commit". If B's message also has to report the
// outcome of A, it lists A in `blamed`, and A's texts show an ordinary failure.

/** A failure that the message's commit did not cause. */
export interface PreexistingFailureInfo {
  /** Absent if only the failure of one bundle is known. */
  readonly sinceMs?: number | undefined;
  readonly beganLater?: true | undefined;
  /** The state of the commit's own change. "open" means that it is not known yet. */
  readonly change: "none" | "open" | "heldBack" | "deployed";
}

/** undefined if the failure is the commit's own. */
export function findPreexistingFailure({
  rollout: { failure, changed, applied },
  blamed,
}: Message): PreexistingFailureInfo | undefined {
  if (failure?.standingSinceMs === undefined) return undefined;
  const time = { sinceMs: failure.standingSinceMs, ...(failure.beganLater && { beganLater: failure.beganLater }) };
  // The problem began after the commit arrived, and no change of the commit is unhealthy.
  if (failure.beganLater === true && failure.hasOpenChange !== true) return { ...time, change: "none" };
  // While Fleet cannot apply the repository or update a bundle, nothing is known of the commit's own changes.
  const isUnapplied = !applied || failure.kind === "bundle";
  const reportsReplacedChanges = blamed !== undefined;
  if (isUnapplied || failure.hasOpenChange === true || reportsReplacedChanges) return { ...time, change: "open" };
  if (failure.holdsChangeBack === true) return { ...time, change: "heldBack" };
  return { ...time, change: changed ? "deployed" : "none" };
}

/** Its label reads `No changes; failing since 12:03 UTC on 23 Nov, before this commit`. */
export function getPreexistingVerdict(
  { sinceMs, beganLater, change }: PreexistingFailureInfo,
  terms = gitTerms,
): Required<ShownVerdict> {
  const times = [sinceMs !== undefined && formatTimeAndDay(sinceMs), beganLater !== true && `before this ${terms.commit}`];
  const since = `since ${times.filter(Boolean).join(", ")}`;
  const failing = `${uncapitalize(verdictTexts.failingSince.label)} ${since}`;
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
export function findBlamedCommit(message: Message): string | undefined {
  const { rollout, commit, blamed = [] } = message;
  return findPreexistingFailure(message) === undefined ? commit : blamed.find((it) => it === rollout.failure?.causeCommit);
}

/** Rewords the sentence about a failure so that it does not blame a commit for a pre-existing failure. */
export function removeBlame(message: Message, sentence: Sentence, terms?: SourceTerms): Sentence {
  const preexisting = findPreexistingFailure(message);
  if (preexisting === undefined) return sentence;
  const prefix = formatVerdictLabel(getPreexistingVerdict(preexisting, terms));
  const plain = sentence.isPrefixCause === true ? { plainPrefix: undefined } : { remark: prefix };
  return { ...sentence, prefix, ...plain, cause: sentence.cause && stripCauseTime(sentence.cause) };
}

/** The message from the view of `commit`. For a commit that is blamed for a pre-existing failure, it is an ordinary failure. */
export function viewAsCommit(commit: string, message: Message): Message {
  return message.blamed?.includes(commit) === true ? viewAsOwnFailure(message) : message;
}

export function viewAsOwnFailure(message: Message): Message {
  const { rollout } = message;
  if (rollout.failure === null) return message;
  return { ...message, rollout: { ...rollout, failure: adoptFailure(rollout.failure) } };
}

/** True if `commit` is blamed for the pre-existing failure only because it arrived together with the commit that caused it. */
export function isBeforeCause(commit: string, { rollout, blamed = [] }: Message): boolean {
  return blamed.includes(commit) && commit !== rollout.failure?.causeCommit;
}
