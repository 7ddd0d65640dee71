import { getHelmOpName } from "../../fleet/helm-op.ts";
import { isSameVersion } from "../../fleet/version.ts";
import { parseRepositoryKey } from "../../git/parse-repository.ts";
import { parseBundleRevision, serializeDigest } from "../../verdict/bundles/bundle-revision.ts";
import type { PastRollout, RolloutHistory, Version } from "../rollout-history.ts";
import { type HistoryApp, type HistoryStage, getSourceKey } from "./apps.ts";
import { type HistoryChange, commitToChange, pullRequestToChange } from "./change.ts";
import { type PresenceState, isRolloutDeployed, getChangePresence, listUnfinishedRollouts } from "./presence.ts";
import { isSameArtifact, isNewerVersion } from "./version-order.ts";
import { locateChangeInStages } from "./locate-change.ts";

// Computes what waits for promotion: "staging runs #12 and #14, which production does not". Two stages that read the same folders
// of one repository are compared by their commits, and any others by their image and chart versions. In this file, `from` is the
// earlier stage, and `to` the later one.

/** What one stage runs, and the next one does not. */
export interface StageGap {
  readonly from: HistoryStage;
  readonly to: HistoryStage;
  /** Newest first. */
  readonly changes: readonly HistoryChange[];
  /**
   * Set, and `changes` is empty, if only versions tell the stages apart: they read different sources, or have the same changes.
   */
  readonly versions?: readonly MissingVersion[] | undefined;
  /** False if the later stage may be missing more than the histories show. */
  readonly isComplete: boolean;
}

export interface MissingVersion {
  readonly version: Version;
  /** The versions that the later stage runs instead. */
  readonly instead: readonly string[];
}

const presentStates: ReadonlySet<PresenceState | undefined> = new Set([
  "runs",
  "degraded",
  "ran",
  "superseded",
  "unchanged",
  "leaving",
] as const);
const awaitedStates: ReadonlySet<PresenceState | undefined> = new Set(["deploying", "failed", "heldUp", "replaced"] as const);
const uncertainStates: ReadonlySet<PresenceState | undefined> = new Set(["unknown", "unconfirmed"] as const);

/**
 * One entry for each stage after the first. Removed stages are skipped. So are the clusters outside a GitRepo's named targets,
 * because they are not a step on the way to production.
 */
export function listStageGaps({ stages }: HistoryApp): readonly StageGap[] {
  const withNamedTargets = new Set(stages.filter((it) => it.history.target !== "").map((it) => getSourceKey(it.history)));
  const live = stages.filter(({ history: it }) => it.current.state !== "removed");
  const ordered = live.filter(({ history }) => history.target !== "" || !withNamedTargets.has(getSourceKey(history)));
  // Stages with the same `step` get a change in parallel. Each is compared with the last stage of the step before it: prod-eu and
  // prod-us both with staging.
  const lastOfSteps = ordered.filter((it, index) => it.step !== ordered[index + 1]?.step);
  const lastBeforeStep = new Map(lastOfSteps.slice(1).map((it, index) => [it.step, lastOfSteps[index]]));
  return ordered.slice(1).map((to, index) => {
    const previous = ordered[index] as HistoryStage;
    // The targets of one GitRepo share a step, but a change reaches them in order.
    const from = isSameMember(previous.history, to.history) ? previous : (lastBeforeStep.get(to.step) ?? previous);
    return sharesCommits(from.history, to.history) ? addVersionGap(compareByCommits(from, to)) : compareByVersions(from, to);
  });
}

function isSameMember(one: RolloutHistory, other: RolloutHistory): boolean {
  return getSourceKey(one) === getSourceKey(other) && one.bundle?.name === other.bundle?.name;
}

/**
 * Compares the versions if no change is missing. One commit can give each stage a different version, by an overlay or by values.
 */
