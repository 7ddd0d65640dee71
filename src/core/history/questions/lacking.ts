import { helmOpNameOf } from "../../fleet/helm-op.ts";
import { isSameVersion } from "../../fleet/version.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import { readStamp, writeDigest } from "../../verdict/bundles/stamp.ts";
import type { PastRollout, RolloutHistory, Version } from "../rollout-history.ts";
import { type App, type Stage, gitRepoOf } from "./apps.ts";
import { type Change, changeOfCommit, changeOfPullRequest } from "./change.ts";
import { type PresenceState, isDeployed, presenceIn, rolloutsUnderWay } from "./presence.ts";
import { areAlike, isNewer } from "./version-order.ts";
import { whereaboutsIn } from "./whereabouts.ts";

/** What one stage runs, and the next one does not. */
export interface Lacking {
  readonly from: Stage;
  readonly to: Stage;
  /** Newest first. */
  readonly changes: readonly Change[];
  /** Set, and `changes` is empty, if only versions tell the stages apart: they read different sources, or have the same changes. */
  readonly versions?: readonly LackingVersion[] | undefined;
  /** False if the later stage may lack more than the histories show. */
  readonly isComplete: boolean;
}

export interface LackingVersion {
  readonly version: Version;
  /** The versions that the later stage runs instead. */
  readonly instead: readonly string[];
}

const present: ReadonlySet<PresenceState | undefined> = new Set([
  "runs",
  "degraded",
  "ran",
  "superseded",
  "unchanged",
  "leaving",
] as const);
const awaited: ReadonlySet<PresenceState | undefined> = new Set(["deploying", "failed", "heldUp", "replaced"] as const);
const inDoubt: ReadonlySet<PresenceState | undefined> = new Set(["unknown", "unconfirmed"] as const);

/**
 * One entry for each stage after the first. Removed stages are passed over. So are the clusters outside of a GitRepo's named
 * targets, because they are no step on the way to production.
 */
export function lackingIn({ stages }: App): readonly Lacking[] {
  const divided = new Set(stages.filter((it) => it.history.target !== "").map((it) => gitRepoOf(it.history)));
  const live = stages.filter(({ history: it }) => it.current.state !== "removed");
  const steps = live.filter(({ history }) => history.target !== "" || !divided.has(gitRepoOf(history)));
  // A stage is compared with the last stage of the step before it: prod-eu and prod-us both with staging.
  const lastOfSteps = steps.filter((it, index) => it.step !== steps[index + 1]?.step);
  const earlier = new Map(lastOfSteps.slice(1).map((it, index) => [it.step, lastOfSteps[index]]));
  return steps.slice(1).map((to, index) => {
    const previous = steps[index] as Stage;
    const from = isSameMember(previous.history, to.history) ? previous : (earlier.get(to.step) ?? previous);
    return sharesCommits(from.history, to.history) ? withVersions(lackingBetween(from, to)) : lackingVersions(from, to);
  });
}

function isSameMember(one: RolloutHistory, other: RolloutHistory): boolean {
  return gitRepoOf(one) === gitRepoOf(other) && one.bundle?.name === other.bundle?.name;
}

/** Compares the versions if no change is lacking. One commit can give each stage another version, by an overlay or by values. */
function withVersions(byCommits: Lacking): Lacking {
  const { from, to, changes, isComplete } = byCommits;
  const isLevel = from.history.running?.commit === to.history.running?.commit || shareBranch(from.history, to.history);
  if (changes.length > 0 || !isLevel) return byCommits;
  const { versions, areAllKnown, areAllOrdered } = compareVersions(from, to, (it) => it.kind !== "pin");
  const mayHide = [from, to].some((it) => it.history.hasOwnValues) && !areAllKnown;
  return {
    ...byCommits,
    ...((versions.length > 0 || mayHide) && { versions }),
    isComplete: isComplete && !mayHide && areAllOrdered,
  };
}

/** True if both stages get the same commits without a promotion, each in its own time. */
function shareBranch(one: RolloutHistory, other: RolloutHistory): boolean {
  return one.branch === other.branch;
}

/** A commit means the same on two stages only if they read the same folders of one repository. */
function sharesCommits(one: RolloutHistory, other: RolloutHistory): boolean {
  const sourceOf = ({ repo, paths = [], whole, bundle }: RolloutHistory) =>
    JSON.stringify([repositoryKeyOf(repo), paths.toSorted(), whole && bundle?.shortName]);
  return [one, other].every((it) => helmOpNameOf(it.gitRepo) === null) && sourceOf(one) === sourceOf(other);
}

function lackingVersions(from: Stage, to: Stage): Lacking {
  const { versions, differs, areAllKnown, areAllOrdered } = compareVersions(from, to);
  // An empty list would claim that both stages run the same versions. So the list is absent if the later stage is ahead.
  const listed = versions.length === 0 && differs && areAllKnown ? {} : { versions };
  return { from, to, changes: [], ...listed, isComplete: areAllKnown && areAllOrdered };
}

