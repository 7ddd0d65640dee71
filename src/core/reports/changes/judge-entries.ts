import { failedApps, verdictsApart } from "../../app/health.ts";
import { isShown } from "../../app/versions-on.ts";
import { traitsOf } from "../../destination/traits.ts";
import { isOfSameRef, withReturns } from "../../git/visits.ts";
import { limits } from "../../limits.ts";
import { failureCells } from "../../message/comment/comment-row.ts";
import { reportedRollout } from "../../message/compose.ts";
import { cutToCause } from "../../message/errors/cut-to-cause.ts";
import { errorLine } from "../../message/errors/error-text.ts";
import { type FailedJob, withFailedJob, withStall, withoutFailedJob } from "../../pull-requests/failed-job.ts";
import { type Trouble, withCulprits, withHeldUp } from "../../pull-requests/failures.ts";
import type { Departure, EntryState, Moment } from "../../pull-requests/entry-state.ts";
import { type Ledger, bundlesOf, idOf, isOpen, sharesBundle } from "../../pull-requests/ledger.ts";
import type { Stages } from "../../pull-requests/stage-files.ts";
import { type MatchContext, withCutFolders, withMatchedBundles } from "../../pull-requests/match-bundles.ts";
import { withTrouble } from "../../pull-requests/trouble.ts";
import { type Success, afterSuccess, momentOf, whileUnderWay, withLaterEdits } from "../../pull-requests/words.ts";
import type { Failure, Rollout, TargetBundle, TargetBundles } from "../../verdict/rollout.ts";
import { isPartlyApplied } from "../../verdict/bundles/target-bundles.ts";
import { sourceNameIn } from "../../delivery/stream/followed.ts";
import type { Journal } from "../../delivery/stream/journal.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import type { Pass } from "../pass.ts";
import { unappliedCommits } from "./unapplied.ts";
import { marksByApp } from "../../notification/rule.ts";
import { followsBundles, numberPrefixOf } from "./pull-request-news.ts";
import { changesOn } from "./on-cluster.ts";
import { isWellOnOwnClusters, ownOkMs } from "../../pull-requests/own-clusters.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { tagsAfterSuccess } from "../../pull-requests/bundle-tags.ts";
import { type AppsOn, appsOn } from "../../app/apps-on.ts";

export interface Following extends Pass {
  /** Includes the rollout. */
  readonly journal: Journal;
  readonly knowledge: Knowledge;
  readonly now: number;
}

/** Gives the entries the states that follow from the rollout of Fleet's current commit. null: an answer is missing. */
export function judgeEntries(arrived: Ledger, following: Following): Ledger | null {
  const { rule, rollout, now } = following;
  const { targetBundles } = rollout;
  const moment = momentOf(rollout.clusters, { commit: rollout.key.commit, ms: now });
  const describe: MatchContext["describe"] = (change) => changesOn(change, { rollout, ledger: arrived });
  const underWay = withStall(whileUnderWay(arrived, moment), moment, rollout);
  const released = targetBundles?.isWritten === true ? withoutFailedJob(underWay, moment, rollout) : underWay;
  const matched = withMatchedBundles(withCutFolders(released, rollout), {
    rollout,
    stages: stagesOf(following),
    isOfApplication: sourceNameIn(following.stream.identity.subject) !== undefined,
    describe: traitsOf(rule.config.type).keepsRow || marksByApp(rule) ? describe : undefined,
  });
  const ran = withSuccesses(withTags(matched, rollout), moment, following);
  if (ran === null || rollout.phase === "ready") return ran;
  const judged = withFailures(ran, following);
  return targetBundles?.isWritten === true ? withTrouble(judged, targetBundles, numberPrefixOf(rule)) : judged;
}

/** The Job's error is cut to this length, because each entry that is held up stores a copy. */
const jobErrorMax = 500;

function failedJobOf(ledger: Ledger, { rollout, trouble }: Pick<FailedJob, "rollout" | "trouble">): FailedJob | undefined {
  if (rollout.failure?.kind !== "job") return undefined;
  const error = cutToCause(errorLine(rollout.failure.message), jobErrorMax);
  return { rollout, trouble, error, appNameOf: (bundle) => appsOn(rollout, ledger).partOf(bundle).name };
}

export function stagesOf({ rule, rollout: { target, gitRepo } }: Following): Stages {
  const others = rule.targets.targets.map((it) => it.name).filter((it) => it !== target && it !== "");
  return { own: target || (gitRepo.app?.stage ?? ""), others };
}

