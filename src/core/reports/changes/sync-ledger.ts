import { isOnHost } from "../../destination/kinds.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import type { LandingsDelta } from "../../git/landing.ts";
import { hasAppScope } from "../../notification/rule.ts";
import { trimLedger } from "../../pull-requests/trim-ledger.ts";
import { createFileLocator } from "../../pull-requests/folders.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import { advanceLedger } from "../../pull-requests/advance-ledger.ts";
import { accumulateTagEdits } from "../../pull-requests/value-tags.ts";
import { createTargetSnapshot, suppressEntryUpdates } from "../../pull-requests/transitions.ts";
import { type Journal, type SeenCommit, hasCommitRun, isDeliveredOrSkipped } from "../../delivery/stream/journal.ts";
import { predictReceived } from "../../delivery/stream/received.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { updateCrashWarnings } from "./crash-loops.ts";
import { areChangesKnown, evaluateSeenCommit } from "./evaluate-seen-commit.ts";
import { recordEntryApps } from "./entry-apps.ts";
import type { LedgerContext } from "./evaluate-entries.ts";
import { recordEntryCauses } from "./entry-cause.ts";
import { isJobSlow, recordEntryWaits } from "./entry-wait.ts";
import { canListPullRequests, getNumberPrefix, usesBundleOutcomes } from "./pull-request-rules.ts";
import { limits } from "../../limits.ts";
import { linkLatePullRequest } from "../../pull-requests/late-pull-requests.ts";
import { clearInitialUnrelated } from "./unrelated-landings.ts";

export interface LedgerSyncResult {
  readonly ledger: Ledger;
  /** True if a git query is pending, so that the ledger has not reached Fleet's commit. */
  readonly isBehind: boolean;
}

/** Advances the stream's ledger through the journal's commits that it has not processed, up to the rollout. */
export function syncLedger(context: LedgerContext): LedgerSyncResult {
  const { stream, rule, journal, graph } = context;
  const needsEntries = canListPullRequests(rule) && graph.preview === undefined;
  if (!needsEntries) return { ledger: resetToRunningCommit(stream.ledger, journal), isBehind: false };

  const linked = linkLateLandings(stream.ledger, context);
  const { ledger, isBehind } = processCommits(linked, context);
  if (isBehind) return { ledger, isBehind };
  return { ledger: recordEntryDetails(ledger, context), isBehind: false };
}

/** If the rule later enables pull requests, they are counted from the commit that runs then. */
function resetToRunningCommit(ledger: Ledger, { runs }: Journal): Ledger {
  return ledger.commit === runs ? ledger : { ...ledger, commit: runs, runs, entries: [], tags: undefined, bundles: undefined };
}

/**
 * Converts pushes into the pull requests that the host linked late. The links are read from a cache, which is empty after a
 * restart. `isRecent` has the host queried again, and is set only for a push at the ledger's commit that is still open, or got
 * its state recently at the ledger's commit.
 */
function linkLateLandings(ledger: Ledger, { graph, now }: LedgerContext): Ledger {
  return ledger.entries.reduce((linked, { number, commit, state }) => {
    const isRecent = commit === ledger.commit && (state.status === "open" || now - state.ms < limits.commitUnknownForNowMs);
    const landing = number === 0 && graph.lateLanding?.(commit, { isRecent });
    return landing ? linkLatePullRequest(linked, landing, createFileLocator(graph.layout)) : linked;
  }, ledger);
}

/** Moves the ledger to each unprocessed commit in turn, and evaluates its entries there. Stops at a pending git query. */
function processCommits(start: Ledger, context: LedgerContext): LedgerSyncResult {
  let ledger = start;
  for (const seenCommit of listUnprocessedCommits(start, context.journal)) {
    const moved = seenCommit.commit === ledger.commit ? ledger : moveLedgerTo(seenCommit, ledger, context);
    if (moved === "later") continue;
    if (moved === null) return { ledger, isBehind: true };
    const evaluated = evaluateSeenCommit(seenCommit, moved, context);
    if (evaluated === null) return { ledger: moved, isBehind: true };
    ledger = evaluated.isResumed === true ? suppressLegacyUpdates(seenCommit, evaluated, context) : evaluated;
  }
  return { ledger, isBehind: false };
}

/** Records what each entry waits for. Comments and per-app statuses also show its cause and its apps. */
function recordEntryDetails(ledger: Ledger, context: LedgerContext): Ledger {
  const { stream, rule, rollout, now } = context;
  const { keepsRow } = getDestinationTraits(rule.config.type);
  const namesApps = (keepsRow || hasAppScope(rule)) && ledger.commit === rollout.key.commit;
  if (!namesApps) return recordEntryWaits(ledger, context);
  const withWarnings = keepsRow ? updateCrashWarnings(ledger, rollout, now) : ledger;
  const withCauses = recordEntryCauses(withWarnings, rollout);
  const withWaits = recordEntryWaits(withCauses, context);
  return recordEntryApps(stream.ledger, { ...context, ledger: withWaits }, hasAppScope(rule));
}

