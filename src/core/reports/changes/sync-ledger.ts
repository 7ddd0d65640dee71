import { isOnHost } from "../../destination/kinds.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import type { LandingsDelta } from "../../git/landing.ts";
import { type Rule, hasAppScope } from "../../notification/rule.ts";
import { trimLedger } from "../../pull-requests/trim-ledger.ts";
import { type FileLocation, mayAffectGitRepo, createFileLocator } from "../../pull-requests/folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { maySharePastSuccess } from "../../pull-requests/evidence.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import { advanceLedger } from "../../pull-requests/advance-ledger.ts";
import { type ObservedChange, assignImpacts, assignImpactsByFiles } from "../../pull-requests/impacts.ts";
import { markUnreportedFailure } from "../../pull-requests/unhealthy-bundles.ts";
import { accumulateTagEdits } from "../../pull-requests/value-tags.ts";
import {
  applySuccess,
  withAllClustersReady,
  createTargetSnapshot,
  applyRevertsAndReturns,
  suppressEntryUpdates,
} from "../../pull-requests/transitions.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { type Journal, type SeenCommit, hasCommitRun, isDeliveredOrSkipped } from "../../delivery/stream/journal.ts";
import { predictReceived } from "../../delivery/stream/received.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { findUnappliedCommits } from "./unapplied.ts";
import { updateCrashWarnings } from "./crash-loops.ts";
import { recordEntryApps } from "./entry-apps.ts";
import { type LedgerContext, evaluateEntries, getStageNames } from "./evaluate-entries.ts";

import { recordEntryCauses } from "./entry-cause.ts";
import { isJobSlow, recordEntryWaits } from "./entry-wait.ts";
import { canListPullRequests, getNumberPrefix, usesBundleOutcomes } from "./pull-request-updates.ts";
import { limits } from "../../limits.ts";
import { linkLatePullRequest } from "../../pull-requests/late-pull-requests.ts";
import { updateEntryOutages } from "../../pull-requests/outages.ts";
import { clearInitialUnrelated, clearUnrelatedWhileBlocked } from "./unrelated-landings.ts";

export interface LedgerSyncResult {
  readonly ledger: Ledger;
  /** True if a git query is pending, so that the ledger has not reached Fleet's commit. */
  readonly isBehind: boolean;
}

/** Advances the stream's ledger through the journal's commits that it has not processed, up to the rollout. */
export function syncLedger(context: LedgerContext): LedgerSyncResult {
  const { stream, rule, journal, graph } = context;
  let { ledger } = stream;
  if (!canListPullRequests(rule) || graph.preview !== undefined) {
    // If the rule later enables pull requests, they are counted from the commit that runs then.
    const { runs } = journal;
    return {
      ledger:
        ledger.commit === runs ? ledger : { ...ledger, commit: runs, runs, entries: [], tags: undefined, bundles: undefined },
      isBehind: false,
    };
  }
  ledger = linkLateLandings(ledger, context);
  for (const seenCommit of listUnprocessedCommits(ledger, journal)) {
    const arrived = seenCommit.commit === ledger.commit ? ledger : moveLedgerTo(seenCommit, ledger, context);
    if (arrived === "later") continue;
    const evaluated = arrived && evaluateCommit(seenCommit, arrived, context);
    if (evaluated === null) return { ledger: arrived ?? ledger, isBehind: true };
    ledger = evaluated.isResumed === true ? suppressLegacyUpdates(seenCommit, evaluated, context) : evaluated;
  }
  const { keepsRow } = getDestinationTraits(rule.config.type);
  const namesApps = (keepsRow || hasAppScope(rule)) && ledger.commit === context.rollout.key.commit;
  if (!namesApps) return { ledger: recordEntryWaits(ledger, context), isBehind: false };
  if (keepsRow) ledger = updateCrashWarnings(ledger, context.rollout, context.now);
  ledger = recordEntryWaits(recordEntryCauses(ledger, context.rollout), context);
  return { ledger: recordEntryApps(stream.ledger, { ...context, ledger }, hasAppScope(rule)), isBehind: false };
}

/** Converts pushes into the pull requests that the host linked late. After a restart, only the newest push is queried. */
function linkLateLandings(ledger: Ledger, { graph, now }: LedgerContext): Ledger {
  return ledger.entries.reduce((named, { number, commit, state }) => {
    const isRecent = commit === ledger.commit && (state.status === "open" || now - state.ms < limits.commitUnknownForNowMs);
    const landing = number === 0 && graph.lateLanding?.(commit, { isRecent });
    return landing ? linkLatePullRequest(named, landing, createFileLocator(graph.layout)) : named;
  }, ledger);
}

