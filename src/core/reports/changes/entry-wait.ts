import { getDestinationTraits } from "../../destination/traits.ts";
import { overwrittenText } from "../../message/comment/bundle-waits.ts";
import { pendingAfterMs } from "../../message/status/pending-from.ts";
import { isConfirming, buildProgressSentence } from "../../message/sentences/progress.ts";
import { type Sentence, parseOptionalCause, toStoredWait } from "../../message/sentences/sentence.ts";
import { type Rule, hasAppScope } from "../../notification/rule.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { EntryWait } from "../../pull-requests/entry-state.ts";
import { type Ledger, changesNoBundle, isEntryAbsent, isReplacedByUnhealthy, mapEntries } from "../../pull-requests/ledger.ts";
import { setEntryState } from "../../pull-requests/transitions.ts";
import { slowStartMs } from "../../verdict/bundles/bundle-problem.ts";
import { isPodCause, stripPodCounts } from "../../released/pod-cause.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { MessageParams, ReportContext } from "../context.ts";
import { getWaitingTimes } from "../waiting.ts";
import { shortenCause, getEntryVerdict } from "./entry-cause.ts";
import { usesBundleOutcomes, mayShowProgress } from "./pull-request-rules.ts";

// A rollout's waiting text restarts with each commit, and ends when any bundle fails. So each entry records what its own bundles
// wait for. That is reported to the entry's author after two minutes, and again only if the cause changes.

type WaitContext = ReportContext & { readonly now: number };

/** A new cause is delayed by this fraction of the entry's age, so that a day of changing causes costs about thirty writes. */
const pauseRatio = 0.2;

function reportsWaits(rule: Rule): boolean {
  return (
    hasAppScope(rule) ||
    (getDestinationTraits(rule.config.type).keepsRow && usesBundleOutcomes(rule) && rule.events.has("GitRepoWaiting"))
  );
}

/** True if Fleet's Job takes so long that the wait must be reported, although the commit's changes are not known yet. */
export function isJobSlow({ rule, rollout: { waitingFor, startedMs }, now }: WaitContext): boolean {
  return now >= startedMs + slowStartMs && reportsWaits(rule) && waitingFor.some((it) => it.code === "JobUnfinished");
}

export function recordEntryWaits(
  ledger: Ledger,
  { rule, rollout, journal, now }: WaitContext & Pick<MessageParams, "journal">,
): Ledger {
  if (!reportsWaits(rule) || rollout.phase === "ready" || rollout.awaitsCause === true) return ledger;
  // A change that joins a long wait is reported sooner (../waiting.ts), and must not get the same report again.
  const isLong = getWaitingTimes({ rule, rollout, journal }).longMs <= now;
  return mapEntries(ledger, (entry) => {
    const joinsLongWait = isLong && entry.state.wait === undefined;
    const mayBeDue = joinsLongWait || entry.details.cause?.podFault !== undefined || now >= getDueMs(entry, rollout);
    const sentence = isWaiting(entry, rule) && mayBeDue ? describeWait(entry, { ledger, rollout }, now) : undefined;
    if (sentence === undefined) return entry;
    const stored = toStoredWait(sentence);
    const wait = { ms: now, ...stored, reason: shortenCause(stored.reason) };
    if (!joinsLongWait && !shouldReportWait(wait, entry, rollout)) return entry;
    const { ready, total } = getEntryVerdict(entry, rollout).clusters;
    const state = { ...entry.state, wait, ready, total };
    // The status of Fleet's current commit is updated with the rollout anyway, so its entry needs no new version.
    return hasAppScope(rule) && entry.commit === rollout.key.commit
      ? { ...entry, state }
      : setEntryState(entry, state, ledger.version + 1);
  });
}

/** The times at which the wait of an entry may have to be reported, although Fleet shows nothing new. */
export function listEntryWaitTimesMs({ stream, rule, rollout }: ReportContext): readonly number[] {
  if (!reportsWaits(rule) || rollout.phase === "ready") return [];
  const entryTimes = stream.ledger.entries.filter((it) => isWaiting(it, rule)).map((it) => getDueMs(it, rollout));
  return rollout.applied ? entryTimes : [...entryTimes, rollout.startedMs + pendingAfterMs, rollout.startedMs + slowStartMs];
}

function isWaiting(entry: Entry, rule: Rule): boolean {
  return (
    entry.state.status === "open" &&
    entry.impact === "own" &&
    !isEntryAbsent(entry) &&
    !changesNoBundle(entry) &&
    mayShowProgress(entry, rule)
  );
}

/** The earliest time for the first report of the entry's wait, or for the report of another cause. */
function getDueMs({ state: { wait, ms, commit } }: Entry, { key, startedMs }: Rollout): number {
  if (wait !== undefined) return wait.ms + Math.max(slowStartMs, (wait.ms - ms) * pauseRatio);
  return (commit === key.commit ? Math.min(ms, startedMs) : ms) + slowStartMs;
}

function shouldReportWait({ reason, ms }: EntryWait, entry: Entry, rollout: Rollout): boolean {
  const reportedReason = entry.state.wait?.reason;
  const isPodFailure = entry.details.cause?.podFault !== undefined && isPodCause(reason);
  const wasPodFailure = isPodCause(reportedReason ?? "");
  // A new Pod failure is reported immediately. Its end is not, because a crashing Pod shows no failure between its crashes.
  if (isPodFailure !== wasPodFailure) return isPodFailure;
  const isNewReason =
    reportedReason === undefined || (reason !== "" && stripPodCounts(reason) !== stripPodCounts(reportedReason));
  return isNewReason && ms >= getDueMs(entry, rollout);
}

/** Describes what the entry waits for; undefined if its outcome is near, or Fleet's Job is about to write its bundles. */
function describeWait(
  entry: Entry,
  { ledger, rollout }: { ledger: Ledger; rollout: Rollout },
  now: number,
): Sentence | undefined {
  const { targetBundles, failure, startedMs } = rollout;
  const mayBeUnrelated = entry.location !== "inside" && entry.pendingMatch !== undefined;
  if (targetBundles?.isWritten !== true && (mayBeUnrelated || now < startedMs + pendingAfterMs)) return undefined;
  const isSkipped = entry.bundles?.some((it) => targetBundles?.byName.get(it)?.isSkipped === true) === true;
  const verdict = getEntryVerdict(entry, rollout);
  if (failure !== null && (isSkipped || !verdict.applied))
    return {
      prefix: "Not deployed yet, and Fleet cannot apply a later commit",
      cause: parseOptionalCause(entry.details.cause?.text),
    };
  const { ready, total } = verdict.clusters;
  const isRelabelling = verdict.applied && verdict.waitingFor[0]?.code === "ClusterCommit";
  if (isRelabelling || (verdict.applied && ready === total && isConfirming(verdict))) return undefined;
  return isReplacedByUnhealthy(entry, ledger) ? { prefix: overwrittenText } : buildProgressSentence(verdict);
}
