import { helmOpNameOf } from "../../fleet/helm-op.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import { readStamp, writeDigest } from "../../rollout/stamp.ts";
import type { PastRollout, RolloutHistory, Version } from "../rollout-history.ts";
import { type App, type Stage, gitRepoOf } from "./apps.ts";
import { type Change, changeOfCommit, changeOfPullRequest } from "./change.ts";
import { type PresenceState, isDeployed } from "./presence.ts";
import { shortName } from "../recognised.ts";
import { whereaboutsIn } from "./whereabouts.ts";

/** What one stage runs, and the next one does not. */
export interface Lacking {
  readonly from: Stage;
  readonly to: Stage;
  /** Newest first. */
  readonly changes: readonly Change[];
  /** Set, and `changes` is empty, if only versions tell the stages apart: they read different sources, or have the same changes. */
  readonly versions?: readonly LackingVersion[] | undefined;
  /** False if there may be more, of which the history cannot tell. */
  readonly isComplete: boolean;
}

export interface LackingVersion {
  readonly version: Version;
  /** What the stage runs in its place. */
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
const inDoubt: ReadonlySet<PresenceState | undefined> = new Set(["unknown", "unconfirmed"] as const);

/**
 * One entry for each stage after the first. Removed stages are passed over. So are the clusters outside of a GitRepo's named
 * targets, because they are no step on the way to production.
 */
export function lackingIn({ stages }: App): readonly Lacking[] {
  const divided = new Set(stages.filter((it) => it.history.target !== "").map((it) => gitRepoOf(it.history)));
  const live = stages.filter(({ history: it }) => it.current.state !== "removed");
  const steps = live.filter(({ history }) => history.target !== "" || !divided.has(gitRepoOf(history)));
  // The regions of production are each compared with staging.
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

/** One commit can give each stage another version, by an overlay or by values of its own. */
function withVersions(byCommits: Lacking): Lacking {
  const { from, to, changes, isComplete } = byCommits;
  if (changes.length > 0 || from.history.running?.commit !== to.history.running?.commit) return byCommits;
  const { versions = [], isComplete: areAllKnown } = lackingVersions(from, to);
  const differing = versions.filter((it) => it.version.kind !== "pin");
  const mayHide = [from, to].some((it) => it.history.hasOwnValues) && !areAllKnown;
  return { ...byCommits, ...((differing.length > 0 || mayHide) && { versions: differing }), isComplete: isComplete && !mayHide };
}

/** A commit means the same on two stages only if they read the same folders of one repository. */
function sharesCommits(one: RolloutHistory, other: RolloutHistory): boolean {
  const sourceOf = ({ repo, paths = [], whole, bundle }: RolloutHistory) =>
    JSON.stringify([repositoryKeyOf(repo), paths.toSorted(), whole && bundle?.shortName]);
  return [one, other].every((it) => helmOpNameOf(it.gitRepo) === null) && sourceOf(one) === sourceOf(other);
}

/** A name that only one stage shows is not compared, because a list of versions has only what is certain. */
function lackingVersions(from: Stage, to: Stage): Lacking {
  const [ahead = [], behind = []] = [from, to].map((it) => it.history.running?.versions);
  const compared = ahead.map((version) => {
    const alike = behind.filter((it) => it.kind === version.kind && shortName(it) === shortName(version));
    return { version, instead: [...new Set(alike.map((it) => it.version))] };
  });
  const versions = compared.filter(({ version, instead }) => instead.length > 0 && !instead.includes(version.version));
  // Stages that share a chart mostly differ in the tags of their values, which may not be known.
  const wanted = helmOpNameOf(from.history.gitRepo) === null ? "image" : "chart";
  const [one, other] = [from, to].map(({ history }) =>
    history.current.state === "deployed" && history.stamp !== undefined ? writeDigest(readStamp(history.stamp)) : undefined,
  );
  const isEqual = one !== undefined && one === other;
  const isComplete = isEqual || (ahead.some((it) => it.kind === wanted) && compared.every((it) => it.instead.length > 0));
  return { from, to, changes: [], versions, isComplete };
}

function lackingBetween(from: Stage, to: Stage): Lacking {
  const [ahead, behind] = [from.history.running?.commit, to.history.running?.commit];
  if (ahead === behind) return { from, to, changes: [], isComplete: ahead !== undefined };
  const deployed = from.history.rollouts.filter(isDeployed);
  const shared = deployed.findIndex((it) => it.commit === behind);
  const newer = shared === -1 ? deployed : deployed.slice(0, shared);
  const candidates = new Map(newer.flatMap((it) => changesOf(it, from.history)).map((it) => [it.number ?? it.commit, it]));
  const judged = [...candidates.values()].flatMap((change) => {
    const [there, here] = whereaboutsIn({ stages: [from, to] }, change).map((it) => it.state);
    if (present.has(here) || !(present.has(there) || inDoubt.has(there))) return [];
    return [{ change, isSure: !inDoubt.has(there) && !inDoubt.has(here) }];
  });
  const isListed = (it: PastRollout) => it.mayLackPullRequests !== true && (it.pushes !== undefined || it.wasFound === true);
  const isComplete = judged.every((it) => it.isSure) && newer.every(isListed);
  return { from, to, changes: judged.filter((it) => it.isSure).map((it) => it.change), isComplete };
}

/** A rollout that names nothing stands for itself, unless it is a rollback, which brings nothing new. */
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
