import { traitsOf } from "../../destination/traits.ts";
import type { Unknown } from "../../git/relation.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";
import { receivedBy } from "../../delivery/stream/received.ts";
import { type Deciding, type Decision, decide } from "./decide.ts";
import type { KnowledgeWithDeadline } from "../git-deadline.ts";
import type { Knowledge } from "../../state/knowledge.ts";

/** How long a message waits for its details. With learning the order, storing and sending, it is at most a minute late. */
const detailsAwaitedMs = 45_000;

/**
 * Decides like `decide`, but limits the wait for details such as pull requests. If the git host does not give them in time, the
 * message is sent without them. The ledger does not advance meanwhile, so its pull requests are news when the host answers.
 */
export function decideInTime(
  deciding: Deciding,
  knowledge: KnowledgeWithDeadline,
  now: number,
): { readonly decision: Decision; readonly lacksDetails: boolean } {
  const { stream, rule, isBehind } = deciding;
  const whole = decide(deciding, knowledge, now);
  if (whole.kind !== "awaitDetails") return { decision: whole, lacksDetails: isBehind };
  const dueMs = Math.min(stream.awaitsDetailsSinceMs, now) + detailsAwaitedMs;
  const maySoonAnswer = knowledge.guessed === undefined && knowledge.refusesLandings?.() !== true;
  if (now < dueMs && maySoonAnswer) return { decision: { ...whole, wakeAtMs: dueMs }, lacksDetails: true };

  // A comment needs only the number of its pull request, and is of no use without that.
  const { keepsRow } = traitsOf(rule.config.type);
  const details: Knowledge = {
    ...knowledge,
    relation: (base, head) => withoutWait(knowledge.relation(base, head)),
    landings: (base, head) => withoutWait(knowledge.landings(base, head)),
    ...(keepsRow && { pullRequest: (number) => withoutWait(knowledge.pullRequest(number)) }),
  };
  const partial = decide({ ...deciding, details }, knowledge, now);
  if (partial.kind !== "awaitDetails" || keepsRow) return { decision: partial, lacksDetails: true };

  const ledger = { ...emptyLedger, version: receivedBy(stream, rule).toldVersion };
  const bare = decide({ ...deciding, details, ledger, pullRequestsPending: true }, knowledge, now);
  // A message that the rule refuses without its pull requests may be wanted with them.
  const wakeAtMs = bare.kind === "nothing" ? bare.wakeAtMs : Infinity;
  return { decision: bare.kind === "say" ? bare : { ...whole, wakeAtMs }, lacksDetails: true };
}

export function withoutWait<Answer>(answer: Answer | Unknown): Answer | "unknownEver" {
  return answer === "unknownYet" ? "unknownEver" : answer;
}