/** Compares the running versions. An image or chart that only one stage lists is skipped, because the lists may be incomplete. */
function compareVersions(from: Stage, to: Stage, counts: (version: Version) => boolean = () => true) {
  const [ahead = [], behind = []] = [from, to].map((it) => it.history.running?.versions);
  const compared = ahead.filter(counts).map((version) => ({
    version,
    instead: [...new Set(behind.filter((it) => areAlike(it, version)).map((it) => it.version))],
  }));
  // A revert may reach the later stage first. The later stage then runs what the earlier stage is about to run.
  const { current } = from.history;
  const coming = current.commit === to.history.running?.commit ? (current.versions ?? []) : [];
  const isLeft = (version: Version, instead: readonly string[]) =>
    !coming.some((it) => isSameVersion(it, version)) &&
    coming.some((it) => areAlike(it, version) && instead.includes(it.version));
  const differing = compared.filter(
    ({ version, instead }) => instead.length > 0 && !instead.includes(version.version) && !isLeft(version, instead),
  );
  const orders = differing.map(({ version, instead }) => instead.map((it) => isNewer(version, it, [from.history, to.history])));
  // Equal chart versions can hide different image tags in Helm values, so a chart's version alone may not prove equality.
  const wanted = helmOpNameOf(from.history.gitRepo) === null ? "image" : "chart";
  const [one, other] = [from, to].map(({ history }) =>
    history.current.state === "deployed" && history.stamp !== undefined ? writeDigest(readStamp(history.stamp)) : undefined,
  );
  const isEqual = one !== undefined && one === other;
  return {
    versions: differing.filter((_, index) => orders[index]?.includes(true)),
    differs: differing.length > 0,
    areAllKnown: isEqual || (ahead.some((it) => it.kind === wanted) && compared.every((it) => it.instead.length > 0)),
    areAllOrdered: orders.every((it) => it.includes(true) || !it.includes(undefined)),
  };
}

function lackingBetween(from: Stage, to: Stage): Lacking {
  const [ahead, behind] = [from.history.running?.commit, to.history.running?.commit];
  if (ahead === behind) return { from, to, changes: [], isComplete: ahead !== undefined };
  const deployed = from.history.rollouts.filter(isDeployed);
  const shared = deployed.findIndex((it) => it.commit === behind);
  const newer = shared === -1 ? deployed : deployed.slice(0, shared);
  const unseen = unseenOf(from, to).filter((it) => newer.includes(it));
  // A commit that the later stage has seen, and whose change it does not wait for, was for other stages.
  const isAwaited = (change: Change) => awaited.has(presenceIn(to.history, change)?.state);
  const offered = newer.flatMap((it) => changesOf(it, from.history).filter((change) => unseen.includes(it) || isAwaited(change)));
  const candidates = new Map(offered.map((it) => [it.number ?? it.commit, it]));
  const judged = [...candidates.values()].flatMap((change) => {
    const [there, here] = whereaboutsIn({ stages: [from, to] }, change).map((it) => it.state);
    if (present.has(here) || !(present.has(there) || inDoubt.has(there))) return [];
    return [{ change, isSure: !inDoubt.has(there) && !inDoubt.has(here) }];
  });
  const isListed = (it: PastRollout) => it.mayLackPullRequests !== true && (it.pushes !== undefined || it.wasFound === true);
  const telling = [...unseen, ...(unseen.length < newer.length ? rolloutsUnderWay(to.history) : [])];
  const isComplete = judged.every((it) => it.isSure) && telling.every(isListed);
  return { from, to, changes: judged.filter((it) => it.isSure).map((it) => it.change), isComplete };
}

/** The rollouts of the earlier stage whose commits the later one may not have got from Fleet. */
function unseenOf({ history: earlier }: Stage, { history: later }: Stage): readonly PastRollout[] {
  const { rollouts } = earlier;
  if (!shareBranch(earlier, later)) return rollouts;
  if (earlier.current.commit === later.current.commit) return [];
  const place = rollouts.findIndex((it) => it.commit === later.current.commit);
  if (place !== -1) return rollouts.slice(0, place);
  // The later stage's commit is not among the rollouts if it changed nothing on the earlier stage. But the targets of a GitRepo
  // get each commit together, and on one branch a rollout includes all earlier commits.
  if (gitRepoOf(earlier) === gitRepoOf(later)) return [];
  const seenMs = later.rollouts.find(isDeployed)?.startedMs ?? -Infinity;
  return rollouts.filter((it) => it.startedMs > seenMs);
}

/** The changes that a rollout brought. If it lists none, its commit counts as the change, unless the rollout is a rollback. */
function changesOf(rollout: PastRollout, history: RolloutHistory): readonly Change[] {
  const { commit, pullRequests, pushes = [], rolledBackFrom } = rollout;
  const named = [
    ...pushes.map((it) => changeOfCommit({ ...it, commitUrl: it.url }, history)),
    ...pullRequests.map((it) => changeOfPullRequest(it, history)),
  ].reverse();
  // The two lists do not say how they interleave. Only the rollout's own commit is known to be the newest.
  if (named.length > 0) return named.sort((one, other) => Number(other.commit === commit) - Number(one.commit === commit));
  return rolledBackFrom === undefined ? [changeOfCommit(rollout, history)] : [];
}
