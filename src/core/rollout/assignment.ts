import type { BundleDeploymentRecord } from "../fleet/record.ts";
import { clusterKeyOf } from "../fleet/record-key.ts";
import type { Withheld } from "../fleet/withheld.ts";
import { limits } from "../limits.ts";
import { type Health, type Trouble, newHealth } from "./health.ts";

/**
 * One bundle on one cluster: what it should run, how that runs, and which commit changed it. Verdicts, counts and `changed` all
 * derive from this value. It outlives a rollout, so a commit that leaves it alone restarts no deadline and gets no blame.
 *
 * A Bundle as a whole has one too. Its ids are its generation.
 */
export interface Assignment {
  /** What the cluster should run: the staged id, which covers content and options. */
  wantedId: string;
  /** What Fleet has told the agent to run. */
  givenId: string;
  /** Whether the cluster runs the wanted id well and, if not, why and since when. */
  readonly health: Health;
  /** The commit that last changed the wanted id; "" if that change ran before the rollout began. */
  changedBy: string;
  /** True once the wanted id has run well for more than a moment. Later problems are not the fault of `changedBy`. */
  hasRun: boolean;
  /** Since when the object has the rollout's commit as its label; Infinity if it has not. Until then the wanted id is old. */
  labelledMs: number;
  /**
   * Whether the wanted id changed in this rollout: together with the label, or in a later update. unconfirmed: it changed in an
   * earlier attempt at this commit, whose Job may have cloned another commit.
   */
  staged: "no" | "withLabel" | "later" | "unconfirmed";
  /** True if the given id changed in this rollout. Only the first change is progress, so that progress cannot repeat for ever. */
  hasMoved: boolean;
  /** Identifies the object and its ids in storage (stored-assignments.ts). */
  key: string;
  /** Identifies the object and its last report of an error in storage; "" if it had none. Unlike `key`, it survives new ids. */
  errorKey: string;
}

/** What an earlier process knew about an object. */
export interface Recalled extends Pick<Assignment, "changedBy" | "staged" | "hasRun"> {
  readonly trouble: Trouble | undefined;
}

export function newAssignment(ids: Pick<Assignment, "wantedId" | "givenId" | "key">): Assignment {
  return {
    ...ids,
    health: newHealth(),
    changedBy: "",
    hasRun: false,
    labelledMs: Infinity,
    staged: "no",
    hasMoved: false,
    errorKey: "",
  };
}

/** Call before the health changes: the time for which it was sound is lost afterwards. */
export function noteRun(assignment: Assignment, now: number): void {
  assignment.hasRun ||= now - assignment.health.soundMs >= limits.steadyMinMs;
}

export interface Succession {
  readonly from: string;
  readonly to: string;
  /** False if the Job of `from` may have cloned `to`, or did not finish. */
  readonly isConfirmed: boolean;
  /** True if the ending rollout was a further attempt at `from`. A new `revision` begins with such an attempt. */
  readonly isRepeat: boolean;
  /** True if the object got its ids while no process watched. */
  readonly isUnseen: boolean;
}

/** Takes an assignment into the next rollout. A change that has not run yet stays open, under the commit that made it. */
export function carryOver(assignment: Assignment, { from, to, isConfirmed, isRepeat, isUnseen }: Succession): void {
  const { changedBy, hasRun, health } = assignment;
  // The watch of BundleDeployments can be ahead of the watch of GitRepos.
  const isAhead = changedBy === to && to !== from;
  const ranBefore = isRepeat && hasRun && assignment.staged === "no";
  const mayBeNext = changedBy === from ? !isConfirmed && !ranBefore : changedBy === "" && isUnseen;
  if (mayBeNext) assignment.changedBy = to;
  else if (changedBy !== to && (hasRun || health.soundMs !== Infinity)) assignment.changedBy = "";
  assignment.labelledMs = Infinity;
  if (mayBeNext && to === from) assignment.staged = "unconfirmed";
  else assignment.staged = isAhead && !hasRun ? "withLabel" : "no";
  assignment.hasMoved = false;
  health.hasWorked = false;
}

/** Behind the stop of a rollout, an earlier commit's id can stay staged on a cluster that has what Fleet wants (fleet-facts §1.4). */
export function withoutOutdatedId(deployment: BundleDeploymentRecord, withheld: Withheld | null): BundleDeploymentRecord {
  const { stagedDeploymentId, deploymentId, appliedDeploymentId } = deployment;
  const mayBeOutdated = stagedDeploymentId !== deploymentId && deploymentId === appliedDeploymentId;
  const isOutdated = mayBeOutdated && withheld?.current.includes(clusterKeyOf(deployment)) === true;
  return isOutdated ? { ...deployment, stagedDeploymentId: deploymentId } : deployment;
}

/** Whether Fleet's rollout has come to a cluster, or has nothing for it. Otherwise its ids say nothing about the commit. */
export type Reach = "reached" | "withheld" | "unknown";

/** A change of the ids overrules the Bundle's status, which can stay outdated for ever (fleet-facts §1.6). */
export function reachOf({ staged }: Assignment, deployment: BundleDeploymentRecord, withheld: Withheld | null): Reach {
  if (withheld === null || staged === "later") return "reached";
  // An id that came with the label may be the former commit's, if two updates were seen as one.
  if (withheld.clusters.includes(clusterKeyOf(deployment))) return "withheld";
  return withheld.isComplete || staged === "withLabel" ? "reached" : "unknown";
}
