import { appsOfMessage, stagesOfMessage } from "../../core/reports/changes/name-apps.ts";
import { pullRequestsIn } from "../../core/git/landing.ts";
import type { StreamState } from "../../core/delivery/stream/stream.ts";
import { emptyLedger } from "../../core/pull-requests/ledger.ts";
import { withWebhookId } from "../../core/delivery/stream/webhook-id.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";
import { composeNews } from "../../core/message/compose-news.ts";
import { compose, type MessageContent } from "../../core/message/compose.ts";
import type { Message } from "../../core/message/message.ts";
import type { Rule } from "../../core/notification/rule.ts";
import type { Rollout } from "../../core/verdict/rollout.ts";
import type { RepositoryHost } from "../../ports/ports.ts";
import type { LiveEvent } from "./live-events.ts";
import { streamKeyOf } from "./trial.ts";
import { withChanges, withLastRun } from "../../core/reports/changes/since-last-run.ts";
import { emptyJournal, observe, seenCommitsMax } from "../../core/delivery/stream/journal.ts";
import { withPagesOf } from "../../core/message/links/commit-urls.ts";
import { withStages } from "../../core/message/asks-for.ts";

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
  /** Why history and pull requests are left out; "" if they are not. */
  readonly unknown: string;
}

/**
 * The next message of the rule's stream. It builds only on the last acknowledged commit, and ignores replaced commits and
 * rollbacks.
 */
export async function liveMessage(input: MessageInput, signal: AbortSignal): Promise<LiveMessage> {
  const { rule, rollout, event, stream, now } = input;
  const { gitRepo } = rollout;
  const { content, unknown } = event === "GitRepoAdded" ? { content: null, unknown: "" } : await sayingOf(input, signal);
  const before = stream?.journal ?? emptyJournal;
  const journal = withLastRun(observe(before, rollout, { seenCommitsMax, now }), { before, rollout });
  const composed =
    content === null
      ? composeNews({ event, target: "", gitRepo, key: null, startedMs: gitRepo.creationMs, failure: "" }, now)
      : withChanges(compose(rollout, content, now), { journal, rollout, ledger: emptyLedger });
  const apps = appsOfMessage(composed, { journal, rollout, ledger: emptyLedger });
  const staged = withStages(rule, composed, stagesOfMessage(composed, { journal, rollout, ledger: emptyLedger }));
  const message = { ...withPagesOf(rule, staged), apps, sequence: (stream?.sequence ?? 0) + 1 };
  return { message: withWebhookId(message, streamKeyOf(rule, message), rule), unknown };
}

async function sayingOf(
  { rule, rollout, event, stream, host }: MessageInput,
  signal: AbortSignal,
): Promise<{ readonly content: MessageContent; readonly unknown: string }> {
  const { branch, repo } = rollout.gitRepo;
  const head = rollout.key.commit;
  const first = contentWithoutHost(event, head, stream);
  const repository = parseRepository(repo);
  if (repository === null) return { content: first, unknown: "the GitRepo's URL does not identify a repository" };
  if (host === null) return { content: first, unknown: `namespace ${rollout.gitRepo.namespace} has no grant for the repository` };
  const base = stream === null || stream.deployedCommit === head ? "" : stream.deployedCommit;
  const accounts = rule.account === null ? [] : [rule.account];
  const [relation, found] = await Promise.all([
    first.relation === "unknownYet" ? host.relation({ repository, accounts, base: first.previousCommit, head }, signal) : null,
    host.pullRequests({ repository, accounts, base, head, branch }, signal),
  ]);
  return {
    content: {
      ...first,
      ...(relation?.kind === "relation" && { relation: relation.relation }),
      ...(found.kind === "pullRequests" && { pullRequests: pullRequestsIn(found.landings), commitText: found.headText ?? null }),
    },
    unknown: found.kind === "pullRequests" ? "" : "reason" in found ? found.reason : "the commit was not found on the git host",
  };
}

/** What a message about the commit `head` can say before the git host is asked. */
function contentWithoutHost(event: LiveEvent, head: string, stream: StreamState | null): MessageContent {
  const acknowledged = stream?.acknowledged ?? null;
  return {
    event,
    epoch: acknowledged?.epoch ?? 0,
    relation: acknowledged === null ? "first" : acknowledged.commit === head ? "same" : "unknownYet",
    previousCommit: acknowledged?.commit ?? "",
    rolledBackFrom: "",
    pullRequests: [],
    mayHaveOutcome: false,
    isRestated: false,
    commitResults: [],
  };
}
