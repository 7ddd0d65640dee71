import { limits } from "../../limits.ts";
import { summarizeError } from "../errors/error-text.ts";
import { buildDegradedSentence, formatDrift, getFailureCause, buildFailureSentence } from "../sentences/failure-sentence.ts";
import type { CommitResult, Message, MessageRollout, OwnStatus } from "../message.ts";
import { shortenSha } from "../sentences/names.ts";
import { formatReadyCount, formatOfflineSuffix, buildProgressSentence } from "../sentences/progress.ts";
import { buildBlockedSentence, formatSharedWith } from "../pull-request-view.ts";
import { type Sentence, formatSentence } from "../sentences/sentence.ts";
import { viewAsCommit, isBeforeCause, findPreexistingFailure, removeBlame } from "../sentences/preexisting-failure.ts";
import { stripEmoji } from "./strip-emoji.ts";
import { verdictTexts } from "../sentences/verdict-labels.ts";
import { formatDeployedWith } from "../../released/status-texts.ts";
import { uncapitalize } from "../../text/letter-case.ts";
import type { GitRepoCounts } from "../../verdict/rollout.ts";
import { type UnconfirmedReason, explainUnconfirmed } from "../../pull-requests/unconfirmed.ts";

/** The content of a commit status: its state, and one line of at most `limits.statusDescriptionMax` code points. */
export interface CommitState {
  readonly state: "pending" | "success" | "failure" | "error";
  readonly description: string;
}

/** The status on `message.commit`. For GitRepoRolledBack that is the newer commit, which was rolled back. */
export function buildCommitStatus(message: Message): CommitState {
  const own = message.gate?.[0] ?? findOwnStatus(message.commit, message);
  if (own !== undefined) return own;
  const { rollout } = message;
  const { gitRepos } = rollout;
  switch (message.event) {
    case "GitRepoAdded":
    case "GitRepoDeploying":
    case "GitRepoWaiting":
      return toCommitState("pending", gitRepos === undefined ? buildProgressSentence(rollout) : describeGroupProgress(gitRepos));
    case "GitRepoReady":
      return toCommitState(
        "success",
        gitRepos === undefined
          ? appendSharedWith(describeDeployed(message), message)
          : { prefix: `${describeGroupProgress(gitRepos).prefix}${formatOfflineSuffix(rollout)}` },
      );
    case "GitRepoFailed":
      return toCommitState("failure", describeBlockedByJob(message) ?? describeFailed(message));
    case "GitRepoDegraded":
      return toCommitState("failure", removeBlame(message, buildDegradedSentence(rollout)));
    case "GitRepoRolledBack":
      return toCommitState("failure", { prefix: describeRolledBack(message) });
    case "GitRepoRemoved":
      return toCommitState("error", { prefix: "GitRepo deleted before this commit was deployed" });
    default:
      // The schema rejects the other events for every destination that shows a status.
      throw new Error(`${message.event} has no commit status`);
  }
}

function describeFailed(message: Message): Sentence {
  const { rollout } = message;
  const sentence =
    rollout.gitRepos === undefined ? buildFailureSentence(rollout) : describeGroupFailure(rollout.gitRepos, rollout);
  return appendSharedWith(removeBlame(message, sentence), message);
}

/** "Blocked by …" if Fleet's Job fails for this commit as it did for an earlier commit; else undefined. */
function describeBlockedByJob({ rollout: { failure, gitRepos } }: Message): Sentence | undefined {
  const isPreexistingJobFailure = failure?.kind === "job" && failure.standingSinceMs !== undefined;
  // The status of a group of GitRepos counts its failed GitRepos instead.
  if (!isPreexistingJobFailure || failure.causeCommit === undefined || gitRepos) return undefined;
  return buildBlockedSentence({ by: [shortenSha(failure.causeCommit)], jobError: summarizeError(failure.message) });
}

export function findOwnStatus(commit: string, { own }: Pick<Message, "own">): OwnStatus | undefined {
  return own?.commits.find((it) => it.commit === commit);
}

/** The status for a commit that was replaced before it settled, or is no longer reported. `message` decides its result. */
export function buildResultStatus({ commit, result, hasFailed, by, reason }: CommitResult, message: Message): CommitState {
  const currentSha = getCurrentShortSha(message);
  const replaced = `Replaced by ${currentSha}`;
  switch (result) {
    case "waiting":
      return toCommitState("pending", { prefix: `${replaced}; waiting for its outcome` });
    case "deployed":
      return toCommitState("success", { prefix: `${formatDeployedWith(currentSha)} ${formatReadyClusters(message, "to")}` });
    case "ran":
      return toCommitState("success", { prefix: `${verdictTexts.deployed.label} before ${describeSuccessor(message)}` });
    case "failed":
      return buildFailedStatus({ commit, hasFailed: hasFailed === true }, message);
    case "rolledBack":
      return toCommitState("failure", { prefix: describeRolledBack(message) });
    case "reverted":
    case "replaced":
    case "unconfirmed":
      return buildLostChangeStatus(result, { by: by ?? currentSha, reason });
    case "leftBehind":
      return toCommitState("failure", { prefix: `Not deployed: Fleet rolled back to ${currentSha}, which failed` });
    case "rewritten":
    case "switched":
      return buildAbandonedStatus(result, currentSha);
    case "unrelated":
      return toCommitState("error", {
        prefix: `${replaced}; cannot determine whether it contains this commit`,
      });
    case "removed":
      return toCommitState("error", { prefix: "GitRepo deleted before this commit was deployed" });
    case "gone":
      return toCommitState("success", { prefix: verdictTexts.switched.label });
    case "crowdedOut":
      return toCommitState("pending", {
        prefix: `${replaced}; more than ${limits.replacedMax} commits are pending. See the newest commit for the outcome`,
      });
    case "unreported":
      return toCommitState("error", { prefix: verdictTexts.unreported.label });
  }
}