/** Starts at the ledger's own commit, or at an earlier one that has since been proven to run everywhere. */
function listUnprocessedCommits({ commit, runs }: Ledger, { commits, runs: running }: Journal): readonly SeenCommit[] {
  if (commit === "") return commits;
  const isProvenToRun = (it: SeenCommit) => it.commit === running && running !== runs && it.outcome === "ran";
  const first = commits.findIndex((it) => it.commit === commit || isProvenToRun(it));
  // A journal from an earlier release may not contain the ledger's commit. Its other commits may be older than that.
  return first === -1 ? commits.slice(-1) : commits.slice(first);
}

/** "later": the move is deferred to the next commit or a later evaluation. null: a git query is pending. */
function moveLedgerTo(seenCommit: SeenCommit, ledger: Ledger, context: LedgerContext): Ledger | "later" | null {
  const { stream, rule, rollout, journal, graph, now } = context;
  const isCurrent = seenCommit === journal.commits.at(-1);
  const isDeploying = isCurrent && rollout.phase === "deploying";
  const countsWithNextCommit = !isCurrent && seenCommit.change === undefined && !hasCommitRun(seenCommit) && ledger.commit !== "";
  if (countsWithNextCommit || (isDeploying && isSkippedForNow(seenCommit, ledger, context))) return "later";
  const move = findLandingsDelta(ledger.commit, seenCommit.commit, graph);
  if (move === "unknownYet") return null;
  // A destination on the git host may still be granted access, and then gets all the landings that it missed. So the ledger gives
  // them up only once the success was reported without them.
  const mayGiveUp = isOnHost(rule.config) ? hasCommitRun(seenCommit) && isDeliveredOrSkipped(seenCommit) : !isDeploying;
  if (move === "unknownEver" && !mayGiveUp) return "later";
  const moveContext = { locate: createFileLocator(graph.layout), numberPrefix: getNumberPrefix(rule) };
  const delta = move === "unknownEver" ? { gained: [], lost: [], isExact: false } : move;
  const tags = accumulateTagEdits(ledger.tags, delta, moveContext.locate);
  const to = createTargetSnapshot(rollout.clusters, { commit: seenCommit.commit, ms: now });
  const arrived = advanceLedger({ ...ledger, ...(tags && { tags }) }, { ...delta, to }, moveContext);
  const next = ledger.commit === "" ? clearInitialUnrelated(arrived, to, context) : arrived;
  const hasGap = move === "unknownEver" || ledger.commit === "";
  const trimOptions = {
    now,
    reportedVersion: stream.reportedVersion,
    keepsReported: getDestinationTraits(rule.config.type).keepsRow,
  };
  return trimLedger(hasGap ? { ...next, gapVersion: next.version, bundles: undefined } : next, trimOptions);
}

/**
 * Under `unchanged: skip`, the ledger ignores a deploying commit that has changed nothing so far, unless an entry may have an
 * update.
 */
function isSkippedForNow(seenCommit: SeenCommit, ledger: Ledger, context: LedgerContext): boolean {
  const { rule, rollout } = context;
  // A change that waits for its own bundles must not wait for other bundles only because a commit without changes arrived.
  const open = ledger.entries.filter((it) => it.state.status === "open");
  // The change must not miss a sign of its failure either, or it would succeed when a later change corrects it.
  const showsProblem = () => [...(rollout.targetBundles?.byName.values() ?? [])].some((it) => it.problem !== undefined);
  const mayHaveUpdates = open.length > 0 && ((usesBundleOutcomes(rule) && areChangesKnown(rollout)) || showsProblem());
  return rule.unchanged === "skip" && seenCommit.change !== "some" && !mayHaveUpdates && !isJobSlow(context);
}

function findLandingsDelta(base: string, head: string, graph: CommitGraph): LandingsDelta | "unknownYet" | "unknownEver" {
  const gained = graph.landings(base, head);
  if (typeof gained === "string") return gained;
  if (base === "" || gained.root === base) return { gained: gained.landings, lost: [], isExact: true };
  const lost = graph.landings(head, base);
  if (lost === "unknownYet") return lost;
  if (lost === "unknownEver") return { gained: gained.landings, lost: [], isExact: false };
  const move = { gained: gained.landings, lost: lost.landings, isExact: lost.root === gained.root };
  const isShorter = gained.root !== head || lost.root !== base;
  if (move.isExact || !isShorter || gained.root === "" || lost.root === "") return move;
  // The lists begin at different commits if Fleet was pinned into a merged branch. The delta between those two closes the gap.
  const between = findLandingsDelta(lost.root, gained.root, graph);
  if (between === "unknownYet") return between;
  return between === "unknownEver" ? move : { ...move, between, isExact: between.isExact };
}

