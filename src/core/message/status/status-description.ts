import { limits } from "../../limits.ts";
import { errorLine } from "../errors/error-text.ts";
import { degradedSentence, driftText, failureCause, failureSentence } from "../sentences/failure-sentence.ts";
import type { CommitResult, Message, MessageRollout, OwnStatus } from "../message.ts";
import { shortSha } from "../sentences/names.ts";
import { countReady, offlineText, progress } from "../sentences/progress.ts";
import { heldUpSentence, sharedWithText } from "../pull-request-view.ts";
import { type Sentence, writeSentence } from "../sentences/sentence.ts";
import { asSeenBy, isBeforeCause, standingFailureIn, withoutBlame } from "../sentences/standing-failure.ts";
import { withoutEmoji } from "./without-emoji.ts";
import { verdictWords } from "../sentences/verdict-words.ts";
import { deployedWithText } from "../../released/status-words.ts";
import { lowered } from "../../text/letter-case.ts";
import type { GitRepoCounts } from "../../verdict/rollout.ts";
import { type UnconfirmedReason, explainUnconfirmed } from "../../pull-requests/unconfirmed.ts";

/** The content of a commit status: its state, and one line of at most `limits.statusDescriptionMax` code points. */
export interface CommitState {
  readonly state: "pending" | "success" | "failure" | "error";
  readonly description: string;
}

/** The status on `message.commit`. For GitRepoRolledBack that is the newer commit, which was rolled back. */
export function statusDescription(message: Message): CommitState {
  const own = message.gate?.[0] ?? ownStatusOn(message.commit, message);
  if (own !== undefined) return own;
  const { rollout } = message;
  const { gitRepos } = rollout;
  switch (message.event) {
    case "GitRepoAdded":
    case "GitRepoDeploying":
    case "GitRepoWaiting":
      return commitState("pending", gitRepos === undefined ? progress(rollout) : groupProgress(gitRepos));
    case "GitRepoReady":
      return commitState(
        "success",
        gitRepos === undefined
          ? shared(deployed(message), message)
          : { opening: `${groupProgress(gitRepos).opening}${offlineText(rollout)}` },
      );
    case "GitRepoFailed":
      return commitState(
        "failure",
        heldUpByJob(message) ??
          shared(
            withoutBlame(message, gitRepos === undefined ? failureSentence(rollout) : groupFailure(gitRepos, rollout)),
            message,
          ),
      );
    case "GitRepoDegraded":
      return commitState("failure", withoutBlame(message, degradedSentence(rollout)));
    case "GitRepoRolledBack":
      return commitState("failure", { opening: rolledBack(message) });
    case "GitRepoRemoved":
      return commitState("error", { opening: "GitRepo deleted before this commit was deployed" });
    default:
      // The schema refuses the other events for every destination that shows a status.
      throw new Error(`${message.event} has no commit status`);
  }
}

/** "Blocked by …" if Fleet's Job fails for this commit as it did for an earlier commit; else undefined. */
function heldUpByJob({ rollout: { failure, gitRepos } }: Message): Sentence | undefined {
  if (failure?.kind !== "job" || failure.standingSinceMs === undefined || failure.causeCommit === undefined || gitRepos)
    return undefined;
  return heldUpSentence({ by: [shortSha(failure.causeCommit)], jobError: errorLine(failure.message) });
}

export function ownStatusOn(commit: string, { own }: Pick<Message, "own">): OwnStatus | undefined {
  return own?.commits.find((it) => it.commit === commit);
}

/** The status for a commit that was replaced before it settled, or is no longer reported. `message` decides its result. */
export function resultDescription({ commit, result, hasFailed, by, reason }: CommitResult, message: Message): CommitState {
  const now = currentShortSha(message);
  const replaced = `Replaced by ${now}`;
  switch (result) {
    case "waiting":
      return commitState("pending", { opening: `${replaced}; waiting for its outcome` });
    case "deployed":
      return commitState("success", { opening: `${deployedWithText(now)} ${onClusters(message, "to")}` });
    case "ran":
      return commitState("success", { opening: `${verdictWords.deployed.label} before ${successorText(message)}` });
    case "failed":
      return failedStatus({ commit, hasFailed: hasFailed === true }, message);
    case "rolledBack":
      return commitState("failure", { opening: rolledBack(message) });
    case "reverted":
    case "replaced":
    case "unconfirmed":
      return lostLinesStatus(result, { by: by ?? now, reason });
    case "leftBehind":
      return commitState("failure", { opening: `Not deployed: Fleet rolled back to ${now}, which failed` });
    case "rewritten":
    case "switched":
      return leftStatus(result, now);
    case "unrelated":
      return commitState("error", {
        opening: `${replaced}; cannot determine whether it contains this commit`,
      });
    case "removed":
      return commitState("error", { opening: "GitRepo deleted before this commit was deployed" });
    case "gone":
      return commitState("success", { opening: verdictWords.switched.label });
    case "crowdedOut":
      return commitState("pending", {
        opening: `${replaced}; more than ${limits.replacedMax} commits are pending. See the newest commit for the outcome`,
      });
    case "unreported":
      return commitState("error", { opening: verdictWords.unreported.label });
  }
}

