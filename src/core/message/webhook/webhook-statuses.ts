import type { EventType } from "../../notification/rule.ts";
import type { Message } from "../message.ts";
import { shortSha } from "../sentences/names.ts";
import { type CommitState, statusDescription } from "../status/status-description.ts";

/** One request of a webhook with `perCommit`. */
export interface WebhookStatus {
  /** The message as that request's templates read it: its `commit` is the commit that gets the status. */
  readonly message: Message;
  readonly status: CommitState;
}

const outcomes: ReadonlySet<EventType> = new Set(["GitRepoReady", "GitRepoFailed", "GitRepoDegraded"] as const);

/**
 * The statuses that a message sets. The status of Fleet's current commit is last. `pending` are the commits that the receiver may
 * show as pending. A replaced commit gets its final status at once, because without git history a later outcome says nothing
 * about that commit.
 */
export function webhookStatuses(message: Message, pending: readonly string[] = []): readonly WebhookStatus[] {
  const own = ownStatuses(message);
  const current = own.at(-1)?.message.commit;
  if (current === undefined) return [];
  const status = { state: "error", description: `Replaced by ${shortSha(current)}` } as const;
  const replaced = [...new Set(pending)].filter((commit) => own.every((it) => it.message.commit !== commit));
  return [...replaced.map((commit) => ({ message: { ...message, commit }, status })), ...own];
}

function ownStatuses(message: Message): readonly WebhookStatus[] {
  const { event, rolledBackTo } = message;
  // A webhook gets no updates of its progress, so counts would soon be wrong.
  if (event === "GitRepoDeploying") return [{ message, status: { state: "pending", description: "Deploying" } }];
  if (event === "GitRepoWaiting" || outcomes.has(event)) return [{ message, status: statusDescription(message) }];
  if (event !== "GitRepoRolledBack") return [];
  const running = { ...message, commit: rolledBackTo };
  return [
    { message, status: statusDescription(message) },
    { message: running, status: statusDescription({ ...running, event: "GitRepoReady" }) },
  ];
}
