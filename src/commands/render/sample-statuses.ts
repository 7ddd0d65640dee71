import type { Message } from "../../core/message/message.ts";
import { ownStatusOf } from "../../core/message/status/own-status.ts";
import { type EventType, marksByApp, type Rule } from "../../core/notification/rule.ts";
import type { EntryState } from "../../core/pull-requests/entry-state.ts";
import type { Entry } from "../../core/pull-requests/entry.ts";
import { traceOf } from "../../core/pull-requests/trace.ts";

const stateOfEvent: Partial<Record<EventType, EntryState["word"]>> = {
  GitRepoDeploying: "open",
  GitRepoReady: "deployed",
  GitRepoFailed: "failed",
  GitRepoDegraded: "failed",
  GitRepoRolledBack: "rolledBack",
};

/** With `scope: apps`, `run` takes each status from the ledger. A sample has no ledger, so this makes its pull request's entry. */
export function withAppStatuses(rule: Rule, message: Message): Message {
  const { event, commit, rolledBackTo, rollout, apps, createdMs } = message;
  const [word, [pullRequest]] = [stateOfEvent[event], message.pullRequests];
  if (!marksByApp(rule) || word === undefined || pullRequest === undefined) return message;
  const { number } = pullRequest;
  const { ready, total } = rollout.clusters;
  const state = { word, commit: rolledBackTo || commit, ms: createdMs, ready, total };
  const entry: Entry = {
    ...traceOf(null),
    number,
    commit,
    cameWith: commit,
    place: "inside",
    version: 1,
    state,
    details: { apps },
  };
  const status = ownStatusOf(entry, { verdict: rollout, isCurrent: true });
  // A pull request's head gets only outcomes.
  const heads = new Map(word === "open" ? [] : [[number, status]]);
  return { ...message, own: { commits: [{ ...status, commit }], heads } };
}
