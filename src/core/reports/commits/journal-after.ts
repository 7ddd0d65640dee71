import { traitsOf } from "../../destination/traits.ts";
import { type Journal, observe, seenCommitsMax, unmarkedSeenCommitsMax } from "../../delivery/stream/journal.ts";
import { withVisits } from "./with-visits.ts";
import type { Pass } from "../pass.ts";
import { withLastRun } from "../changes/since-last-run.ts";

/** The stream's journal with this rollout in it. It is the same object if the rollout adds nothing. */
export function journalAfter({ stream, rule, rollout }: Pass, now: number): Journal {
  const commitsMax = traitsOf(rule.config.type).marksCommits ? seenCommitsMax : unmarkedSeenCommitsMax;
  // A ledger that still waits for its first answer from the git host will begin at the journal's oldest commit.
  const ledgerCommit = stream.ledger.commit || (stream.journal.turns[0]?.commit ?? "");
  const observed = observe(stream.journal, rollout, { seenCommitsMax: commitsMax, ledgerCommit, now });
  return withLastRun(withVisits(observed, { stream, rollout }), { before: stream.journal, rollout });
}
