import { listFailedApps, listBundleVerdicts } from "../../app/health.ts";
import { isCommitFullyShown } from "../../app/bundle-versions.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { haveSameRef, addReflogOrder } from "../../git/reflog.ts";
import { limits } from "../../limits.ts";
import { buildFailureCells } from "../../message/comment/comment-row.ts";
import { toMessageRollout } from "../../message/compose.ts";
import { truncateError } from "../../message/errors/truncate-error.ts";
import { summarizeError } from "../../message/errors/error-text.ts";
import { type FailedJob, applyJobFailure, applyControllerStall, clearJobFailure } from "../../pull-requests/failed-job.ts";
import { type FailureSnapshot, markCulpritsFailed, markEntriesBlocked } from "../../pull-requests/failures.ts";
import type { RollbackInfo, EntryState, TargetSnapshot } from "../../pull-requests/entry-state.ts";
import { type Ledger, getEntryBundles, getEntryId, isEntryOpen, sharesBundle } from "../../pull-requests/ledger.ts";
import type { StageNames } from "../../pull-requests/stage-files.ts";
import { type MatchContext, recordTruncatedFolders, matchEntriesToBundles } from "../../pull-requests/match-bundles.ts";
import { recordUnhealthyBundles } from "../../pull-requests/unhealthy-bundles.ts";
import { type SuccessSnapshot, applySuccess, recordLaterEdits } from "../../pull-requests/apply-success.ts";
import { createTargetSnapshot } from "../../pull-requests/transitions.ts";
import { applyRevertsAndReturns } from "../../pull-requests/reverts.ts";
import type { Failure } from "../../verdict/failures/failure.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../../verdict/rollout.ts";
import { isPartlyApplied } from "../../verdict/bundles/target-bundles.ts";
import { parseSubjectSourceName } from "../../delivery/stream/followed-subjects.ts";
import type { Journal } from "../../delivery/stream/journal.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { ReportContext } from "../context.ts";
import { findUnappliedCommits } from "./unapplied.ts";
import { hasAppScope } from "../../notification/rule.ts";
import { usesBundleOutcomes, getNumberPrefix } from "./pull-request-rules.ts";
import { computeChangesByPart } from "./cluster-view.ts";
import { areChangedClustersHealthy, getEntryHealthySinceMs } from "../../pull-requests/changed-clusters.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { recordDeployedTags } from "../../pull-requests/bundle-tags.ts";
import { type AppResolver, createAppResolver } from "../../app/app-resolver.ts";

// Gives the ledger's entries their outcomes from Fleet's current commit. Where the rule uses the outcomes of single bundles
// (`usesBundleOutcomes`), a success can be partial: if #12 updates `shop` and #13 breaks `cart` in the same rollout, #12 is
// "deployed" and #13 is "failed", although the GitRepo as a whole fails.

export interface LedgerContext extends ReportContext {
  /** Includes the rollout. */
  readonly journal: Journal;
  readonly graph: CommitGraph;
  readonly now: number;
}

/**
 * Updates the entries' states from the rollout of Fleet's current commit. The ledger must be at that commit, and the order
 * matters: successes and failures use the bundles that the match has found. null: a git query is pending.
 */
export function evaluateEntries(arrived: Ledger, context: LedgerContext): Ledger | null {
  const { rule, rollout, now } = context;
  const { targetBundles } = rollout;
  const snapshot = createTargetSnapshot(rollout.clusters, { commit: rollout.key.commit, ms: now });
  const describe: MatchContext["describe"] = (change) => computeChangesByPart(change, { rollout, ledger: arrived });
  const prepared = applyControllerStall(applyRevertsAndReturns(arrived, snapshot), snapshot, rollout);
  const unblocked = targetBundles?.isWritten === true ? clearJobFailure(prepared, snapshot, rollout) : prepared;
  const matched = matchEntriesToBundles(recordTruncatedFolders(unblocked, rollout), {
    rollout,
    stages: getStageNames(context),
    isApplicationRepo: parseSubjectSourceName(context.stream.identity.subject) !== undefined,
    describe: getDestinationTraits(rule.config.type).keepsRow || hasAppScope(rule) ? describe : undefined,
  });
  const ran = applySuccesses(updateValueTags(matched, rollout), snapshot, context);
  if (ran === null || rollout.phase === "ready") return ran;
  const evaluated = applyFailures(ran, context);
  return targetBundles?.isWritten === true ? recordUnhealthyBundles(evaluated, targetBundles, getNumberPrefix(rule)) : evaluated;
}

