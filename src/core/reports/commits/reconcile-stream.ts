import { listBundleWaits } from "../../message/comment/bundle-waits.ts";
import { setSettlingPullRequests, setBundleWaits } from "../../delivery/stream/rows.ts";
import { executeDecision } from "./execute-decision.ts";
import { listCrashWarningEndsMs } from "../changes/crash-loops.ts";
import { listMoreAppsDueMs } from "../changes/entry-apps.ts";
import { listEntryWaitTimesMs } from "../changes/entry-wait.ts";
import { listSettlingPullRequests } from "../changes/select-entries.ts";
import { type ReportDecision, decideIfIgnored } from "./decide.ts";
import { type DeliveryEffect, createUnsentNote } from "../../delivery/stream/effect.ts";
import { type GraphWithDeadline, addGitDeadline } from "../git-deadline.ts";
import { recordObservation } from "./record-observation.ts";
import { requeueDisplaced } from "./requeue-displaced.ts";
import { attachStream } from "./attach-stream.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { type DeliveryState, openStream, markUnsaved } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { getWaitingTimes } from "../waiting.ts";
import { markDrift, updateJournalReflog } from "./journal-reflog.ts";
import { withdrawStaleMessages } from "../../delivery/stream/withdraw.ts";
import type { MessageParams, ReportContext, ReportResult } from "../context.ts";
import {
  startWaitingForDetails,
  setGuessedComparison,
  stopWaitingForDetails,
  stopWaitingForGit,
  startWaitingForGit,
} from "../../delivery/stream/blockers.ts";
import { syncLedger } from "../changes/sync-ledger.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import { decideWithTimeout } from "./decide-with-timeout.ts";
import { listEntrySettleTimesMs } from "../../pull-requests/changed-clusters.ts";
import { type Journal, seenCommitsMax, unmarkedSeenCommitsMax } from "../../delivery/stream/journal.ts";
import { observeRollout } from "../../delivery/stream/observe-rollout.ts";
import { updateLastRun } from "../changes/since-last-run.ts";
import { resetIfReportedByOthers } from "./returning-target.ts";

export interface StreamInput extends Omit<ReportContext, "stream">, Pick<MessageParams, "gate" | "eachCluster"> {
  readonly memory: string;
  readonly graph: CommitGraph;
  /** See `attachStream`. */
  readonly isDeserted?: boolean;
  /** Set for the stream of a preview or an application. */
  readonly subject?: string;
}

declare const isReconciled: unique symbol;

/**
 * A stream whose journal and ledger already include the rollout. Only `reconcileStream` creates one, so code that reads those two
 * cannot be called before it.
 */
export type ReconciledStream = Pick<ReportContext, "stream" | "rule"> &
  Pick<StreamInput, "graph"> & { readonly [isReconciled]: true };

/** Compares the current rollout with its stream, and queues a message if anything is new. */
export function reconcileStream(
  state: DeliveryState,
  { rule, rollout, memory, graph, isDeserted = false, subject = "", gate, eachCluster }: StreamInput,
  now: number,
): ReportResult & { readonly reconciled: ReconciledStream } {
  const { notification, destination } = rule;
  const { namespace: gitRepoNamespace, name: gitRepoName } = rollout.gitRepo;
  const identity = { notification, destination, gitRepoNamespace, gitRepoName, target: rollout.target, subject };
  resetIfReportedByOthers(state, { identity, rule, rollout }, now);
  const stream = openStream(state, identity);
  const reconciled = { stream, rule, graph } as ReconciledStream;
  const attachment = attachStream(state, { stream, rule, rollout, isDeserted }, now);
  if (attachment.kind === "postponed")
    return {
      wakeAtMs: attachment.untilMs,
      isReportDue: false,
      effects: withdrawStaleMessages(state, { stream, rule }, now),
      reconciled,
    };
  const timedGraph = addGitDeadline(graph, { stream, rule }, now);
  const requeued = requeue(state, { stream, rule, timedGraph }, now);
  const previousError = stream.conditionError;

  // These steps only compute the next journal, the next ledger and the decision. The later steps change the stream.
  const journal = buildNextJournal({ stream, rule, rollout }, now);
  const context = { stream, rule, rollout: markDrift(rollout, journal), journal, gate, eachCluster };
  const { ledger, decision, isMissingDetails } = decideWithLedger(context, timedGraph, now);

  recordObservation(state, { stream, rule, rollout, memory, journal, ledger, decision, timedGraph }, now);
  if (getDestinationTraits(rule.config.type).keepsRow) {
    setSettlingPullRequests(stream, listSettlingPullRequests(stream.ledger, context));
    setBundleWaits(stream, listBundleWaits(rollout));
  }
  recordWaits(stream, { decision, isMissingDetails, timedGraph }, now);
  const effects = [...requeued, ...executeDecision(state, { stream, rule, rollout, decision }, now)];
  if (stream.queue.length > 0) state.active.add(stream);
  return {
    wakeAtMs: getNextWakeMs(context, decision, now),
    isReportDue: stream.conditionError !== previousError,
    effects,
    reconciled,
  };
}