function addVersionGap(byCommits: StageGap): StageGap {
  const { from, to, changes, isComplete } = byCommits;
  const hasSameCommitOrBranch =
    from.history.running?.commit === to.history.running?.commit || isSameBranch(from.history, to.history);
  if (changes.length > 0 || !hasSameCommitOrBranch) return byCommits;
  const { versions, areAllKnown, areAllOrdered } = compareVersions(from, to, (it) => it.kind !== "pin");
  // `hasOwnValues`: Helm values differ between clusters, and may set a version that the history does not list.
  const mayHideVersions = [from, to].some((it) => it.history.hasOwnValues) && !areAllKnown;
  return {
    ...byCommits,
    ...((versions.length > 0 || mayHideVersions) && { versions }),
    isComplete: isComplete && !mayHideVersions && areAllOrdered,
  };
}

/** True if both stages get the same commits without a promotion, each in its own time. */
function isSameBranch(one: RolloutHistory, other: RolloutHistory): boolean {
  return one.branch === other.branch;
}

/** A commit means the same on two stages only if they read the same folders of one repository. */
function sharesCommits(one: RolloutHistory, other: RolloutHistory): boolean {
  const toSourceKey = ({ repo, paths = [], parent, bundle }: RolloutHistory) =>
    JSON.stringify([parseRepositoryKey(repo), paths.toSorted(), parent && bundle?.shortName]);
  return [one, other].every((it) => getHelmOpName(it.gitRepo) === null) && toSourceKey(one) === toSourceKey(other);
}

function compareByVersions(from: HistoryStage, to: HistoryStage): StageGap {
  const { versions, differs, areAllKnown, areAllOrdered } = compareVersions(from, to);
  // An empty list would claim that both stages run the same versions. So the list is absent if the later stage is ahead.
  const isLaterStageAhead = versions.length === 0 && differs && areAllKnown;
  return { from, to, changes: [], ...(!isLaterStageAhead && { versions }), isComplete: areAllKnown && areAllOrdered };
}

interface VersionComparison {
  /** The versions of the earlier stage that are newer than what the later stage runs. */
  readonly versions: readonly MissingVersion[];
  /** True if any version differs, in either direction. */
  readonly differs: boolean;
  /** False if the stages may differ in a version that their histories do not list. */
  readonly areAllKnown: boolean;
  /** False if two versions differ, and it is not known which is newer. */
  readonly areAllOrdered: boolean;
}

/** Compares the running versions. An image or chart that only one stage lists is skipped, because the lists may be incomplete. */
function compareVersions(
  from: HistoryStage,
  to: HistoryStage,
  isIncluded: (version: Version) => boolean = () => true,
): VersionComparison {
  const fromVersions = from.history.running?.versions ?? [];
  const toVersions = to.history.running?.versions ?? [];
  const compared = fromVersions.filter(isIncluded).map((version) => ({
    version,
    instead: [...new Set(toVersions.filter((it) => isSameArtifact(it, version)).map((it) => it.version))],
  }));
  // A revert may reach the later stage first: staging still runs 2.0 and deploys the revert to 1.9, which production already
  // runs. Then 2.0 is not missing in production.
  const { current } = from.history;
  const pendingVersions = current.commit === to.history.running?.commit ? (current.versions ?? []) : [];
  const isBeingReverted = (version: Version, instead: readonly string[]) =>
    !pendingVersions.some((it) => isSameVersion(it, version)) &&
    pendingVersions.some((it) => isSameArtifact(it, version) && instead.includes(it.version));
  const differing = compared.filter(
    ({ version, instead }) => instead.length > 0 && !instead.includes(version.version) && !isBeingReverted(version, instead),
  );
  // For each differing version: whether it is newer than each version of the later stage, or undefined if that is not known.
  const orders = differing.map(({ version, instead }) =>
    instead.map((it) => isNewerVersion(version, it, [from.history, to.history])),
  );
  // Equal chart versions can hide different image tags in Helm values. So an image must be listed, or for a HelmOp its chart.
  const decisiveKind = getHelmOpName(from.history.gitRepo) === null ? "image" : "chart";
  const fromDigest = getDeployedDigest(from);
  const hasSameContent = fromDigest !== undefined && fromDigest === getDeployedDigest(to);
  return {
    versions: differing.filter((_, index) => orders[index]?.includes(true)),
    differs: differing.length > 0,
    areAllKnown:
      hasSameContent || (fromVersions.some((it) => it.kind === decisiveKind) && compared.every((it) => it.instead.length > 0)),
    areAllOrdered: orders.every((it) => it.includes(true) || !it.includes(undefined)),
  };
}