/** Finds the entries that are blamed for a failure, and then the entries that are held up by it. */
function withFailures(ledger: Ledger, following: Following): Ledger {
  const { rule, rollout } = following;
  const { failure } = rollout;
  const [isByBundle, numberPrefix] = [followsBundles(rule), numberPrefixOf(rule)];
  const ofBundles = failure !== null || isByBundle ? troublesOf(verdictsApart(rollout), following) : [];
  if (failure === null) return withCulprits(ledger, ofBundles, numberPrefix);
  const ofWhole = asTrouble({ ...rollout, failure }, following);
  const job = failedJobOf(ledger, { rollout, trouble: ofWhole });
  const blocked = job === undefined ? ledger : withFailuresBehindJob(withFailedJob(ledger, job, numberPrefix), following);
  const blamesWhole = ofBundles.length === 0 && job === undefined && failure.isStall !== true;
  const blamed = withCulprits(blocked, blamesWhole ? [ofWhole] : ofBundles, numberPrefix);
  const isPartial = isByBundle && isPartlyApplied(rollout);
  return withHeldUp(blamed, { ofWhole, ofBundles: isByBundle ? ofBundles : [], isPartial }, numberPrefix);
}

/**
 * Gives the changes that Fleet applied before its Job failed the failures of their apps. They would otherwise stay pending until
 * the Job is repaired. `withFailedJob` has left only such changes open.
 */
function withFailuresBehindJob(ledger: Ledger, following: Following): Ledger {
  const { rule, rollout } = following;
  const onlyOf = new Set(ledger.entries.flatMap((it) => (it.state.word === "open" && it.impact === "own" ? it.cameWith : [])));
  onlyOf.delete(rollout.key.commit);
  if (onlyOf.size === 0 || !followsBundles(rule)) return ledger;
  const failed = failedApps(rollout).filter((it) => it.during === "anotherCommit");
  const ofBundles = troublesOf(failed, following).map((it) => ({ ...it, onlyOf }));
  const blamed = withCulprits(ledger, ofBundles, numberPrefixOf(rule));
  const holdUp = (before: Ledger, it: Trouble) =>
    withHeldUp(before, { ofWhole: it, ofBundles: [it], isPartial: false }, numberPrefixOf(rule));
  return ofBundles.reduce(holdUp, blamed);
}

/**
 * Updates the image tags from Helm values after a success. A GitRepo with a bundle that stays unhealthy has no success, so the
 * tags of its other bundles are also updated during a standing failure.
 */
function withTags(ledger: Ledger, rollout: Rollout): Ledger {
  const { phase, failure, bundles, targetBundles } = rollout;
  const isBesideFailure = failure?.standingSinceMs !== undefined && bundles > 1 && targetBundles?.isSettled === true;
  // The diffs for a bundle that the Job has skipped are still needed when Fleet writes it.
  const tags =
    phase === "ready" || (isBesideFailure && rollout.applied && isShown(rollout))
      ? tagsAfterSuccess(ledger.tags, rollout)
      : ledger.tags;
  return tags === ledger.tags ? ledger : { ...ledger, tags };
}

/** Gives an entry its success once its own bundles are ready, as the next commit may come before the whole GitRepo is ready. */
function withSuccesses(ledger: Ledger, moment: Moment, following: Following): Ledger | null {
  const { rule, rollout } = following;
  const { phase, targetBundles, clusters } = rollout;
  const isByBundle = followsBundles(rule);
  // Every bundle looks ready while the GitRepo has no cluster.
  const mayRunInPart = phase !== "ready" && isByBundle && clusters.total > 0;
  // If every cluster runs the former commit, the journal gives that commit its success.
  const isShown = targetBundles?.isSettled === true || (rollout.failure?.kind === "job" && rollout.former === undefined);
  const part = mayRunInPart && isShown && targetBundles ? runningPart(targetBundles, ledger, following) : undefined;
  if (phase !== "ready" && part === undefined) return ledger;
  const departures = departuresTo(moment.commit, ledger, following);
  if (departures === null) return null;
  const success = { ...moment, ...part, targetBundles, isByBundle, departureFrom: (from: string) => departures.get(from) };
  const ran = afterSuccess(ledger, success, numberPrefixOf(rule));
  return isByBundle && traitsOf(rule.config.type).keepsRow ? withLaterEdits(ran, part?.hasSettled, numberPrefixOf(rule)) : ran;
}

