import { isOnHost } from "../../destination/kinds.ts";
import { traitsOf } from "../../destination/traits.ts";
import type { LandingsBetween } from "../../git/landing.ts";
import { type Rule, marksByApp } from "../../notification/rule.ts";
import { bounded } from "../../pull-requests/bounded.ts";
import { type FilePlace, mayConcern, placing } from "../../pull-requests/folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { maySharePastSuccess } from "../../pull-requests/evidence.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import { moved } from "../../pull-requests/move.ts";
import { type ShownChange, withImpacts, withImpactsByFiles } from "../../pull-requests/impacts.ts";
import { afterUnseenFailure } from "../../pull-requests/trouble.ts";
import { tagsAfterMove } from "../../pull-requests/value-tags.ts";
import { afterSuccess, asAllReady, momentOf, whileUnderWay, withoutNews } from "../../pull-requests/words.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { type Journal, type SeenCommit, hasRun, isDeliveredOrLeftOut } from "../../delivery/stream/journal.ts";
import { receivedBy } from "../../delivery/stream/received.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { unappliedCommits } from "./unapplied.ts";
import { withCrashLoops } from "./crash-loops.ts";
import { withApps } from "./entry-apps.ts";
import { type Following, judgeEntries, stagesOf } from "./judge-entries.ts";

import { withOwnCauses } from "./own-cause.ts";
import { isJobSlow, withOwnWaits } from "./own-wait.ts";
import { namesPullRequests, numberPrefixOf, followsBundles } from "./pull-request-news.ts";
import { limits } from "../../limits.ts";
import { namedLate } from "../../pull-requests/named-late.ts";
import { withOutages } from "../../pull-requests/outages.ts";
import { withoutBystandersAtFirst, withoutBystandersOfBlock } from "./bystanders.ts";

export interface Followed {
  readonly ledger: Ledger;
  /** True if an answer of the git host is missing, so that the ledger has not reached Fleet's commit. */
  readonly isBehind: boolean;
}

/** Takes the stream's ledger through the commits of the journal that it has not seen, up to the rollout. */
export function followLedger(following: Following): Followed {
  const { stream, rule, journal, knowledge } = following;
  let { ledger } = stream;
  if (!namesPullRequests(rule) || knowledge.preview !== undefined) {
    // If the rule asks for pull requests one day, they count from the commit that runs then.
    const { runs } = journal;
    return {
      ledger:
        ledger.commit === runs ? ledger : { ...ledger, commit: runs, runs, entries: [], tags: undefined, bundles: undefined },
      isBehind: false,
    };
  }
  ledger = withLateLandings(ledger, following);
  for (const turn of unseenTurns(ledger, journal)) {
    const arrived = turn.commit === ledger.commit ? ledger : movedTo(turn, ledger, following);
    if (arrived === "later") continue;
    const judged = arrived && judgedAt(turn, arrived, following);
    if (judged === null) return { ledger: arrived ?? ledger, isBehind: true };
    ledger = judged.isResumed === true ? resumedAt(turn, judged, following) : judged;
  }
  const { keepsRow } = traitsOf(rule.config.type);
  const namesApps = (keepsRow || marksByApp(rule)) && ledger.commit === following.rollout.key.commit;
  if (!namesApps) return { ledger: withOwnWaits(ledger, following), isBehind: false };
  if (keepsRow) ledger = withCrashLoops(ledger, following.rollout, following.now);
  ledger = withOwnWaits(withOwnCauses(ledger, following.rollout), following);
  return { ledger: withApps(stream.ledger, { ...following, ledger }, marksByApp(rule)), isBehind: false };
}

/**
 * Turns pushes into pull requests that the host has named late. After a restart, the host is asked only about the newest push.
 */
function withLateLandings(ledger: Ledger, { knowledge, now }: Following): Ledger {
  return ledger.entries.reduce((named, { number, commit, state }) => {
    const isRecent = commit === ledger.commit && (state.word === "open" || now - state.ms < limits.commitUnknownForNowMs);
    const landing = number === 0 && knowledge.lateLanding?.(commit, { isRecent });
    return landing ? namedLate(named, landing, placing(knowledge.layout)) : named;
  }, ledger);
}

/** The commits that the ledger must go through: from its own commit, or from an earlier one since proved to run everywhere. */
function unseenTurns({ commit, runs }: Ledger, { turns, runs: running }: Journal): readonly SeenCommit[] {
  if (commit === "") return turns;
  const hasProved = (it: SeenCommit) => it.commit === running && running !== runs && it.outcome === "ran";
  const first = turns.findIndex((it) => it.commit === commit || hasProved(it));
  // A journal that an earlier release has stored may lack the ledger's commit. Its other commits may be older than that.
  return first === -1 ? turns.slice(-1) : turns.slice(first);
}