/** Updates the entries' states from what Fleet did with this commit. null: a git query is pending. */
function evaluateCommit(seenCommit: SeenCommit, arrived: Ledger, context: LedgerContext): Ledger | null {
  const { rule, rollout, journal, now } = context;
  const { commit } = seenCommit;
  const isCurrent = seenCommit === journal.commits.at(-1);
  const snapshot = createTargetSnapshot(rollout.clusters, { commit, ms: now });
  const isShown = isCurrent && hasAppScope(rule) && areChangesKnown(rollout);
  const isFinal = !isCurrent || rollout.phase !== "deploying" || isShown;
  const change = seenCommit.change ?? (isShown ? "none" : undefined);
  const unapplied = [findUnappliedCommits(journal, rollout)].find((it) => it?.has(commit));
  // While Fleet has not applied this commit, the changes that it has applied belong to the earlier commits alone.
  const mixedWith = unapplied === undefined ? listMixedCommits(seenCommit, journal) : [];
  const prepared = assignImpactsByFiles(
    applyRevertsAndReturns(clearUnrelatedWhileBlocked(arrived, snapshot, context), snapshot),
    isCurrent && change !== "some" ? getImpactLocations(context) : [],
  );
  const ledger = applyObservedChange(prepared, { commit, change, rule, isFinal, mixedWith });
  if (isCurrent) return evaluateEntries(applyOutages(ledger, context), context);
  const hadProblem = seenCommit.outcome === "failed" || seenCommit.hadProblem === true;
  if (seenCommit.outcome !== "ran")
    return hadProblem && seenCommit.change === "some" ? markUnreportedFailure(ledger, unapplied) : ledger;
  const target = { rollout, stages: getStageNames(context) };
  const hasSettled = (it: Entry) => !usesBundleOutcomes(rule) || maySharePastSuccess(it, ledger, target);
  const unreported = { ...withAllClustersReady(snapshot), getRollbackFrom: () => undefined, hasSettled };
  const ran = ledger.runs === commit ? ledger : { ...applySuccess(ledger, unreported, getNumberPrefix(rule)), runs: commit };
  // Until a commit is replaced, `when` may still accept its success.
  return seenCommit.isSkipped === true && seenCommit.shows !== "ended"
    ? suppressEntryUpdates(ran, { commit, isFilteredOut: true })
    : ran;
}

function applyOutages(ledger: Ledger, { rollout: { gitRepo, targetBundles }, graph: { outages } }: LedgerContext): Ledger {
  return targetBundles && outages
    ? updateEntryOutages(ledger, { gitRepoUid: gitRepo.uid, byName: targetBundles.byName, outages })
    : ledger;
}

/** If Fleet cannot show what its commit changes, files in these locations count as a change. A slow Job may still show it. */
function getImpactLocations(context: LedgerContext): readonly FileLocation[] {
  if (context.rollout.failure?.kind === "job") return ["inside", "unclear"];
  return isJobSlow(context) ? ["inside"] : [];
}

/** After an upgrade from a version without a ledger, prevents a second report of the states that the old version reported. */
function suppressLegacyUpdates(
  seenCommit: SeenCommit,
  ledger: Ledger,
  { stream, rule, rollout, journal }: LedgerContext,
): Ledger {
  const suppressed = isDeliveredOrSkipped(seenCommit) ? suppressEntryUpdates(ledger, { commit: seenCommit.commit }) : ledger;
  if (seenCommit !== journal.commits.at(-1)) return suppressed;
  if (rollout.phase === "deploying") return ledger;
  const hasFailed = predictReceived(stream, rule).hasOpenFailure;
  return { ...(hasFailed === (rollout.phase === "failed") ? suppressed : ledger), isResumed: undefined };
}

/** True once Fleet's ids show all that its commit changes, whether or not the rollout succeeds. */
function areChangesKnown({ targetBundles }: Rollout): boolean {
  return (
    targetBundles?.isSettled === true && [...targetBundles.byName.values()].every((it) => it.isKnown || it.phase === "failed")
  );
}

/** See `ObservedChange.mixedWith`. */
function listMixedCommits(seenCommit: SeenCommit, { commits }: Journal): readonly string[] {
  const upTo = commits.slice(0, commits.indexOf(seenCommit) + 1);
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
function applyObservedChange(
  ledger: Ledger,
  {
    change,
    rule,
    isFinal,
    ...observed
  }: Omit<ObservedChange, "change"> & Pick<SeenCommit, "change"> & { rule: Rule; isFinal: boolean },
): Ledger {
  if (change === undefined || (change === "none" && !isFinal)) return ledger;
  const updated = assignImpacts(ledger, { ...observed, change });
  // Under `unchanged: skip` such entries are never reported, and their files show that a rollback does not affect them. An entry
  // that is already "unchanged" is kept, or its commit would be cited instead of it.
  const isSkipped = ({ impact, location, state }: Entry) =>
    impact === "none" && !mayAffectGitRepo(location) && state.status !== "unchanged";
  // A per-app status needs the entry, as evidence that the commit changed nothing.
  if (rule.unchanged !== "skip" || hasAppScope(rule) || !updated.entries.some(isSkipped)) return updated;
  return { ...updated, entries: updated.entries.filter((it) => !isSkipped(it)) };
}
