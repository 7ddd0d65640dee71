import { listAffectedPullRequests } from "../../message/pull-request-view.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import { isDeployedEvent } from "./event-meaning.ts";
import { getMessagePosition } from "./receiver-position.ts";

/**
 * Repairs the queue behind a dropped message. The next message takes over its `previousCommit`. If the dropped message was a
 * success, the next success names its pull requests. Those pull requests were deployed, so a failure names them only if the
 * dropped message's commit fails.
 */
export function closeQueueGap(dropped: Message, behind: readonly Message[]): readonly Message[] {
  const [next, ...others] = dropped.endsFailure === true ? transferResolve(behind) : behind;
  if (next === undefined) return [];
  const continued = { ...next, previousCommit: dropped.previousCommit, relation: combineRelations(dropped, next) };
  return transferPullRequestStates(
    dropped,
    dropped.event === "GitRepoReady" ? transferPullRequests(dropped, [continued, ...others]) : [continued, ...others],
  );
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
