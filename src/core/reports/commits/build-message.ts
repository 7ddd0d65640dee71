import { isWebhook } from "../../destination/kinds.ts";
import { composeRolloutMessage, toMessageCommitText } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { isPreviewSubject } from "../../delivery/stream/followed-subjects.ts";
import { listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { applyFailureFocus } from "../changes/failure-focus.ts";
import { nameMessageApps, listMessageStages } from "../changes/name-apps.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { listsPullRequests, addPullRequestUpdates } from "../changes/pull-request-updates.ts";
import { computeCommitChange, addBlamedCommits } from "../changes/commit-change.ts";
import { buildAppStatuses } from "./app-statuses.ts";
import type { MessageParams } from "../context.ts";
import { addChangesToMessage } from "../changes/since-last-run.ts";
import { getWaitingTimes } from "../waiting.ts";
import { setHostPages } from "../../message/links/commit-urls.ts";
import { needsPullRequestList } from "../../delivery/stream/received.ts";
import { setAcceptedStages } from "../../message/rule-filter.ts";

/** The message without the parts that need a query to the git host. */
export function buildBaseMessage(params: MessageParams, now: number): Message {
  const { received, admission, event, rolledBackFrom, journal, isRestated, focus } = params;
  const rollout = applyFailureFocus(params.rollout, focus);
  const { epoch, relation, base: previousCommit } = admission;
  const { changed, includesReplaced, isUnchanged } = computeCommitChange(params);
  const isPreexisting = rollout.failure?.standingSinceMs !== undefined;
  // A second message about the commit, which only adds its pull requests, does not report the recovery again.
  const isRecovery = journal.commits.at(-1)?.isRecovery === true && !needsPullRequestList(received, rollout.key.commit);
  const endsFailure = rollout.phase === "ready" && (received.hasOpenFailure || isRecovery);
  // GitRepoRolledBack itself reports the result of the commit that was rolled back.
  const commitResults = params.commitResults.filter((it) => event !== "GitRepoRolledBack" || it.commit !== rolledBackFrom);
  const content = {
    event,
    epoch,
    relation,
    previousCommit,
    rolledBackFrom,
    commitResults,
    mayHaveOutcome: mayHaveReceivedCommit(params),
    isRestated,
    isOnlySlow: event === "GitRepoWaiting" && now < getWaitingTimes(params).longMs,
  };
  const appStatuses = buildAppStatuses(params);
  const composed = composeRolloutMessage({ ...rollout, changed }, { ...content, pullRequests: [] }, now);
  const message: Message = {
    ...setHostPages(params.rule, addOptionalParts(addChangesToMessage(composed, params), params)),
    ...(isPreexisting && includesReplaced && { blamed: [] }),
    ...(endsFailure && { endsFailure }),
    ...(focus && { failing: focus.failing }),
    ...(params.pullRequestsPending && { pullRequestsPending: true }),
    ...(isUnchanged && { isUnchanged }),
    ...(appStatuses && { own: appStatuses }),
  };
  // Only `when` and an event's data have the stages, so other destinations need not store them.
  const readsStages =
    params.rule.when !== null || getDestinationTraits(params.rule.config.type).repeatsMessage || isWebhook(params.rule.config);
  return readsStages ? setAcceptedStages(params.rule, message, listMessageStages(message, params)) : message;
}

/** Adds the parts that only some destinations show. The others need not store them. */
function addOptionalParts(message: Message, params: MessageParams): Message {
  const { config } = params.rule;
  const remedies = getDestinationTraits(config.type).keepsRow ? selectRemedies(params.rollout) : undefined;
  const namesApps = isWebhook(config) ? config.format === "template" : isPreviewSubject(params.stream.identity.subject);
  return {
    ...message,
    ...(remedies && { rollout: { ...message.rollout, remedies } }),
    ...(namesApps && { apps: nameMessageApps(message, params) }),
  };
}

/** Keeps the advice for the bundle whose cause the row quotes. Advice for another bundle would read as a fix for that cause. */
function selectRemedies({ remedies, failure, waitingFor }: Rollout): Rollout["remedies"] {
  const { bundle } = (failure === null ? waitingFor[0] : failure.clusters[0]) ?? {};
  const forBundle = remedies?.filter((it) => it.bundle === bundle);
  return forBundle?.length === 0 ? undefined : forBundle;
}

/** Completes the base message from git history. null: a git query is pending. */
export function addGitDetails(params: MessageParams, base: Message, graph: CommitGraph): Message | null {
  const hasPullRequestList = listsPullRequests(params);
  const message = hasPullRequestList ? addPullRequestUpdates(params, base, graph) : base;
  const text = graph.commitText?.(base.commit);
  // The commit's text is fetched with the ledger's landings. If this process has not fetched those, query them only for the text.
  const isTextMissing =
    hasPullRequestList &&
    base.event !== "GitRepoDegraded" &&
    text === null &&
    !getDestinationTraits(params.rule.config.type).keepsRow;
  if (isTextMissing && graph.landings("", base.commit) === "unknownYet") return null;
  return message && addBlamedCommits(params, { ...message, ...(text && { commitText: toMessageCommitText(text) }) }, graph);
}

/** True if the receiver may have received the commit, and so perhaps its outcome, even from a partly delivered message. */
function mayHaveReceivedCommit({ received, rollout }: MessageParams): boolean {
  return listPossiblePositions(received).some((it) => it.commit === rollout.key.commit);
}
