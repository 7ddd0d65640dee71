import { listAffectedPullRequests } from "../../message/pull-request-view.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import { isDeployedEvent } from "./event-meaning.ts";
import { getMessagePosition } from "./receiver-position.ts";

// Under `order: every`, a message is dropped if the queue is full or it has been retried for too long. The messages behind it
// then report what it would have. For example, "a to b is ready, with #12" is dropped, so "b to c is ready, with #13" becomes
// "a to c is ready, with #12 and #13".

/** Returns the messages behind the dropped message, with its `previousCommit`, its resolve and its pull requests. */
export function closeQueueGap(dropped: Message, behind: readonly Message[]): readonly Message[] {
  const [next, ...others] = dropped.endsFailure === true ? transferResolve(behind) : behind;
  if (next === undefined) return [];
  const continued = { ...next, previousCommit: dropped.previousCommit, relation: combineRelations(dropped, next) };
  const queue = [continued, ...others];
  return transferPullRequestStates(dropped, dropped.event === "GitRepoReady" ? transferPullRequests(dropped, queue) : queue);
}

/** The next success resolves the failure that the dropped message would have resolved. */
function transferResolve(behind: readonly Message[]): readonly Message[] {
  const success = behind.find(({ event }) => isDeployedEvent(event));
  return behind.map((it) => (it === success ? { ...it, endsFailure: true } : it));
}

/** The relation of the next message's commit to the commit before the gap; "unknownEver" if that would need git history. */
function combineRelations(dropped: Message, next: Message): Message["relation"] {
  if (dropped.relation === "same") return next.relation;
  if (getMessagePosition(next).commit === dropped.previousCommit) return "same";
  if (next.relation === "same" || dropped.relation === "first") return dropped.relation;
  return dropped.relation === "ahead" && next.relation === "ahead" ? "ahead" : "unknownEver";
}

/**
 * Adds the pull requests of a dropped success to the messages up to the next success. They were deployed, so a failure names them
 * only if the dropped message's own commit fails.
 */
function transferPullRequests({ commit, pullRequests }: Message, behind: readonly Message[]): readonly Message[] {
  const successIndex = behind.findIndex(({ event }) => isDeployedEvent(event));
  return behind.map((it, index) => {
    const shouldListThem = it.event === "GitRepoReady" || (it.event === "GitRepoFailed" && it.commit === commit);
    if (!shouldListThem || (successIndex !== -1 && index > successIndex)) return it;
    const listed = new Set(it.pullRequests.map(({ number }) => number));
    const missed = pullRequests.filter(({ number }) => !listed.has(number));
    return { ...it, pullRequests: [...missed, ...it.pullRequests].slice(0, limits.pullRequestsMax) };
  });
}

/** Passes the dropped message's pull request states to the next message that has a ledger update. Newer states win. */
function transferPullRequestStates(dropped: Message, behind: readonly Message[]): readonly Message[] {
  const successor = behind.find((it) => it.ledgerVersion !== undefined);
  if (successor === undefined) return behind;
  const listed = new Set(listAffectedPullRequests(successor).map(({ number }) => number));
  const missed = listAffectedPullRequests(dropped).filter(({ number, state }) => state !== undefined && !listed.has(number));
  const alsoAffected = [...missed, ...(successor.alsoAffected ?? [])].slice(-limits.pullRequestsMax);
  return missed.length === 0 ? behind : behind.with(behind.indexOf(successor), { ...successor, alsoAffected });
}
