import { repositoryKeyOf } from "../../git/parse-repository.ts";
import { concernedBy } from "../../message/pull-request-view.ts";
import { isGreen } from "../../pull-requests/ledger.ts";
import type { Rule } from "../../notification/rule.ts";
import { deferUntil } from "../stream/front.ts";
import { sharesComment } from "../stream/shares-comment.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

const waitMaxMs = 30_000;

/**
 * Delays a success while other rows of its comment only wait for their settle time, because an e-mail shows only a comment's
 * first text. The stream that settles last does not wait, and writes all rows. The delayed message then has nothing to write.
 */
export function awaitSettlingStages(state: DeliveryState, { stream, rule }: { stream: StreamState; rule: Rule }): void {
  const [message] = stream.queue;
  if (message === undefined || message.isUnchanged === true) return;
  const told = concernedBy(message);
  const successes = new Set(told.flatMap((it) => (it.state !== undefined && isGreen(it.state) ? it.number : [])));
  if (successes.size === 0 || told.some((it) => it.state?.word === "failed")) return;
  const isSettling = (other: StreamState) => other.settling.some((it) => successes.has(it)) && sharesComment(other, stream);
  if (state.streamsIn.of(repositoryKeyOf(stream.repo)).some(isSettling))
    deferUntil(stream, message.createdMs + Math.min(2 * rule.timing.settleMs, waitMaxMs));
}