/**
 * Moves the ledger to the turn's commit. "later": the move is left to the next commit or a later pass. null: an answer of the git
 * host is missing.
 */
function movedTo(turn: SeenCommit, ledger: Ledger, following: Following): Ledger | "later" | null {
  const { stream, rule, rollout, journal, knowledge, now } = following;
  const isCurrent = turn === journal.turns.at(-1);
  const isUnderWay = isCurrent && rollout.phase === "deploying";
  const countsWithNextCommit = !isCurrent && turn.change === undefined && !hasRun(turn) && ledger.commit !== "";
  if (countsWithNextCommit || (isUnderWay && isSkippedForNow(turn, ledger, following))) return "later";
  const move = moveBetween(ledger.commit, turn.commit, knowledge);
  if (move === "unknownYet") return null;
  // A destination on the git host may still be given access, and then gets all the landings that it missed. So the ledger gives
  // them up only once the success was reported without them.
  const mayGiveUp = isOnHost(rule.config) ? hasRun(turn) && isDeliveredOrLeftOut(turn) : !isUnderWay;
  if (move === "unknownEver" && !mayGiveUp) return "later";
  const reading = { place: placing(knowledge.layout), numberPrefix: numberPrefixOf(rule) };
  const known = move === "unknownEver" ? { gained: [], lost: [], isExact: false } : move;
  const tags = tagsAfterMove(ledger.tags, known, reading.place);
  const to = momentOf(rollout.clusters, { commit: turn.commit, ms: now });
  const arrived = moved({ ...ledger, ...(tags && { tags }) }, { ...known, to }, reading);
  const next = ledger.commit === "" ? withoutBystandersAtFirst(arrived, to, following) : arrived;
  const hasGap = move === "unknownEver" || ledger.commit === "";
  const bounds = { now, told: stream.toldVersion, keepsTold: traitsOf(rule.config.type).keepsRow };
  return bounded(hasGap ? { ...next, gapVersion: next.version, bundles: undefined } : next, bounds);
}

/**
 * Under `unchanged: skip`, the ledger ignores a deploying commit that has changed nothing so far, unless an author may have news.
 */
function isSkippedForNow(turn: SeenCommit, ledger: Ledger, following: Following): boolean {
  const { rule, rollout } = following;
  // A change that waits for its own bundles must not wait for other bundles, only because a commit without changes came.
  const open = ledger.entries.filter((it) => it.state.word === "open");
  // Nor may it miss a sign of its failure, or it would turn green when it is corrected.
  const showsTrouble = () => [...(rollout.targetBundles?.byName.values() ?? [])].some((it) => it.trouble !== undefined);
  const mayHaveNews = open.length > 0 && ((followsBundles(rule) && hasShownAll(rollout)) || showsTrouble());
  return rule.unchanged === "skip" && turn.change !== "some" && !mayHaveNews && !isJobSlow(following);
}

function moveBetween(base: string, head: string, knowledge: Knowledge): LandingsBetween | "unknownYet" | "unknownEver" {
  const gained = knowledge.landings(base, head);
  if (typeof gained === "string") return gained;
  if (base === "" || gained.root === base) return { gained: gained.landings, lost: [], isExact: true };
  const lost = knowledge.landings(head, base);
  if (lost === "unknownYet") return lost;
  if (lost === "unknownEver") return { gained: gained.landings, lost: [], isExact: false };
  const move = { gained: gained.landings, lost: lost.landings, isExact: lost.root === gained.root };
  const isShorter = gained.root !== head || lost.root !== base;
  if (move.isExact || !isShorter || gained.root === "" || lost.root === "") return move;
  // The lists begin at different commits if Fleet was pinned into a merged branch. The way between those two closes the gap.
  const between = moveBetween(lost.root, gained.root, knowledge);
  if (between === "unknownYet") return between;
  return between === "unknownEver" ? move : { ...move, between, isExact: between.isExact };
}

