import { isWebhook } from "../../destination/kinds.ts";
import { compose, reportedText } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { isPreview } from "../../delivery/stream/followed.ts";
import { possiblePositions } from "../../delivery/stream/receiver-position.ts";
import { traitsOf } from "../../destination/traits.ts";
import { withFocus } from "../changes/failure-focus.ts";
import { appsOfMessage, stagesOfMessage } from "../changes/name-apps.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { isNaming, withNews } from "../changes/pull-request-news.ts";
import { commitChangeOf, withBlame } from "../changes/commit-change.ts";
import { ownStatuses } from "./own-statuses.ts";
import type { Draft } from "../pass.ts";
import { withChanges } from "../changes/since-last-run.ts";
import { waitingTimes } from "../waiting.ts";
import { withPagesOf } from "../../message/links/commit-urls.ts";
import { awaitsList } from "../../delivery/stream/received.ts";
import { withStages } from "../../message/asks-for.ts";

/** The message without the parts that the host must be asked for. */
export function bareMessage(draft: Draft, now: number): Message {
  const { received, admission, event, rolledBackFrom, journal, isRestated, focus } = draft;
  const rollout = withFocus(draft.rollout, focus);
  const { epoch, relation, base: previousCommit } = admission;
  const { changed, isOwed, isUnchanged } = commitChangeOf(draft);
  const isStanding = rollout.failure?.standingSinceMs !== undefined;
  const isRecovery = journal.turns.at(-1)?.isRecovery === true && !awaitsList(received, rollout.key.commit);
  const endsFailure = rollout.phase === "ready" && (received.hasOpenFailure || isRecovery);
  // GitRepoRolledBack itself reports the result of the commit that was rolled back.
  const commitResults = draft.commitResults.filter((it) => event !== "GitRepoRolledBack" || it.commit !== rolledBackFrom);
  const content = {
    event,
    epoch,
    relation,
    previousCommit,
    rolledBackFrom,
    commitResults,
    mayHaveOutcome: mayBeKnown(draft),
    isRestated,
    isOnlySlow: event === "GitRepoWaiting" && now < waitingTimes(draft).longMs,
  };
  const own = ownStatuses(draft);
  const composed = compose({ ...rollout, changed }, { ...content, pullRequests: [] }, now);
  const message: Message = {
    ...withPagesOf(draft.rule, withShownParts(withChanges(composed, draft), draft)),
    ...(isStanding && isOwed && { blamed: [] }),
    ...(endsFailure && { endsFailure }),
    ...(focus && { failing: focus.failing }),
    ...(draft.pullRequestsPending && { pullRequestsPending: true }),
    ...(isUnchanged && { isUnchanged }),
    ...(own && { own }),
  };
  // Only `when` and an event's data have the stages, so other destinations need not store them.
  const readsStages = draft.rule.when !== null || traitsOf(draft.rule.config.type).repeatsMessage || isWebhook(draft.rule.config);
  return readsStages ? withStages(draft.rule, message, stagesOfMessage(message, draft)) : message;
}

/** Adds the parts that only some destinations show. The others need not store them. */
function withShownParts(message: Message, draft: Draft): Message {
  const { config } = draft.rule;
  const remedies = traitsOf(config.type).keepsRow ? remediesForCause(draft.rollout) : undefined;
  const namesApps = isWebhook(config) ? config.format === "template" : isPreview(draft.stream.identity.subject);
  return {
    ...message,
    ...(remedies && { rollout: { ...message.rollout, remedies } }),
    ...(namesApps && { apps: appsOfMessage(message, draft) }),
  };
}

/** Keeps the advice for the bundle whose cause the row quotes. Advice for another bundle would read as a fix for that cause. */
function remediesForCause({ remedies, failure, waitingFor }: Rollout): Rollout["remedies"] {
  const { bundle } = (failure === null ? waitingFor[0] : failure.clusters[0]) ?? {};
  const own = remedies?.filter((it) => it.bundle === bundle);
  return own?.length === 0 ? undefined : own;
}

/** Completes the bare message from git history. null: an answer is missing. */
export function withPullRequests(draft: Draft, bare: Message, knowledge: Knowledge): Message | null {
  const isNamed = isNaming(draft);
  const message = isNamed ? withNews(draft, bare, knowledge) : bare;
  const text = knowledge.commitText?.(bare.commit);
  // The commit's text comes when the ledger asks for landings. If this process has not asked, ask only to get the text.
  const lacksText = isNamed && bare.event !== "GitRepoDegraded" && text === null && !traitsOf(draft.rule.config.type).keepsRow;
  if (lacksText && knowledge.landings("", bare.commit) === "unknownYet") return null;
  return message && withBlame(draft, { ...message, ...(text && { commitText: reportedText(text) }) }, knowledge);
}

/** True if the receiver may know the commit, and so perhaps its outcome, even from a message that arrived only in part. */
function mayBeKnown({ received, rollout }: Draft): boolean {
  return possiblePositions(received).some((it) => it.commit === rollout.key.commit);
}
