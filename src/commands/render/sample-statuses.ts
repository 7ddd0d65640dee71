import type { Message } from "../../core/message/message.ts";
import { buildEntryStatus } from "../../core/message/status/own-status.ts";
import { type EventType, hasAppScope, type Rule } from "../../core/notification/rule.ts";
import type { EntryState } from "../../core/pull-requests/entry-state.ts";
import type { Entry } from "../../core/pull-requests/entry.ts";
import { createTrace } from "../../core/pull-requests/trace.ts";

const entryStatusByEvent: Partial<Record<EventType, EntryState["status"]>> = {
  GitRepoDeploying: "open",
  GitRepoReady: "deployed",
  GitRepoFailed: "failed",
  GitRepoDegraded: "failed",
  GitRepoRolledBack: "rolledBack",
};

/**
 * With `scope: apps`, `run` takes each status from the ledger. A sample has no ledger, so this builds the entry for its pull
 * request.
 */
export function addSampleAppStatuses(rule: Rule, message: Message): Message {
  const { event, commit, rolledBackTo, rollout, apps, createdMs } = message;
  const entryStatus = entryStatusByEvent[event];
  const [pullRequest] = message.pullRequests;
  if (!hasAppScope(rule) || entryStatus === undefined || pullRequest === undefined) return message;
  const { number } = pullRequest;
  const { ready, total } = rollout.clusters;
  const state = { status: entryStatus, commit: rolledBackTo || commit, ms: createdMs, ready, total };
  const entry: Entry = {
    ...createTrace(null),
    number,
    commit,
    introducedBy: commit,
    location: "inside",
    version: 1,
    state,
    details: { apps },
  };
  const status = buildEntryStatus(entry, { verdict: rollout, isCurrent: true });
  // A pull request's head gets only outcomes.
  const heads = new Map(entryStatus === "open" ? [] : [[number, status]]);
  return { ...message, own: { commits: [{ ...status, commit }], heads } };
}
