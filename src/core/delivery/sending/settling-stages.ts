import { parseRepositoryKey } from "../../git/parse-repository.ts";
import { listAffectedPullRequests } from "../../message/pull-request-view.ts";
import { isEntrySuccessful } from "../../pull-requests/ledger.ts";
import type { Rule } from "../../notification/rule.ts";
import { deferHeadUntil } from "../stream/queue-head.ts";
import { sharesComment } from "../stream/shares-comment.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

const waitMaxMs = 30_000;

/**
 * Delays a success while other rows of its comment are only waiting for their settle time, because an e-mail notification shows
 * only a comment's first text. The stream that settles last does not wait, and writes all rows. The delayed message then has
 * nothing to write.
 */
export function deferForSettlingStages(state: DeliveryState, { stream, rule }: { stream: StreamState; rule: Rule }): void {
  const [message] = stream.queue;
  if (message === undefined || message.isUnchanged === true) return;
  const related = listAffectedPullRequests(message);
  const successes = new Set(related.flatMap((it) => (it.state !== undefined && isEntrySuccessful(it.state) ? it.number : [])));
  if (successes.size === 0 || related.some((it) => it.state?.status === "failed")) return;
  const isSettling = (other: StreamState) => other.settling.some((it) => successes.has(it)) && sharesComment(other, stream);
  if (state.streamsByRepository.list(parseRepositoryKey(stream.repo)).some(isSettling))
    deferHeadUntil(stream, message.createdMs + Math.min(2 * rule.timing.settleMs, waitMaxMs));
}