function runningPart(
  { byName, leaving, isSettled }: TargetBundles,
  ledger: Ledger,
  { rule, rollout, now }: Following,
): Pick<Success, "hasSettled" | "failingBeside"> {
  const hasRunThere = (entry: Entry, name: string) => ownOkMs(entry, byName.get(name)) + rule.timing.settleMs <= now;
  const runsWithCommit = (entry: Entry, name: string) =>
    isSettled && ((byName.get(name)?.phase ?? "ready") === "ready" || hasRunThere(entry, name));
  const runs = (entry: Entry, name: string) =>
    !leaving.has(name) && (runsWithCommit(entry, name) || (byName.get(name)?.runsBehindJob === true && isIntact(entry, ledger)));
  const hasFailed = (it: TargetBundle) => (isSettled ? it.phase === "failed" && !it.isSkipped : it.failed !== undefined);
  const failing = [...byName].flatMap(([name, it]) => (hasFailed(it) ? name : [])).sort();
  // A change that was reverted in its own poll has had no impact, but its revert is under way until its bundles run.
  const awaitsBundles = ({ impact, state }: Entry) => impact === "own" || state.isUnderWay === true;
  return {
    hasSettled: (entry) =>
      awaitsBundles(entry) && entry.matching === undefined && bundlesOf(entry)?.every((it) => runs(entry, it)) === true,
    failingBeside: (entry) => {
      // The entry's own app can fail in another stage. It must not be called an app that the entry did not change.
      const others = failing.filter((it) => bundlesOf(entry)?.includes(it) !== true);
      return others.length === 0 ? undefined : namedAsApps(others, appsOn(rollout, ledger));
    },
  };
}

/**
 * True if an open change, and each later one of its bundles, has all its lines. The ledger counts lines in Fleet's commit, and only
 * then is that count also true of the older commit that the clusters run behind a failed Job.
 */
function isIntact(entry: Entry, { entries }: Ledger): boolean {
  const since = entries.slice(entries.findIndex((it) => idOf(it) === idOf(entry)));
  return isOpen(entry.state) && since.every((it) => it.content === "whole" || !sharesBundle(entry, it));
}

/** An entry keeps the names of the apps, because it may outlive their bundles. */
function namedAsApps(bundles: readonly string[], { partOf }: AppsOn): EntryState["failingBeside"] {
  return { count: bundles.length, names: bundles.slice(0, limits.namesInDescriptionMax).map((it) => partOf(it).name) };
}

/** The failure of each of these bundles by itself. */
function troublesOf(verdicts: ReturnType<typeof verdictsApart>, following: Following): readonly Trouble[] {
  const { rule } = following;
  return verdicts.flatMap(({ bundle: { facts, isChanged }, verdict }) => {
    if (verdict.failure === null || verdict.failure.isStall === true) return [];
    const failure = traitsOf(rule.config.type).keepsRow
      ? { ...failureCells({ ...reportedRollout(verdict), remedies: verdict.remedies }), isDrift: verdict.failure.isOnlyModified }
      : undefined;
    return {
      ...asTrouble({ ...verdict, failure: verdict.failure }, following),
      bundle: { name: facts.name, isChanged, failure },
    };
  });
}

function asTrouble(rollout: Rollout & { readonly failure: Failure }, { rule, rollout: whole, journal, now }: Following): Trouble {
  const { key, failure, former, clusters } = rollout;
  const names = new Set(failure.clusters.map((it) => it.bundle));
  const failing = [...names].map((it) => whole.targetBundles?.byName.get(it));
  const hasRunInOthers = ({ ran, bundles = [] }: Entry) =>
    ran !== undefined && bundles.length > 0 && !bundles.some((it) => names.has(it));
  const isOnClusters = followsBundles(rule) && failure.kind === "cluster" && failing.length > 0;
  const { standingSinceMs, causeCommit, hasOpenChange = false } = failure;
  return {
    ...momentOf(clusters, { commit: key.commit, ms: now }),
    standingSinceMs,
    causeCommit,
    hasOpenChange,
    // If every cluster runs the previous commit, that commit may count as deployed in a moment.
    onlyOf: unappliedCommits(journal, rollout) ?? (former?.hasSettled === false ? new Set([key.commit]) : undefined),
    failedNames: clusters.failedNames,
    spares: (entry) => isOnClusters && (hasRunInOthers(entry) || failing.every((it) => isWellOnOwnClusters(entry, it))),
  };
}

/** For each commit whose landings are gone, how Fleet left it: by rollback, rewrite or switch. null: an answer is missing. */
function departuresTo(commit: string, { entries }: Ledger, { journal, knowledge }: Following): Map<string, Departure> | null {
  const order = withReturns(knowledge.relation, journal.visits);
  const departures = new Map<string, Departure>();
  for (const { leftWith: from, state } of entries) {
    if (from === undefined || state.word === "rolledBack") continue;
    const relation = order(from, commit);
    if (relation === "unknownYet") return null;
    const otherwise = isOfSameRef(journal.visits, from, commit) ? "rewrite" : "switch";
    departures.set(from, { from, how: relation === "behind" ? "rollback" : otherwise });
  }
  return departures;
}