/** The Job's error is truncated to this length, because each blocked entry stores a copy. */
const jobErrorMax = 500;

function getFailedJob(
  ledger: Ledger,
  { rollout, failure: rolloutFailure }: Pick<FailedJob, "rollout" | "failure">,
): FailedJob | undefined {
  if (rollout.failure?.kind !== "job") return undefined;
  const error = truncateError(summarizeError(rollout.failure.message), jobErrorMax);
  return {
    rollout,
    failure: rolloutFailure,
    error,
    getAppName: (bundle) => createAppResolver(rollout, ledger).getOwnName(bundle).name,
  };
}

export function getStageNames({ rule, rollout: { target, gitRepo } }: LedgerContext): StageNames {
  const others = rule.targets.targets.map((it) => it.name).filter((it) => it !== target && it !== "");
  return { own: target || (gitRepo.app?.stage ?? ""), others };
}

/** Finds the entries that are blamed for a failure, and then the entries that it blocks. */
function applyFailures(ledger: Ledger, context: LedgerContext): Ledger {
  const { rule, rollout } = context;
  const { failure } = rollout;
  const isByBundle = usesBundleOutcomes(rule);
  const numberPrefix = getNumberPrefix(rule);
  if (failure === null) {
    // A single bundle can fail before the whole rollout does.
    const earlyFailures = isByBundle ? toBundleFailures(listBundleVerdicts(rollout), context) : [];
    return markCulpritsFailed(ledger, earlyFailures, numberPrefix);
  }
  const bundleFailures = toBundleFailures(listBundleVerdicts(rollout), context);
  const rolloutFailure = toFailureSnapshot({ ...rollout, failure }, context);
  const job = getFailedJob(ledger, { rollout, failure: rolloutFailure });
  const afterJob = job === undefined ? ledger : applyFailuresBeforeJob(applyJobFailure(ledger, job, numberPrefix), context);
  // The rollout's own failure is the fallback. `applyJobFailure` has handled a Job's, and no change is blamed for a stall.
  const blamesWhole = bundleFailures.length === 0 && job === undefined && failure.isStall !== true;
  const blamed = markCulpritsFailed(afterJob, blamesWhole ? [rolloutFailure] : bundleFailures, numberPrefix);
  const isPartial = isByBundle && isPartlyApplied(rollout);
  return markEntriesBlocked(
    blamed,
    { rolloutFailure, bundleFailures: isByBundle ? bundleFailures : [], isPartial },
    numberPrefix,
  );
}

/**
 * Gives the changes that Fleet applied before its Job failed the failures of their apps. They would otherwise stay pending until
 * the Job is fixed. `applyJobFailure` has left only such changes open.
 */
function applyFailuresBeforeJob(ledger: Ledger, context: LedgerContext): Ledger {
  const { rule, rollout } = context;
  const onlyCommits = new Set(
    ledger.entries.flatMap((it) => (it.state.status === "open" && it.impact === "own" ? it.introducedBy : [])),
  );
  onlyCommits.delete(rollout.key.commit);
  if (onlyCommits.size === 0 || !usesBundleOutcomes(rule)) return ledger;
  const failed = listFailedApps(rollout).filter((it) => it.during === "anotherCommit");
  const bundleFailures = toBundleFailures(failed, context).map((it) => ({ ...it, onlyCommits }));
  const blamed = markCulpritsFailed(ledger, bundleFailures, getNumberPrefix(rule));
  const block = (before: Ledger, it: FailureSnapshot) =>
    markEntriesBlocked(before, { rolloutFailure: it, bundleFailures: [it], isPartial: false }, getNumberPrefix(rule));
  return bundleFailures.reduce(block, blamed);
}