/** The status of a replaced commit while the commit that replaced it is failing. `hasFailed`: see `CommitResult.hasFailed`. */
function buildFailedStatus({ commit, hasFailed }: { commit: string; hasFailed: boolean }, message: Message): CommitState {
  const currentSha = getCurrentShortSha(message);
  const hasOnlyDrifted = message.rollout.failure?.isDrift === true && !hasFailed;
  if (hasOnlyDrifted)
    return toCommitState("failure", { prefix: `${formatDeployedWith(currentSha)}, then ${formatDrift(message.rollout)}` });
  // A commit that is blamed only because it arrived with the cause, and did not fail itself, gets the general text below.
  const showsPreexistingFailure = findPreexistingFailure(message) !== undefined && (hasFailed || !isBeforeCause(commit, message));
  if (showsPreexistingFailure) return buildCommitStatus(viewAsCommit(commit, message));
  return toCommitState("failure", {
    prefix: hasFailed ? `Rollout failed; replaced by ${currentSha}` : `${currentSha}, which contains this commit, failed`,
  });
}

/** Fleet's current commit. In a GitRepoRolledBack, `commit` is the commit that was rolled back. */
function getCurrentShortSha({ rolledBackTo, commit }: Message): string {
  return shortenSha(rolledBackTo || commit);
}

/** The status of a commit whose change was undone, or is not known to be running. */
export function buildLostChangeStatus(
  result: "reverted" | "replaced" | "unconfirmed",
  { by, reason }: { readonly by: string; readonly reason: UnconfirmedReason | undefined },
): CommitState {
  const { reverted, failed, replaced, unconfirmed } = verdictTexts;
  if (result === "reverted") return toCommitState("failure", { prefix: `${reverted.label} by ${by}` });
  if (result === "replaced")
    return toCommitState("failure", { prefix: `${failed.label}, then ${uncapitalize(replaced.label)} by ${by}` });
  return toCommitState("error", { prefix: `${unconfirmed.label}: ${explainUnconfirmed(reason)}` });
}

/** The status of a commit that Fleet abandoned after a force-push, or for another branch or pin. */
export function buildAbandonedStatus(result: "rewritten" | "switched", currentSha: string): CommitState {
  const why =
    result === "rewritten"
      ? `history was rewritten to ${currentSha}`
      : `Fleet switched to ${currentSha}, which does not contain this commit`;
  return toCommitState("error", { prefix: `Not deployed: ${why}` });
}

function describeSuccessor({ event, commit }: Message): string {
  if (event === "GitRepoRemoved") return "the GitRepo was deleted";
  return `${shortenSha(commit)}${event === "GitRepoFailed" ? ", which failed" : ""}`;
}

/** `Rolled back to 1d0c3e2 on 40/40 clusters`. */
function describeRolledBack(message: Message): string {
  return `${verdictTexts.rolledBack.label} to ${getCurrentShortSha(message)} ${formatReadyClusters(message, "on")}`;
}

function describeDeployed(message: Message): Sentence {
  const { rollout } = message;
  return {
    prefix: rollout.changed
      ? `${verdictTexts.deployed.label} ${formatReadyClusters(message, "to")}`
      : `${verdictTexts.unchanged.label}; ${formatReadyCount(rollout)}${formatOfflineSuffix(rollout)}`,
  };
}

function appendSharedWith(sentence: Sentence, { sharedWith }: Message): Sentence {
  return { ...sentence, prefix: sentence.prefix + formatSharedWith(sharedWith) };
}

function formatReadyClusters({ rollout: { clusters, gitRepos } }: Message, preposition: "to" | "on"): string {
  if (gitRepos !== undefined) return `in ${gitRepos.ready}/${gitRepos.total} GitRepos${formatOfflineSuffix({ clusters })}`;
  return `${preposition} ${clusters.ready}/${clusters.total} clusters${formatOfflineSuffix({ clusters })}`;
}

export function toCommitState(state: CommitState["state"], sentence: Sentence): CommitState {
  return { state, description: stripEmoji(formatSentence(sentence, limits.statusDescriptionMax)) };
}

/** `198/200 GitRepos deployed, 2 waiting: pay, shop`. Shows names only if all fit, because each change costs a new status. */
function describeGroupProgress({ total, ready, failed, waitingNames }: GitRepoCounts): Sentence {
  const prefix = `${ready}/${total} GitRepos deployed`;
  const waiting = total - ready - failed;
  if (waiting === 0) return { prefix };
  return { prefix: `${prefix}, ${waiting} waiting`, ...(waiting <= waitingNames.length && { names: waitingNames }) };
}

/** `2/200 GitRepos failed: pay, shop: image not found`. */
function describeGroupFailure({ total, failed, failedNames }: GitRepoCounts, { failure }: MessageRollout): Sentence {
  const cause = failure === null ? undefined : getFailureCause(failure);
  return { prefix: `${failed}/${total} GitRepos failed`, names: failedNames, count: failed, cause };
}