/**
 * Queues the messages that a late write of the previous Lease holder has displaced (storage/adopt.ts). Usually there are none.
 */
function requeue(
  state: DeliveryState,
  { stream, rule, timedGraph }: Omit<ReportContext, "rollout"> & { readonly timedGraph: GraphWithDeadline },
  now: number,
): DeliveryEffect[] {
  const countBefore = stream.toRequeue.length;
  const overflowed = requeueDisplaced({ stream, rule }, timedGraph);
  if (stream.toRequeue.length < countBefore) markUnsaved(state, stream, { isUrgent: false, now });
  return createUnsentNote("fellOff", stream.key, overflowed);
}

/** Syncs the ledger with the journal, and decides with both. A rollout that the stream ignores leaves the ledger unchanged. */
function decideWithLedger(
  context: ReportContext & Pick<MessageParams, "journal" | "gate" | "eachCluster">,
  graph: GraphWithDeadline,
  now: number,
): { readonly ledger: Ledger; readonly decision: ReportDecision; readonly isMissingDetails: boolean } {
  const ignored = decideIfIgnored(context, now);
  if (ignored !== null) return { ledger: context.stream.ledger, decision: ignored, isMissingDetails: false };
  const { ledger, isBehind } = syncLedger({ ...context, graph, now });
  return { ledger, ...decideWithTimeout({ ...context, ledger, isBehind }, graph, now) };
}

function recordWaits(
  stream: StreamState,
  {
    decision,
    isMissingDetails,
    timedGraph,
  }: { decision: ReportDecision; isMissingDetails: boolean; timedGraph: GraphWithDeadline },
  now: number,
): void {
  setGuessedComparison(stream, timedGraph.guessed);
  if (!isMissingDetails) stopWaitingForDetails(stream);
  if (decision.kind === "awaitGit") return startWaitingForGit(stream, now);
  // Keep `awaitsGitSinceMs` after `maxHold`, or the next evaluation waits again and withdraws this message.
  if (!timedGraph.hasGuessed) stopWaitingForGit(stream);
  // The wait for details begins once the order is known, because after an outage the host's responses arrive one by one.
  if (isMissingDetails && decision.kind !== "unconfirmed") startWaitingForDetails(stream, now);
}

/** The next time at which the decision can change although Fleet shows nothing new. */
function getNextWakeMs(context: ReportContext & Pick<MessageParams, "journal">, decision: ReportDecision, now: number): number {
  const { slowMs, longMs } = getWaitingTimes(context);
  const { targetBundles } = context.rollout;
  const times = [
    slowMs,
    longMs,
    ...listEntryWaitTimesMs(context),
    ...(targetBundles === undefined
      ? []
      : listEntrySettleTimesMs(context.stream.ledger.entries, targetBundles, context.rule.timing.settleMs)),
    ...listMoreAppsDueMs(context.stream.ledger),
    ...listCrashWarningEndsMs(context.stream.ledger, context.rollout),
  ];
  return Math.min("wakeAtMs" in decision ? decision.wakeAtMs : Infinity, ...times.filter((it) => it > now));
}

/** Returns the same journal if the rollout adds nothing. */
function buildNextJournal({ stream, rule, rollout }: ReportContext, now: number): Journal {
  const commitsMax = getDestinationTraits(rule.config.type).marksCommits ? seenCommitsMax : unmarkedSeenCommitsMax;
  // A ledger that still waits for its first response from the git host will begin at the journal's oldest commit.
  const ledgerCommit = stream.ledger.commit || (stream.journal.commits[0]?.commit ?? "");
  const observed = observeRollout(stream.journal, rollout, { seenCommitsMax: commitsMax, ledgerCommit, now });
  return updateLastRun(updateJournalReflog(observed, { stream, rollout }), { before: stream.journal, rollout });
}