/** The status of a replaced commit while the commit that replaced it fails. `hasFailed`: see `CommitResult.hasFailed`. */
function failedStatus({ commit, hasFailed }: { commit: string; hasFailed: boolean }, message: Message): CommitState {
  const now = currentShortSha(message);
  const hasOnlyDrifted = message.rollout.failure?.isDrift === true && !hasFailed;
  if (hasOnlyDrifted) return commitState("failure", { opening: `${deployedWithText(now)}, then ${driftText(message.rollout)}` });
  const showsStandingFailure = standingFailureIn(message) !== undefined && (hasFailed || !isBeforeCause(commit, message));
  if (showsStandingFailure) return statusDescription(asSeenBy(commit, message));
  return commitState("failure", {
    opening: hasFailed ? `Rollout failed; replaced by ${now}` : `${now}, which contains this commit, failed`,
  });
}

/** The commit that Fleet has now. In a GitRepoRolledBack, `commit` is the commit that Fleet has left. */
function currentShortSha({ rolledBackTo, commit }: Message): string {
  return shortSha(rolledBackTo || commit);
}

/** The status of a commit whose change was undone, or is not known to run. */
export function lostLinesStatus(
  result: "reverted" | "replaced" | "unconfirmed",
  { by, reason }: { readonly by: string; readonly reason: UnconfirmedReason | undefined },
): CommitState {
  const { reverted, failed, replaced, unconfirmed } = verdictWords;
  if (result === "reverted") return commitState("failure", { opening: `${reverted.label} by ${by}` });
  if (result === "replaced")
    return commitState("failure", { opening: `${failed.label}, then ${lowered(replaced.label)} by ${by}` });
  return commitState("error", { opening: `${unconfirmed.label}: ${explainUnconfirmed(reason)}` });
}

/** The status of a commit that Fleet has left after a force-push, or for another branch or pin. */
export function leftStatus(result: "rewritten" | "switched", now: string): CommitState {
  const why =
    result === "rewritten" ? `history was rewritten to ${now}` : `Fleet switched to ${now}, which does not contain this commit`;
  return commitState("error", { opening: `Not deployed: ${why}` });
}

function successorText({ event, commit }: Message): string {
  if (event === "GitRepoRemoved") return "the GitRepo was deleted";
  return `${shortSha(commit)}${event === "GitRepoFailed" ? ", which failed" : ""}`;
}

/** `Rolled back to 1d0c3e2 on 40/40 clusters`. */
function rolledBack(message: Message): string {
  return `${verdictWords.rolledBack.label} to ${currentShortSha(message)} ${onClusters(message, "on")}`;
}

function deployed(message: Message): Sentence {
  const { rollout } = message;
  return {
    opening: rollout.changed
      ? `${verdictWords.deployed.label} ${onClusters(message, "to")}`
      : `${verdictWords.unchanged.label}; ${countReady(rollout)}${offlineText(rollout)}`,
  };
}

function shared(sentence: Sentence, { sharedWith }: Message): Sentence {
  return { ...sentence, opening: sentence.opening + sharedWithText(sharedWith) };
}

function onClusters({ rollout: { clusters, gitRepos } }: Message, preposition: "to" | "on"): string {
  if (gitRepos !== undefined) return `in ${gitRepos.ready}/${gitRepos.total} GitRepos${offlineText({ clusters })}`;
  return `${preposition} ${clusters.ready}/${clusters.total} clusters${offlineText({ clusters })}`;
}

export function commitState(state: CommitState["state"], sentence: Sentence): CommitState {
  return { state, description: withoutEmoji(writeSentence(sentence, limits.statusDescriptionMax)) };
}

/** `198/200 GitRepos deployed, 2 waiting: pay, shop`. Shows names only if all fit, because each change costs a new status. */
function groupProgress({ total, ready, failed, waitingNames }: GitRepoCounts): Sentence {
  const opening = `${ready}/${total} GitRepos deployed`;
  const waiting = total - ready - failed;
  if (waiting === 0) return { opening };
  return { opening: `${opening}, ${waiting} waiting`, ...(waiting <= waitingNames.length && { names: waitingNames }) };
}

/** `2/200 GitRepos failed: pay, shop: image not found`. */
function groupFailure({ total, failed, failedNames }: GitRepoCounts, { failure }: MessageRollout): Sentence {
  const cause = failure === null ? undefined : failureCause(failure);
  return { opening: `${failed}/${total} GitRepos failed`, names: failedNames, count: failed, cause };
}