/**
 * Updates the image tags from Helm values after a success. A GitRepo with a bundle that stays unhealthy has no success, so the
 * tags of its other bundles are also updated during a pre-existing failure.
 */
function updateValueTags(ledger: Ledger, rollout: Rollout): Ledger {
  const { phase, failure, bundles, targetBundles } = rollout;
  const hasPreexistingFailure = failure?.standingSinceMs !== undefined && bundles > 1 && targetBundles?.isSettled === true;
  // The diffs for a bundle that the Job has skipped are still needed when Fleet writes it.
  const tags =
    phase === "ready" || (hasPreexistingFailure && rollout.applied && isCommitFullyShown(rollout))
      ? recordDeployedTags(ledger.tags, rollout)
      : ledger.tags;
  return tags === ledger.tags ? ledger : { ...ledger, tags };
}

/** Gives an entry its success once its own bundles are ready, as the next commit may arrive before the whole GitRepo is ready. */
function applySuccesses(ledger: Ledger, snapshot: TargetSnapshot, context: LedgerContext): Ledger | null {
  const { rule, rollout } = context;
  const { phase, targetBundles, clusters } = rollout;
  const isByBundle = usesBundleOutcomes(rule);
  // Every bundle looks ready while the GitRepo has no cluster.
  const maySucceedPartly = phase !== "ready" && isByBundle && clusters.total > 0;
  // After a failed Job, the bundles that earlier Jobs wrote can still succeed. That is not needed if every cluster runs the
  // previous commit (`rollout.previous`), because the journal then gives that commit its success.
  const canEvaluateBundles =
    targetBundles?.isSettled === true || (rollout.failure?.kind === "job" && rollout.previous === undefined);
  const partial =
    maySucceedPartly && canEvaluateBundles && targetBundles ? describePartialSuccess(targetBundles, ledger, context) : undefined;
  if (phase !== "ready" && partial === undefined) return ledger;
  const rollbacks = classifyRollbacks(snapshot.commit, ledger, context);
  if (rollbacks === null) return null;
  const success = { ...snapshot, ...partial, targetBundles, isByBundle, getRollbackFrom: (from: string) => rollbacks.get(from) };
  const ran = applySuccess(ledger, success, getNumberPrefix(rule));
  return isByBundle && getDestinationTraits(rule.config.type).keepsRow
    ? recordLaterEdits(ran, partial?.hasSettled, getNumberPrefix(rule))
    : ran;
}

/** For a rollout that is not ready: tests whether all bundles of an entry run, and lists the other apps that fail meanwhile. */
function describePartialSuccess(
  { byName, leaving, isSettled }: TargetBundles,
  ledger: Ledger,
  { rule, rollout, now }: LedgerContext,
): Pick<SuccessSnapshot, "hasSettled" | "getOtherFailingApps"> {
  const isBundleRunning = (entry: Entry, name: string) => {
    // A removed bundle counts as ready only once it has left all clusters.
    if (leaving.has(name)) return false;
    const bundle = byName.get(name);
    if (isSettled && (bundle === undefined || bundle.phase === "ready")) return true;
    // The bundle is not ready everywhere, but has been healthy for long enough on the clusters that the entry changed.
    if (isSettled && getEntryHealthySinceMs(entry, bundle) + rule.timing.settleMs <= now) return true;
    return bundle?.isHealthyAfterJobFailure === true && isIntact(entry, ledger);
  };
  const hasFailed = (it: TargetBundle) => (isSettled ? it.phase === "failed" && !it.isSkipped : it.failed !== undefined);
  const failing = [...byName].flatMap(([name, it]) => (hasFailed(it) ? name : [])).sort();
  // A change that was reverted within the same poll has had no impact, but its revert is pending until its bundles run.
  const awaitsBundles = ({ impact, state }: Entry) => impact === "own" || state.isRevertPending === true;
  return {
    hasSettled: (entry) =>
      awaitsBundles(entry) &&
      entry.pendingMatch === undefined &&
      getEntryBundles(entry)?.every((it) => isBundleRunning(entry, it)) === true,
    getOtherFailingApps: (entry) => {
      // The entry's own app can fail in another stage. It must not be listed as an app that the entry did not change.
      const others = failing.filter((it) => getEntryBundles(entry)?.includes(it) !== true);
      return others.length === 0 ? undefined : toAppNames(others, createAppResolver(rollout, ledger));
    },
  };
}

