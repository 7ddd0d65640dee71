import { bundleWaits } from "../../message/comment/bundle-waits.ts";
import { noteSettling, noteBundleWaits } from "../../delivery/stream/rows.ts";
import { carryOut } from "./carry-out.ts";
import { crashLoopEndsMs } from "../changes/crash-loops.ts";
import { furtherAppsDueMs } from "../changes/entry-apps.ts";
import { ownWaitTimesMs } from "../changes/own-wait.ts";
import { settlingIn } from "../changes/pull-request-news.ts";
import { type Decision, silenceAtFirst } from "./decide.ts";
import { type DeliveryEffect, noteUnsent } from "../../delivery/stream/effect.ts";
import { type KnowledgeWithDeadline, withGitDeadline } from "../git-deadline.ts";
import { recordPass } from "./record-pass.ts";
import { requeueUnplaced } from "./requeue-unplaced.ts";
import { attachStream } from "./attach-stream.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { traitsOf } from "../../destination/traits.ts";
import { type DeliveryState, openStream, markUnsaved } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { waitingTimes } from "../waiting.ts";
import { withDrift, withVisits } from "./with-visits.ts";
import { withdraw } from "../../delivery/stream/withdraw.ts";
import type { Draft, Pass, Reported } from "../pass.ts";
import { awaitDetails, noteGuessed, stopAwaitingDetails, stopAwaitingGit, awaitGit } from "../../delivery/stream/obstacles.ts";
import { followLedger } from "../changes/follow-ledger.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import { decideInTime } from "./decide-in-time.ts";
import { ownSettleTimesMs } from "../../pull-requests/own-clusters.ts";
import { type Journal, observe, seenCommitsMax, unmarkedSeenCommitsMax } from "../../delivery/stream/journal.ts";
import { withLastRun } from "../changes/since-last-run.ts";
import { forgetIfToldByOthers } from "./returning-target.ts";

export interface Considered extends Omit<Pass, "stream">, Pick<Draft, "gate" | "eachCluster"> {
  readonly memory: string;
  readonly knowledge: Knowledge;
  /** See `attachStream`. */
  readonly isDeserted?: boolean;
  /** Set for the stream of a preview or an application. */
  readonly subject?: string;
}

declare const isFollowed: unique symbol;

/**
 * A stream whose journal and ledger have been shown the rollout. Only `consider` makes one, so what reads those two cannot be called
 * before it.
 */
export type FollowedStream = Pick<Pass, "stream" | "rule"> & Pick<Considered, "knowledge"> & { readonly [isFollowed]: true };

/** Shows the current rollout to its stream, and queues a message if it is news. */
export function consider(
  state: DeliveryState,
  { rule, rollout, memory, knowledge, isDeserted = false, subject = "", gate, eachCluster }: Considered,
  now: number,
): Reported & { readonly followed: FollowedStream } {
  const { notification, destination } = rule;
  const { namespace: gitRepoNamespace, name: gitRepoName } = rollout.gitRepo;
  const identity = { notification, destination, gitRepoNamespace, gitRepoName, target: rollout.target, subject };
  forgetIfToldByOthers(state, { identity, rule, rollout }, now);
  const stream = openStream(state, identity);
  const followed = { stream, rule, knowledge } as FollowedStream;
  const attachment = attachStream(state, { stream, rule, rollout, isDeserted }, now);
  if (attachment.kind === "postponed")
    return { wakeAtMs: attachment.untilMs, isReportDue: false, effects: withdraw(state, { stream, rule }, now), followed };
  const known = withGitDeadline(knowledge, { stream, rule }, now);
  const requeued = requeue(state, { stream, rule, known }, now);
  const formerError = stream.conditionError;

  // These steps only compute the next journal, the next ledger and the decision. The steps below them change the stream.
  const journal = journalAfter({ stream, rule, rollout }, now);
  const pass = { stream, rule, rollout: withDrift(rollout, journal), journal, gate, eachCluster };
  const { ledger, decision, lacksDetails } = decideWithLedger(pass, known, now);

  recordPass(state, { stream, rule, rollout, memory, journal, ledger, decision, known }, now);
  if (traitsOf(rule.config.type).keepsRow) {
    noteSettling(stream, settlingIn(stream.ledger, pass));
    noteBundleWaits(stream, bundleWaits(rollout));
  }
  noteWaits(stream, { decision, lacksDetails, known }, now);
  const effects = [...requeued, ...carryOut(state, { stream, rule, rollout, decision }, now)];
  if (stream.queue.length > 0) state.active.add(stream);
  return { wakeAtMs: nextPassMs(pass, decision, now), isReportDue: stream.conditionError !== formerError, effects, followed };
}

