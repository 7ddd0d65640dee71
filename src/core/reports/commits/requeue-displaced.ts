import { admitCommit } from "../../git/admit.ts";
import { addReflogOrder } from "../../git/reflog.ts";
import type { Rule } from "../../notification/rule.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { addToQueue } from "../../delivery/stream/enqueue.ts";
import { dropMessagesToRequeue } from "../../delivery/stream/queue.ts";
import { predictReceived } from "../../delivery/stream/received.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { listPossiblePositions, getMessagePosition } from "../../delivery/stream/receiver-position.ts";

/**
 * Queues `StreamState.toRequeue` behind the previous Lease holder's messages, oldest first, with updated relations and pull
 * requests. A message about an older commit is stale and dropped. If that is still Fleet's desired commit, it is decided again as
 * a rollback. Stops at the first message whose git history is not known yet. Returns the number of messages that overflowed the
 * queue.
 */
export function requeueDisplaced({ stream, rule }: { stream: StreamState; rule: Rule }, graph: CommitGraph): number {
  const { reflog } = stream.journal;
  const order = addReflogOrder(graph.relation, reflog);
  let overflowed = 0;
  for (let [message] = stream.toRequeue; message !== undefined; [message] = stream.toRequeue) {
    const { commit, rolledBackFrom } = getMessagePosition(message);
    const received = predictReceived(stream, rule);
    const admission = admitCommit({ seen: listPossiblePositions(received), candidate: { commit, wanted: true } }, (base) =>
      order(base, commit),
    );
    if (admission.kind !== "admit") break;
    dropMessagesToRequeue(stream, 1);
    // An older commit is expected only in a message about the rollback from the receiver's commit.
    const isStale = admission.relation === "behind" && admission.base !== rolledBackFrom;
    if (isStale) continue;
    const { relation, epoch, base: previousCommit } = admission;
    const isInQueuedSuccess = (number: number) =>
      stream.queue.some((it) => it.event === "GitRepoReady" && it.pullRequests.some((other) => other.number === number));
    const pullRequests = message.pullRequests.filter(
      (it) => message.event === "GitRepoRolledBack" || !isInQueuedSuccess(it.number),
    );
    overflowed += addToQueue(stream, rule, { ...message, pullRequests, relation, epoch, previousCommit }).overflowed;
  }
  return overflowed;
}