/** Starts at the ledger's own commit, or at an earlier one that has since been proven to run everywhere. */
function listUnprocessedCommits(ledger: Ledger, journal: Journal): readonly SeenCommit[] {
  const { commits } = journal;
  const isNewLedger = ledger.commit === "";
  if (isNewLedger) return commits;
  const hasUnappliedSuccess = (it: SeenCommit) => it.commit === journal.runs && it.outcome === "ran" && it.commit !== ledger.runs;
  const first = commits.findIndex((it) => it.commit === ledger.commit || hasUnappliedSuccess(it));
  // A journal from an earlier release may not contain the ledger's commit. Its other commits may be older than that.
  return first === -1 ? commits.slice(-1) : commits.slice(first);
}

/** "later": the move is deferred to the next commit or a later evaluation. null: a git query is pending. */
function moveLedgerTo(seenCommit: SeenCommit, ledger: Ledger, context: LedgerContext): Ledger | "later" | null {
  const { stream, rule, rollout, journal, graph, now } = context;
  const isCurrent = seenCommit === journal.commits.at(-1);
  const isDeploying = isCurrent && rollout.phase === "deploying";
  const isNewLedger = ledger.commit === "";
  // Fleet replaced this commit before it showed what the commit changes, so those changes show with the next commit.
  const countsWithNextCommit = !isCurrent && seenCommit.change === undefined && !hasCommitRun(seenCommit) && !isNewLedger;
  if (countsWithNextCommit || (isDeploying && isSkippedForNow(seenCommit, ledger, context))) return "later";
  const found = findLandingsDelta(ledger.commit, seenCommit.commit, graph);
  if (found === "unknownYet") return null;
  const isUnlisted = found === "unknownEver";
  // If the host does not list the landings, the ledger finally moves on without them. A destination on the git host may still be
  // granted access, and then gets all the landings that it missed. So its ledger waits until the success was reported.
  const mayGiveUp = isOnHost(rule.config) ? hasCommitRun(seenCommit) && isDeliveredOrSkipped(seenCommit) : !isDeploying;
  if (isUnlisted && !mayGiveUp) return "later";

  const moveContext = { locate: createFileLocator(graph.layout), numberPrefix: getNumberPrefix(rule) };
  const delta = isUnlisted ? { gained: [], lost: [], isExact: false } : found;
  const tags = accumulateTagEdits(ledger.tags, delta, moveContext.locate);
  const to = createTargetSnapshot(rollout.clusters, { commit: seenCommit.commit, ms: now });
  const arrived = advanceLedger({ ...ledger, ...(tags && { tags }) }, { ...delta, to }, moveContext);
  const next = isNewLedger ? clearInitialUnrelated(arrived, to, context) : arrived;

  // Landings without an entry may have changed the bundles, so the stored bundles can no longer be compared with Fleet's.
  const hasGap = isUnlisted || isNewLedger;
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

/**
 * The landings that are gained and lost on the way from `base` to `head`. `base` is "" for a new ledger. The `root` of a list is
 * the commit on which its first landing is based, or the range's newest commit if the list is empty.
 */
function findLandingsDelta(base: string, head: string, graph: CommitGraph): LandingsDelta | "unknownYet" | "unknownEver" {
  const gained = graph.landings(base, head);
  if (typeof gained === "string") return gained;
  if (base === "" || gained.root === base) return { gained: gained.landings, lost: [], isExact: true };
  const lost = graph.landings(head, base);
  if (lost === "unknownYet") return lost;
  if (lost === "unknownEver") return { gained: gained.landings, lost: [], isExact: false };
  const delta = { gained: gained.landings, lost: lost.landings, isExact: lost.root === gained.root };
  // If both lists are empty, the recursive call below would get the same two commits, and would never end.
  const areBothEmpty = gained.root === head && lost.root === base;
  const hasBothRoots = gained.root !== "" && lost.root !== "";
  if (delta.isExact || areBothEmpty || !hasBothRoots) return delta;
  // The lists begin at different commits if Fleet was pinned into a merged branch. The delta between those two closes the gap.
  const between = findLandingsDelta(lost.root, gained.root, graph);
  if (between === "unknownYet") return between;
  return between === "unknownEver" ? delta : { ...delta, between, isExact: between.isExact };
}

/** After an upgrade from a version without a ledger, prevents a second report of the states that the old version reported. */
function suppressLegacyUpdates(
  seenCommit: SeenCommit,
  ledger: Ledger,
  { stream, rule, rollout, journal }: LedgerContext,
): Ledger {
  const suppressed = isDeliveredOrSkipped(seenCommit) ? suppressEntryUpdates(ledger, { commit: seenCommit.commit }) : ledger;
  // The outcome of a replaced commit cannot change any more. `isResumed` stays set for the commits that follow.
  if (seenCommit !== journal.commits.at(-1)) return suppressed;
  // The current commit has no outcome to compare yet.
  if (rollout.phase === "deploying") return ledger;
  // If the commit has failed or recovered since the old version reported it, its states are new and must be reported.
  const showsSameOutcome = predictReceived(stream, rule).hasOpenFailure === (rollout.phase === "failed");
  return { ...(showsSameOutcome ? suppressed : ledger), isResumed: undefined };
}
