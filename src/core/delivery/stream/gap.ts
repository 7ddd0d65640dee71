import { concernedBy } from "../../message/pull-request-view.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import { meansDeployed } from "./event-meaning.ts";
import { positionOf } from "./receiver-position.ts";

/**
 * Repairs the queue behind a dropped message. The next message takes over its `previousCommit`. If the dropped message was a
 * success, the next success names its pull requests. They did run, so a failure names them only if that same commit fails.
 */
export function closeGap(dropped: Message, behind: readonly Message[]): readonly Message[] {
  const [next, ...others] = dropped.endsFailure === true ? withEnd(behind) : behind;
  if (next === undefined) return [];
  const continued = { ...next, previousCommit: dropped.previousCommit, relation: relationOver(dropped, next) };
  return withPullRequestStates(
    dropped,
    dropped.event === "GitRepoReady" ? withArrivals(dropped, [continued, ...others]) : [continued, ...others],
  );
}

/** The next success ends the failure that the dropped message would have ended. */
function withEnd(behind: readonly Message[]): readonly Message[] {
  const success = behind.find(({ event }) => meansDeployed(event));
  return behind.map((it) => (it === success ? { ...it, endsFailure: true } : it));
}

/** The relation of the next message's commit to the commit before the gap; "unknownEver" if that would need git history. */
function relationOver(dropped: Message, next: Message): Message["relation"] {
  if (dropped.relation === "same") return next.relation;
  if (positionOf(next).commit === dropped.previousCommit) return "same";
  if (next.relation === "same" || dropped.relation === "first") return dropped.relation;
  return dropped.relation === "ahead" && next.relation === "ahead" ? "ahead" : "unknownEver";
}

function withArrivals({ commit, pullRequests }: Message, behind: readonly Message[]): readonly Message[] {
  const end = behind.findIndex(({ event }) => meansDeployed(event));
  return behind.map((it, index) => {
    const isTheirs = it.event === "GitRepoReady" || (it.event === "GitRepoFailed" && it.commit === commit);
    if (!isTheirs || (end !== -1 && index > end)) return it;
    const known = new Set(it.pullRequests.map(({ number }) => number));
    const missed = pullRequests.filter(({ number }) => !known.has(number));
    return { ...it, pullRequests: [...missed, ...it.pullRequests].slice(0, limits.pullRequestsMax) };
  });
}

/** Passes the dropped message's states of pull requests to the next message with news of the ledger. Newer states win. */
function withPullRequestStates(dropped: Message, behind: readonly Message[]): readonly Message[] {
  const heir = behind.find((it) => it.ledgerVersion !== undefined);
  if (heir === undefined) return behind;
  const known = new Set(concernedBy(heir).map(({ number }) => number));
  const missed = concernedBy(dropped).filter(({ number, state }) => state !== undefined && !known.has(number));
  const alsoConcerned = [...missed, ...(heir.alsoConcerned ?? [])].slice(-limits.pullRequestsMax);
  return missed.length === 0 ? behind : behind.with(behind.indexOf(heir), { ...heir, alsoConcerned });
}
