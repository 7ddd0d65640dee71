import { nameMessageApps, listMessageStages } from "../../core/reports/changes/name-apps.ts";
import { listLandedPullRequests } from "../../core/git/landing.ts";
import type { StreamState } from "../../core/delivery/stream/stream.ts";
import { emptyLedger } from "../../core/pull-requests/ledger.ts";
import { assignWebhookId } from "../../core/delivery/stream/webhook-id.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";
import { composeEventMessage } from "../../core/message/compose-event.ts";
import { composeRolloutMessage, type MessageContent } from "../../core/message/compose.ts";
import type { Message } from "../../core/message/message.ts";
import type { Rule } from "../../core/notification/rule.ts";
import type { Rollout } from "../../core/verdict/rollout.ts";
import type { RepositoryHost } from "../../ports/ports.ts";
import type { LiveEvent } from "./live-events.ts";
import { getTestStreamKey } from "./test-message.ts";
import { addChangesToMessage, updateLastRun } from "../../core/reports/changes/since-last-run.ts";
import { emptyJournal, seenCommitsMax } from "../../core/delivery/stream/journal.ts";
import { observeRollout } from "../../core/delivery/stream/observe-rollout.ts";
import { setHostPages } from "../../core/message/links/commit-urls.ts";
import { setAcceptedStages } from "../../core/message/rule-filter.ts";

interface MessageInput {
  readonly rule: Rule;
  readonly rollout: Rollout;
  readonly event: LiveEvent;
  /** The state of the rule's stream that `run` stored; null if there is none. */
  readonly stream: StreamState | null;
  /** null if the GitRepo's namespace has no grant for its repository. */
  readonly host: RepositoryHost | null;
  readonly now: number;
}

interface LiveMessage {
  readonly message: Message;
  /** Why history and pull requests are omitted; "" if they are not. */
  readonly omitReason: string;
}

/**
 * The next message of the rule's stream. It builds only on the last acknowledged commit, and ignores replaced commits and
 * rollbacks.
 */
export async function buildLiveMessage(input: MessageInput, signal: AbortSignal): Promise<LiveMessage> {
  const { rule, rollout, event, stream, now } = input;
  const { gitRepo } = rollout;
  const { content, omitReason } =
    event === "GitRepoAdded" ? { content: null, omitReason: "" } : await fetchContent(input, signal);
  const before = stream?.journal ?? emptyJournal;
  const journal = updateLastRun(observeRollout(before, rollout, { seenCommitsMax, now }), { before, rollout });
  const composed =
    content === null
      ? composeEventMessage({ event, target: "", gitRepo, key: null, startedMs: gitRepo.creationMs, failure: "" }, now)
      : addChangesToMessage(composeRolloutMessage(rollout, content, now), { journal, rollout, ledger: emptyLedger });
  const apps = nameMessageApps(composed, { journal, rollout, ledger: emptyLedger });
  const staged = setAcceptedStages(rule, composed, listMessageStages(composed, { journal, rollout, ledger: emptyLedger }));
  const message = { ...setHostPages(rule, staged), apps, sequence: (stream?.sequence ?? 0) + 1 };
  return { message: assignWebhookId(message, getTestStreamKey(rule, message), rule), omitReason };
}

async function fetchContent(
  { rule, rollout, event, stream, host }: MessageInput,
  signal: AbortSignal,
): Promise<{ readonly content: MessageContent; readonly omitReason: string }> {
  const { branch, repo } = rollout.gitRepo;
  const head = rollout.key.commit;
  const baseContent = buildBaseContent(event, head, stream);
  const repository = parseRepository(repo);
  if (repository === null) return { content: baseContent, omitReason: "the GitRepo's URL does not identify a repository" };
  if (host === null)
    return { content: baseContent, omitReason: `namespace ${rollout.gitRepo.namespace} has no grant for the repository` };
  const base = stream === null || stream.deployedCommit === head ? "" : stream.deployedCommit;
  const accounts = rule.account === null ? [] : [rule.account];
  const [relation, found] = await Promise.all([
    baseContent.relation === "unknownYet"
      ? host.relation({ repository, accounts, base: baseContent.previousCommit, head }, signal)
      : null,
    host.pullRequests({ repository, accounts, base, head, branch }, signal),
  ]);
  return {
    content: {
      ...baseContent,
      ...(relation?.kind === "relation" && { relation: relation.relation }),
      ...(found.kind === "pullRequests" && {
        pullRequests: listLandedPullRequests(found.landings),
        commitText: found.headText ?? null,
      }),
    },
    omitReason: getOmitReason(found),
  };
}

function getOmitReason(found: Awaited<ReturnType<RepositoryHost["pullRequests"]>>): string {
  if (found.kind === "pullRequests") return "";
  return "reason" in found ? found.reason : "the commit was not found on the git host";
}

/** The content of a message about the commit `head`, before the git host is queried. */
function buildBaseContent(event: LiveEvent, head: string, stream: StreamState | null): MessageContent {
  const acknowledged = stream?.acknowledged ?? null;
  const relation = acknowledged?.commit === head ? "same" : "unknownYet";
  return {
    event,
    epoch: acknowledged?.epoch ?? 0,
    relation: acknowledged === null ? "first" : relation,
    previousCommit: acknowledged?.commit ?? "",
    rolledBackFrom: "",
    pullRequests: [],
    mayHaveOutcome: false,
    isRestated: false,
    commitResults: [],
  };
}
