import { getDestinationTraits } from "../../destination/traits.ts";
import type { UnknownResult } from "../../git/relation.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";
import { predictReceived } from "../../delivery/stream/received.ts";
import { type DecisionInput, type ReportDecision, decideReport } from "./decide.ts";
import type { GraphWithDeadline } from "../git-deadline.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";

/** How long a message waits for its details. Including the order query, storing and sending, it is at most a minute late. */
const detailsTimeoutMs = 45_000;

/**
 * Like `decideReport`, but limits the wait for details such as pull requests. If the git host does not return them in time, the
 * message is sent without them. The ledger does not advance meanwhile, so its pull requests are reported when the host responds.
 */
export function decideWithTimeout(
  input: DecisionInput,
  graph: GraphWithDeadline,
  now: number,
): { readonly decision: ReportDecision; readonly isMissingDetails: boolean } {
  const { stream, rule, isBehind } = input;
  const complete = decideReport(input, graph, now);
  if (complete.kind !== "awaitDetails") return { decision: complete, isMissingDetails: isBehind };
  const dueMs = Math.min(stream.awaitsDetailsSinceMs, now) + detailsTimeoutMs;
  // Waiting is useless if the host has already missed the deadline for a comparison, or denies the listing of landings.
  const mayRespondSoon = graph.guessed === undefined && graph.areLandingsDenied?.() !== true;
  if (now < dueMs && mayRespondSoon) return { decision: { ...complete, wakeAtMs: dueMs }, isMissingDetails: true };

  // Decide again, and treat the pending queries as failed.
  // A comment needs only the number of its pull request, so it can also do without the title and the other details.
  const { keepsRow } = getDestinationTraits(rule.config.type);
  const details: CommitGraph = {
    ...graph,
    relation: (base, head) => giveUpIfPending(graph.relation(base, head)),
    landings: (base, head) => giveUpIfPending(graph.landings(base, head)),
    ...(keepsRow && { pullRequest: (number) => giveUpIfPending(graph.pullRequest(number)) }),
  };
  const partial = decideReport({ ...input, details }, graph, now);
  if (partial.kind !== "awaitDetails" || keepsRow) return { decision: partial, isMissingDetails: true };

  // As a last resort, omit all pull requests. This does not apply to a comment, which needs its pull request.
  const ledger = { ...emptyLedger, version: predictReceived(stream, rule).reportedVersion };
  const bare = decideReport({ ...input, details, ledger, pullRequestsPending: true }, graph, now);
  // A message that the rule rejects without its pull requests may be accepted with them.
  const wakeAtMs = bare.kind === "nothing" ? bare.wakeAtMs : Infinity;
  return { decision: bare.kind === "send" ? bare : { ...complete, wakeAtMs }, isMissingDetails: true };
}

export function giveUpIfPending<Result>(result: Result | UnknownResult): Result | "unknownEver" {
  return result === "unknownYet" ? "unknownEver" : result;
}
