import { admit } from "../../git/admit.ts";
import { withReturns } from "../../git/visits.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { enqueue, dropUnplaced } from "../../delivery/stream/queue.ts";
import { receivedBy } from "../../delivery/stream/received.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { possiblePositions, positionOf } from "../../delivery/stream/receiver-position.ts";

/**
 * Queues `StreamState.unplaced` behind the former Lease holder's messages, oldest first, with updated relations and pull
 * requests. A message about an older commit is stale and dropped. If Fleet still wants that commit, it is decided again as a
 * rollback. Stops at the first message whose git history is not known yet. Returns the number of messages that fell off the
 * queue.
 */
export function requeueUnplaced({ stream, rule }: { stream: StreamState; rule: Rule }, knowledge: Knowledge): number {
  const { visits } = stream.journal;
  const order = withReturns(knowledge.relation, visits);
  let overflowed = 0;
  for (let [message] = stream.unplaced; message !== undefined; [message] = stream.unplaced) {
    const { commit, rolledBackFrom } = positionOf(message);
    const received = receivedBy(stream, rule);
    const admission = admit({ seen: possiblePositions(received), candidate: { commit, wanted: true } }, (base) =>
      order(base, commit),
    );
    if (admission.kind !== "admit") break;
    dropUnplaced(stream, 1);
    if (admission.relation === "behind" && admission.base !== rolledBackFrom) continue;
    const { relation, epoch, base: previousCommit } = admission;
    const isListed = (number: number) =>
      stream.queue.some((it) => it.event === "GitRepoReady" && it.pullRequests.some((other) => other.number === number));
    const pullRequests = message.pullRequests.filter((it) => message.event === "GitRepoRolledBack" || !isListed(it.number));
    overflowed += enqueue(stream, rule, { ...message, pullRequests, relation, epoch, previousCommit }).overflowed;
  }
  return overflowed;
}