function getDeployedDigest({ history: { current, stamp } }: HistoryStage): string | undefined {
  return current.state === "deployed" && stamp !== undefined ? serializeDigest(parseBundleRevision(stamp)) : undefined;
}

/** Lists the changes that `from` has deployed since the commit that `to` runs, and that `to` does not have. */
function compareByCommits(from: HistoryStage, to: HistoryStage): StageGap {
  const fromCommit = from.history.running?.commit;
  const toCommit = to.history.running?.commit;
  if (fromCommit === toCommit) return { from, to, changes: [], isComplete: fromCommit !== undefined };
  const deployed = from.history.rollouts.filter(isRolloutDeployed);
  const shared = deployed.findIndex((it) => it.commit === toCommit);
  const newer = shared === -1 ? deployed : deployed.slice(0, shared);
  const unseen = listUnseenRollouts(from, to).filter((it) => newer.includes(it));
  // If the later stage has received a commit and does not wait for its change, then that change affects only other stages.
  const isAwaited = (change: HistoryChange) => awaitedStates.has(getChangePresence(to.history, change)?.state);
  const possiblyMissing = newer.flatMap((it) =>
    listRolloutChanges(it, from.history).filter((change) => unseen.includes(it) || isAwaited(change)),
  );
  const candidates = new Map(possiblyMissing.map((it) => [it.number ?? it.commit, it]));
  const evaluated = [...candidates.values()].flatMap((change) => {
    const [earlierState, laterState] = locateChangeInStages({ stages: [from, to] }, change).map((it) => it.state);
    if (presentStates.has(laterState) || !(presentStates.has(earlierState) || uncertainStates.has(earlierState))) return [];
    return [{ change, isCertain: !uncertainStates.has(earlierState) && !uncertainStates.has(laterState) }];
  });
  const hasCompleteLists = (it: PastRollout) =>
    it.mayLackPullRequests !== true && (it.pushes !== undefined || it.wasFound === true);
  // The result relies on the lists of the unseen rollouts. For all other rollouts, `isAwaited` has read the later stage's lists.
  const relevant = [...unseen, ...(unseen.length < newer.length ? listUnfinishedRollouts(to.history) : [])];
  const isComplete = evaluated.every((it) => it.isCertain) && relevant.every(hasCompleteLists);
  return { from, to, changes: evaluated.filter((it) => it.isCertain).map((it) => it.change), isComplete };
}

/** The rollouts of the earlier stage whose commits the later one may not have received from Fleet. */
function listUnseenRollouts({ history: earlier }: HistoryStage, { history: later }: HistoryStage): readonly PastRollout[] {
  const { rollouts } = earlier;
  if (!isSameBranch(earlier, later)) return rollouts;
  if (earlier.current.commit === later.current.commit) return [];
  const position = rollouts.findIndex((it) => it.commit === later.current.commit);
  if (position !== -1) return rollouts.slice(0, position);
  // The later stage's commit is not among the rollouts if it changed nothing on the earlier stage. But the targets of a GitRepo
  // get each commit together, and on one branch a rollout includes all earlier commits.
  if (getSourceKey(earlier) === getSourceKey(later)) return [];
  const seenMs = later.rollouts.find(isRolloutDeployed)?.startedMs ?? -Infinity;
  return rollouts.filter((it) => it.startedMs > seenMs);
}

/** The changes that a rollout brought. If it lists none, its commit counts as the change, unless the rollout is a rollback. */
function listRolloutChanges(rollout: PastRollout, history: RolloutHistory): readonly HistoryChange[] {
  const { commit, pullRequests, pushes = [], rolledBackFrom } = rollout;
  const named = [
    ...pushes.map((it) => commitToChange({ ...it, commitUrl: it.url }, history)),
    ...pullRequests.map((it) => pullRequestToChange(it, history)),
  ].reverse();
  // The order between the two lists is not recorded. Only the rollout's own commit is known to be the newest.
  if (named.length > 0) return named.sort((one, other) => Number(other.commit === commit) - Number(one.commit === commit));
  return rolledBackFrom === undefined ? [commitToChange(rollout, history)] : [];
}