/** Queues the messages that a late write of the former Lease holder has set aside (storage/adopt.ts). Usually there are none. */
function requeue(
  state: DeliveryState,
  { stream, rule, known }: Omit<Pass, "rollout"> & { readonly known: KnowledgeWithDeadline },
  now: number,
): DeliveryEffect[] {
  const unplaced = stream.unplaced.length;
  const fellOff = requeueUnplaced({ stream, rule }, known);
  if (stream.unplaced.length < unplaced) markUnsaved(state, stream, { isUrgent: false, now });
  return noteUnsent("fellOff", stream.key, fellOff);
}

/** Brings the ledger up to the journal, and decides with both. A rollout that the stream ignores leaves the ledger as it is. */
function decideWithLedger(
  pass: Pass & Pick<Draft, "journal" | "gate" | "eachCluster">,
  knowledge: KnowledgeWithDeadline,
  now: number,
): { readonly ledger: Ledger; readonly decision: Decision; readonly lacksDetails: boolean } {
  const silence = silenceAtFirst(pass, now);
  if (silence !== null) return { ledger: pass.stream.ledger, decision: silence, lacksDetails: false };
  const { ledger, isBehind } = followLedger({ ...pass, knowledge, now });
  return { ledger, ...decideInTime({ ...pass, ledger, isBehind }, knowledge, now) };
}

function noteWaits(
  stream: StreamState,
  { decision, lacksDetails, known }: { decision: Decision; lacksDetails: boolean; known: KnowledgeWithDeadline },
  now: number,
): void {
  noteGuessed(stream, known.guessed);
  if (!lacksDetails) stopAwaitingDetails(stream);
  if (decision.kind === "awaitGit") return awaitGit(stream, now);
  // Keep `awaitsGitSinceMs` after `maxHold`, or the next pass waits again and withdraws this message.
  if (!known.hasGuessed) stopAwaitingGit(stream);
  // The wait for details begins once the order is known, because after an outage the host's answers come one by one.
  if (lacksDetails && decision.kind !== "unconfirmed") awaitDetails(stream, now);
}

/** The next time at which the decision can change although Fleet shows nothing new. */
function nextPassMs(pass: Pass & Pick<Draft, "journal">, decision: Decision, now: number): number {
  const { slowMs, longMs } = waitingTimes(pass);
  const { targetBundles } = pass.rollout;
  const times = [
    slowMs,
    longMs,
    ...ownWaitTimesMs(pass),
    ...(targetBundles === undefined
      ? []
      : ownSettleTimesMs(pass.stream.ledger.entries, targetBundles, pass.rule.timing.settleMs)),
    ...furtherAppsDueMs(pass.stream.ledger),
    ...crashLoopEndsMs(pass.stream.ledger, pass.rollout),
  ];
  return Math.min("wakeAtMs" in decision ? decision.wakeAtMs : Infinity, ...times.filter((it) => it > now));
}

/** The stream's journal with this rollout in it. It is the same object if the rollout adds nothing. */
function journalAfter({ stream, rule, rollout }: Pass, now: number): Journal {
  const commitsMax = traitsOf(rule.config.type).marksCommits ? seenCommitsMax : unmarkedSeenCommitsMax;
  // A ledger that still waits for its first answer from the git host will begin at the journal's oldest commit.
  const ledgerCommit = stream.ledger.commit || (stream.journal.turns[0]?.commit ?? "");
  const observed = observe(stream.journal, rollout, { seenCommitsMax: commitsMax, ledgerCommit, now });
  return withLastRun(withVisits(observed, { stream, rollout }), { before: stream.journal, rollout });
}
