import type { TargetSnapshot } from "../../pull-requests/entry-state.ts";
import { type Rule, hasAppScope } from "../../notification/rule.ts";
import { type FileLocation, mayAffectGitRepo } from "../../pull-requests/folders.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { maySharePastSuccess } from "../../pull-requests/evidence.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import { type ObservedChange, assignImpacts, assignImpactsByFiles } from "../../pull-requests/impacts.ts";
import { markUnreportedFailure } from "../../pull-requests/unhealthy-bundles.ts";
import { applySuccess } from "../../pull-requests/apply-success.ts";
import { withAllClustersReady, createTargetSnapshot, suppressEntryUpdates } from "../../pull-requests/transitions.ts";
import { applyRevertsAndReturns } from "../../pull-requests/reverts.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import type { Journal, SeenCommit } from "../../delivery/stream/journal.ts";
import { findUnappliedCommits } from "./unapplied.ts";
import { type LedgerContext, evaluateEntries, getStageNames } from "./evaluate-entries.ts";
import { isJobSlow } from "./entry-wait.ts";
import { getNumberPrefix, usesBundleOutcomes } from "./pull-request-rules.ts";
import { updateEntryOutages } from "../../pull-requests/outages.ts";
import { clearUnrelatedWhileBlocked } from "./unrelated-landings.ts";

/** Updates the entries' states from what Fleet did with this commit. null: a git query is pending. */
export function evaluateSeenCommit(seenCommit: SeenCommit, moved: Ledger, context: LedgerContext): Ledger | null {
  const { rule, rollout, journal, now } = context;
  const { commit } = seenCommit;
  const isCurrent = seenCommit === journal.commits.at(-1);
  const snapshot = createTargetSnapshot(rollout.clusters, { commit, ms: now });
  // A per-app status need not wait for the rollout's outcome to show that the commit changes nothing.
  const isKnownEarly = isCurrent && hasAppScope(rule) && areChangesKnown(rollout);
  const isFinal = !isCurrent || rollout.phase !== "deploying" || isKnownEarly;
  const change = seenCommit.change ?? (isKnownEarly ? "none" : undefined);
  const unapplied = findUnappliedCommits(journal, rollout);
  const isUnapplied = unapplied?.has(commit) === true;
  // While Fleet has not applied this commit, the changes that it has applied belong to the earlier commits alone.
  const mixedWith = isUnapplied ? [] : listMixedCommits(seenCommit, journal);

  let ledger = clearUnrelatedWhileBlocked(moved, snapshot, context);
  ledger = applyRevertsAndReturns(ledger, snapshot);
  ledger = assignImpactsByFiles(ledger, isCurrent && change !== "some" ? getImpactLocations(context) : []);
  ledger = applyObservedChange(ledger, { commit, change, rule, isFinal, mixedWith });

  if (isCurrent) return evaluateEntries(applyOutages(ledger, context), context);
  if (seenCommit.outcome === "ran") return applyPastSuccess(ledger, { seenCommit, snapshot }, context);
  const hadProblem = seenCommit.outcome === "failed" || seenCommit.hadProblem === true;
  if (!hadProblem || seenCommit.change !== "some") return ledger;
  return markUnreportedFailure(ledger, isUnapplied ? unapplied : undefined);
}

/** Gives the entries the success of a commit that ran, and that Fleet has replaced since. */
function applyPastSuccess(
  ledger: Ledger,
  { seenCommit, snapshot }: { seenCommit: SeenCommit; snapshot: TargetSnapshot },
  context: LedgerContext,
): Ledger {
  const { rule, rollout } = context;
  const { commit } = seenCommit;
  const target = { rollout, stages: getStageNames(context) };
  const hasSettled = (it: Entry) => !usesBundleOutcomes(rule) || maySharePastSuccess(it, ledger, target);
  const success = { ...withAllClustersReady(snapshot), getRollbackFrom: () => undefined, hasSettled };
  const ran = ledger.runs === commit ? ledger : { ...applySuccess(ledger, success, getNumberPrefix(rule)), runs: commit };
  // A skipped success is suppressed only now, because the rule's `when` could still accept it until the commit was replaced.
  const isFilteredOut = seenCommit.isSkipped === true && seenCommit.shows !== "ended";
  return isFilteredOut ? suppressEntryUpdates(ran, { commit, isFilteredOut }) : ran;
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

/** True once Fleet's ids show all that its commit changes, whether or not the rollout succeeds. */
export function areChangesKnown({ targetBundles }: Rollout): boolean {
  return (
    targetBundles?.isSettled === true && [...targetBundles.byName.values()].every((it) => it.isKnown || it.phase === "failed")
  );
}

/** See `ObservedChange.mixedWith`. */
function listMixedCommits(seenCommit: SeenCommit, { commits }: Journal): readonly string[] {
  const upTo = commits.slice(0, commits.indexOf(seenCommit) + 1);
  const start = upTo.findLastIndex((it) => it.mayHaveComeEarlier !== true);
  return upTo.slice(Math.max(0, start), -1).map((it) => it.commit);
}

interface CommitObservation extends Omit<ObservedChange, "change">, Pick<SeenCommit, "change"> {
  readonly rule: Rule;
  readonly isFinal: boolean;
}

/** Records in the entries whether the commit changed the target. "none" must be final, as it can still turn into a change. */
function applyObservedChange(ledger: Ledger, { change, rule, isFinal, ...observed }: CommitObservation): Ledger {
  if (change === undefined || (change === "none" && !isFinal)) return ledger;
  const updated = assignImpacts(ledger, { ...observed, change });
  // Under `unchanged: skip`, an entry that changed nothing and has no file that may affect the GitRepo is dropped: it is never
  // reported, and a rollback does not affect it. An entry that is already "unchanged" is kept, because a message would otherwise
  // cite its commit in place of the entry.
  const isSkipped = ({ impact, location, state }: Entry) =>
    impact === "none" && !mayAffectGitRepo(location) && state.status !== "unchanged";
  // A per-app status needs the entry, as evidence that the commit changed nothing.
  if (rule.unchanged !== "skip" || hasAppScope(rule) || !updated.entries.some(isSkipped)) return updated;
  return { ...updated, entries: updated.entries.filter((it) => !isSkipped(it)) };
}
