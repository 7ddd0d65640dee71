import type { EventType } from "../../notification/rule.ts";
import type { Message } from "../message.ts";
import { shortenSha } from "../sentences/names.ts";
import { type CommitState, buildCommitStatus } from "../status/status-description.ts";

/** One request of a webhook with `perCommit`. */
export interface WebhookStatus {
  /** The message as that request's templates read it: its `commit` is the commit that gets the status. */
  readonly message: Message;
  readonly status: CommitState;
}

const outcomeEvents: ReadonlySet<EventType> = new Set(["GitRepoReady", "GitRepoFailed", "GitRepoDegraded"] as const);

/**
 * The statuses that a message sets. The status of Fleet's current commit is last. `pending` are the commits that the receiver may
 * show as pending. A replaced commit gets its final status at once, because without git history a later outcome implies nothing
 * about that commit.
 */
export function listWebhookStatuses(message: Message, pending: readonly string[] = []): readonly WebhookStatus[] {
  const own = listOwnStatuses(message);
  const current = own.at(-1)?.message.commit;
  if (current === undefined) return [];
  const status = { state: "error", description: `Replaced by ${shortenSha(current)}` } as const;
  const replaced = [...new Set(pending)].filter((commit) => own.every((it) => it.message.commit !== commit));
  return [...replaced.map((commit) => ({ message: { ...message, commit }, status })), ...own];
}

function listOwnStatuses(message: Message): readonly WebhookStatus[] {
  const { event, rolledBackTo } = message;
  // A webhook gets no progress updates, so counts would soon be wrong.
  if (event === "GitRepoDeploying") return [{ message, status: { state: "pending", description: "Deploying" } }];
  if (event === "GitRepoWaiting" || outcomeEvents.has(event)) return [{ message, status: buildCommitStatus(message) }];
  if (event !== "GitRepoRolledBack") return [];
  const running = { ...message, commit: rolledBackTo };
  return [
    { message, status: buildCommitStatus(message) },
    { message: running, status: buildCommitStatus({ ...running, event: "GitRepoReady" }) },
  ];
}
