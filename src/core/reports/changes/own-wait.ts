import { traitsOf } from "../../destination/traits.ts";
import { overwrittenText } from "../../message/comment/bundle-waits.ts";
import { pendingAfterMs } from "../../message/status/pending-from.ts";
import { isConfirming, progress } from "../../message/sentences/progress.ts";
import { type Sentence, causeIn, storedWaitOf } from "../../message/sentences/sentence.ts";
import { type Rule, marksByApp } from "../../notification/rule.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { OwnWait } from "../../pull-requests/entry-state.ts";
import { type Ledger, changesNoBundle, hasLeft, isReplacedByTroubled, withEntries } from "../../pull-requests/ledger.ts";
import { said } from "../../pull-requests/words.ts";
import { slowStartMs } from "../../verdict/bundles/bundle-trouble.ts";
import { isPodCause, withoutCounts } from "../../released/pod-cause.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { Draft, Pass } from "../pass.ts";
import { waitingTimes } from "../waiting.ts";
import { causeLine, verdictOn } from "./own-cause.ts";
import { followsBundles, showsProgress } from "./pull-request-news.ts";

// A rollout's waiting text starts again with each commit, and ends when any bundle fails. So each entry records what its own
// bundles wait for. That is reported to the entry's author after two minutes, and again only if the cause changes.

type Waiting = Pass & { readonly now: number };

/** A new cause waits for this share of the entry's age, so that a day of changing causes costs some thirty writes. */
const pauseShare = 0.2;

function tellsWaits(rule: Rule): boolean {
  return marksByApp(rule) || (traitsOf(rule.config.type).keepsRow && followsBundles(rule) && rule.events.has("GitRepoWaiting"));
}

/** True if Fleet's Job takes so long that the wait must be reported, although the commit's changes are not known yet. */
export function isJobSlow({ rule, rollout: { waitingFor, startedMs }, now }: Waiting): boolean {
  return now >= startedMs + slowStartMs && tellsWaits(rule) && waitingFor.some((it) => it.code === "JobUnfinished");
}

export function withOwnWaits(ledger: Ledger, { rule, rollout, journal, now }: Waiting & Pick<Draft, "journal">): Ledger {
  if (!tellsWaits(rule) || rollout.phase === "ready" || rollout.awaitsCause === true) return ledger;
  // A change that joins a long wait is reported sooner (../waiting.ts), and must not get the same report again.
  const isLong = waitingTimes({ rule, rollout, journal }).longMs <= now;
  return withEntries(ledger, (entry) => {
    const joinsLongWait = isLong && entry.state.wait === undefined;
    const mayBeDue = joinsLongWait || entry.details.cause?.podFault !== undefined || now >= dueMs(entry, rollout);
    const sentence = isWaiting(entry, rule) && mayBeDue ? waitSentence(entry, { ledger, rollout }, now) : undefined;
    if (sentence === undefined) return entry;
    const stored = storedWaitOf(sentence);
    const wait = { ms: now, ...stored, reason: causeLine(stored.reason) };
    if (!joinsLongWait && !isNews(wait, entry, rollout)) return entry;
    const { ready, total } = verdictOn(entry, rollout).clusters;
    const state = { ...entry.state, wait, ready, total };
    // The status of Fleet's own commit follows the rollout anyway.
    return marksByApp(rule) && entry.commit === rollout.key.commit ? { ...entry, state } : said(entry, state, ledger.version + 1);
  });
}

/** The times at which the wait of an entry may have to be reported, although Fleet shows nothing new. */
export function ownWaitTimesMs({ stream, rule, rollout }: Pass): readonly number[] {
  if (!tellsWaits(rule) || rollout.phase === "ready") return [];
  const ofEntries = stream.ledger.entries.filter((it) => isWaiting(it, rule)).map((it) => dueMs(it, rollout));
  return rollout.applied ? ofEntries : [...ofEntries, rollout.startedMs + pendingAfterMs, rollout.startedMs + slowStartMs];
}

function isWaiting(entry: Entry, rule: Rule): boolean {
  return (
    entry.state.word === "open" &&
    entry.impact === "own" &&
    !hasLeft(entry) &&
    !changesNoBundle(entry) &&
    showsProgress(entry, rule)
  );
}

function dueMs({ state: { wait, ms, commit } }: Entry, { key, startedMs }: Rollout): number {
  if (wait !== undefined) return wait.ms + Math.max(slowStartMs, (wait.ms - ms) * pauseShare);
  return (commit === key.commit ? Math.min(ms, startedMs) : ms) + slowStartMs;
}

function isNews({ reason, ms }: OwnWait, entry: Entry, rollout: Rollout): boolean {
  const told = entry.state.wait?.reason;
  const [isPodFault, wasPodFault] = [entry.details.cause?.podFault !== undefined && isPodCause(reason), isPodCause(told ?? "")];
  // A crashing Pod shows no fault between its crashes.
  if (isPodFault !== wasPodFault) return isPodFault;
  const isOther = told === undefined || (reason !== "" && withoutCounts(reason) !== withoutCounts(told));
  return isOther && ms >= dueMs(entry, rollout);
}

/** Says what the entry waits for; undefined if its outcome is near, or Fleet's Job is about to show its bundles. */
function waitSentence(
  entry: Entry,
  { ledger, rollout }: { ledger: Ledger; rollout: Rollout },
  now: number,
): Sentence | undefined {
  const { targetBundles, failure, startedMs } = rollout;
  const mayBeOfOthers = entry.place !== "inside" && entry.matching !== undefined;
  if (targetBundles?.isWritten !== true && (mayBeOfOthers || now < startedMs + pendingAfterMs)) return undefined;
  const isSkipped = entry.bundles?.some((it) => targetBundles?.byName.get(it)?.isSkipped === true) === true;
  const verdict = verdictOn(entry, rollout);
  if (failure !== null && (isSkipped || !verdict.applied))
    return { opening: "Not deployed yet, and Fleet cannot apply a later commit", cause: causeIn(entry.details.cause?.text) };
  const { ready, total } = verdict.clusters;
  const isRelabelling = verdict.applied && verdict.waitingFor[0]?.code === "ClusterCommit";
  if (isRelabelling || (verdict.applied && ready === total && isConfirming(verdict))) return undefined;
  return isReplacedByTroubled(entry, ledger) ? { opening: overwrittenText } : progress(verdict);
}