/**
 * True if an open change, and each later change of its bundles, has all its lines. The ledger counts lines in Fleet's commit.
 * Only in this case does that count also apply to the older commit that the clusters still run after a failed Job.
 */
function isIntact(entry: Entry, { entries }: Ledger): boolean {
  const since = entries.slice(entries.findIndex((it) => getEntryId(it) === getEntryId(entry)));
  return isEntryOpen(entry.state) && since.every((it) => it.content === "whole" || !sharesBundle(entry, it));
}

/** An entry keeps the names of the apps, because it may outlive their bundles. */
function toAppNames(bundles: readonly string[], { getOwnName }: AppResolver): EntryState["otherFailingApps"] {
  return { count: bundles.length, names: bundles.slice(0, limits.namesInDescriptionMax).map((it) => getOwnName(it).name) };
}

function toBundleFailures(verdicts: ReturnType<typeof listBundleVerdicts>, context: LedgerContext): readonly FailureSnapshot[] {
  const { rule } = context;
  return verdicts.flatMap(({ bundle: { facts, isChanged }, verdict }) => {
    if (verdict.failure === null || verdict.failure.isStall === true) return [];
    const failure = getDestinationTraits(rule.config.type).keepsRow
      ? {
          ...buildFailureCells({ ...toMessageRollout(verdict), remedies: verdict.remedies }),
          isDrift: verdict.failure.isOnlyModified,
        }
      : undefined;
    return {
      ...toFailureSnapshot({ ...verdict, failure: verdict.failure }, context),
      bundle: { name: facts.name, isChanged, failure },
    };
  });
}

/** `rollout` is the verdict on one bundle, or on the whole GitRepo. `isUnaffected` exempts an entry from the failure. */
function toFailureSnapshot(
  rollout: Rollout & { readonly failure: Failure },
  { rule, rollout: whole, journal, now }: LedgerContext,
): FailureSnapshot {
  const { key, failure, previous, clusters } = rollout;
  const names = new Set(failure.clusters.map((it) => it.bundle));
  const failing = [...names].map((it) => whole.targetBundles?.byName.get(it));
  const hasRunInOtherBundles = ({ firstSuccess, bundles = [] }: Entry) =>
    firstSuccess !== undefined && bundles.length > 0 && !bundles.some((it) => names.has(it));
  const isOnClusters = usesBundleOutcomes(rule) && failure.kind === "cluster" && failing.length > 0;
  const { standingSinceMs: preexistingSinceMs, causeCommit, hasOpenChange = false } = failure;
  return {
    ...createTargetSnapshot(clusters, { commit: key.commit, ms: now }),
    preexistingSinceMs,
    causeCommit,
    hasOpenChange,
    // If every cluster runs the previous commit, that commit may soon count as deployed, so only the current commit is blamed.
    onlyCommits: findUnappliedCommits(journal, rollout) ?? (previous?.hasSettled === false ? new Set([key.commit]) : undefined),
    failedNames: clusters.failedNames,
    isUnaffected: (entry) =>
      isOnClusters && (hasRunInOtherBundles(entry) || failing.every((it) => areChangedClustersHealthy(entry, it))),
  };
}

/** For each commit whose landings are gone, how Fleet left it: by rollback, rewrite or switch. null: a git query is pending. */
function classifyRollbacks(
  commit: string,
  { entries }: Ledger,
  { journal, graph }: LedgerContext,
): Map<string, RollbackInfo> | null {
  const order = addReflogOrder(graph.relation, journal.reflog);
  const rollbacks = new Map<string, RollbackInfo>();
  for (const { lastPresentIn: from, state } of entries) {
    if (from === undefined || state.status === "rolledBack") continue;
    const relation = order(from, commit);
    if (relation === "unknownYet") return null;
    const otherwise = haveSameRef(journal.reflog, from, commit) ? "rewrite" : "switch";
    rollbacks.set(from, { from, how: relation === "behind" ? "rollback" : otherwise });
  }
  return rollbacks;
}