/** Gives the entries the states that follow from what Fleet did with the turn's commit. null: an answer is missing. */
function judgedAt(turn: SeenCommit, arrived: Ledger, following: Following): Ledger | null {
  const { rule, rollout, journal, now } = following;
  const { commit } = turn;
  const isCurrent = turn === journal.turns.at(-1);
  const moment = momentOf(rollout.clusters, { commit, ms: now });
  const isShown = isCurrent && marksByApp(rule) && hasShownAll(rollout);
  const isFinal = !isCurrent || rollout.phase !== "deploying" || isShown;
  const change = turn.change ?? (isShown ? "none" : undefined);
  const unapplied = [unappliedCommits(journal, rollout)].find((it) => it?.has(commit));
  // While Fleet has not applied this commit, the changes that it has applied belong to the earlier commits alone.
  const mixedWith = unapplied === undefined ? commitsMixedWith(turn, journal) : [];
  const underWay = withImpactsByFiles(
    whileUnderWay(withoutBystandersOfBlock(arrived, moment, following), moment),
    isCurrent && change !== "some" ? decidingPlaces(following) : [],
  );
  const ledger = withShownChange(underWay, { commit, change, rule, isFinal, mixedWith });
  if (isCurrent) return judgeEntries(withExcuses(ledger, following), following);
  const hadTrouble = turn.outcome === "failed" || turn.hadTrouble === true;
  if (turn.outcome !== "ran") return hadTrouble && turn.change === "some" ? afterUnseenFailure(ledger, unapplied) : ledger;
  const target = { rollout, stages: stagesOf(following) };
  const hasSettled = (it: Entry) => !followsBundles(rule) || maySharePastSuccess(it, ledger, target);
  const unreported = { ...asAllReady(moment), departureFrom: () => undefined, hasSettled };
  const ran = ledger.runs === commit ? ledger : { ...afterSuccess(ledger, unreported, numberPrefixOf(rule)), runs: commit };
  // Until a commit is replaced, `when` may still let its success through.
  return turn.isLeftOut === true && turn.shows !== "ended" ? withoutNews(ran, { commit, isLeftOut: true }) : ran;
}

function withExcuses(ledger: Ledger, { rollout: { gitRepo, targetBundles }, knowledge: { outages } }: Following): Ledger {
  return targetBundles && outages
    ? withOutages(ledger, { gitRepoUid: gitRepo.uid, byName: targetBundles.byName, outages })
    : ledger;
}

/** If Fleet cannot show what its commit changes, files in these places count as a change. A slow Job may still show it. */
function decidingPlaces(following: Following): readonly FilePlace[] {
  if (following.rollout.failure?.kind === "job") return ["inside", "unclear"];
  return isJobSlow(following) ? ["inside"] : [];
}

/** After an upgrade from a version without a ledger, keeps the states that the old version reported from being news again. */
function resumedAt(turn: SeenCommit, ledger: Ledger, { stream, rule, rollout, journal }: Following): Ledger {
  const told = isDeliveredOrLeftOut(turn) ? withoutNews(ledger, { commit: turn.commit }) : ledger;
  if (turn !== journal.turns.at(-1)) return told;
  if (rollout.phase === "deploying") return ledger;
  const hasFailed = receivedBy(stream, rule).hasOpenFailure;
  return { ...(hasFailed === (rollout.phase === "failed") ? told : ledger), isResumed: undefined };
}

/** True once Fleet's ids show all that its commit changes, whether or not the rollout succeeds. */
function hasShownAll({ targetBundles }: Rollout): boolean {
  return (
    targetBundles?.isSettled === true && [...targetBundles.byName.values()].every((it) => it.isKnown || it.phase === "failed")
  );
}

/** See `ShownChange.mixedWith`. */
function commitsMixedWith(turn: SeenCommit, { turns }: Journal): readonly string[] {
  const upTo = turns.slice(0, turns.indexOf(turn) + 1);
  return upTo
    .slice(
      Math.max(
        0,
        upTo.findLastIndex((it) => it.mayHaveComeEarlier !== true),
      ),
      -1,
    )
    .map((it) => it.commit);
}

/** Records in the entries whether the commit changed the target. "none" must be final, as it can still turn into a change. */
function withShownChange(
  ledger: Ledger,
  {
    change,
    rule,
    isFinal,
    ...shown
  }: Omit<ShownChange, "change"> & Pick<SeenCommit, "change"> & { rule: Rule; isFinal: boolean },
): Ledger {
  if (change === undefined || (change === "none" && !isFinal)) return ledger;
  const placed = withImpacts(ledger, { ...shown, change });
  // Under `unchanged: skip` such entries are never reported, and their files show that a rollback does not affect them.
  // A bystander has its word already. It stays, or its commit would be cited in its place.
  const isSkipped = ({ impact, place, state }: Entry) => impact === "none" && !mayConcern(place) && state.word !== "unchanged";
  // A status by app must know of such a commit that it changed nothing.
  if (rule.unchanged !== "skip" || marksByApp(rule) || !placed.entries.some(isSkipped)) return placed;
  return { ...placed, entries: placed.entries.filter((it) => !isSkipped(it)) };
}
