import { isDeliveredOrLeftOut } from "../delivery/stream/journal.ts";
import { identityOf, streamKey, type StreamState } from "../delivery/stream/stream.ts";
import { asksOnlyForApps } from "../delivery/stream/told-apps.ts";
import { traitsOf } from "../destination/traits.ts";
import { keyOf } from "../fleet/record-key.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import type { Rule, TargetSet } from "../notification/rule.ts";
import type { Judgement } from "../verdict/judge.ts";
import { reasonCodes } from "../verdict/reasons/reason-codes.ts";
import type { Rollout } from "../verdict/rollout.ts";
import type { Division } from "../verdict/scope.ts";
import type { CoreState } from "../state/core-state.ts";
import { isHistory } from "../notification/resolving/context-conflicts.ts";

/**
 * Whether a GitRepo has anything to report in one target, if a Notification divides its clusters.
 *
 * - occupied: it has clusters there, or a failure has taken its bundles from them. A GitRepo without any such target occupies the
 *   unnamed one once it has failed or is known to have no cluster, because that must be reported somewhere.
 * - vacant: it has no cluster there, and none is about to come. Its stream ends, and resumes when a cluster comes.
 * - unsettled: no cluster is seen, but Fleet is still working (bundles come and go with a commit). No message is queued or
 *   withdrawn meanwhile.
 *
 * A commit may take the GitRepo off a target. Comments, histories and receivers of app events first get that as a success on 0
 * clusters (`isRemoval`). For other destinations the target is vacant at once, because their success would read as a deployment.
 */
export type Occupancy =
  | { readonly kind: "occupied"; readonly rollout: Rollout; readonly eachCluster?: Judgement["eachCluster"] }
  | { readonly kind: "vacant" }
  | { readonly kind: "unsettled"; readonly untilMs?: number };

interface Occupant extends Pick<Judgement, "rollout" | "eachCluster"> {
  readonly rule: Rule;
  readonly division: Division;
}

/** A cluster that has lost its label is in the unnamed target, until Fleet takes its bundles away a moment later. */
const leavingClusterMs = 30_000;

export function occupancyOf(state: CoreState, occupant: Occupant, now: number): Occupancy {
  const { rule, division, rollout, eachCluster } = occupant;
  const { clusters, phase, target, waitingFor } = rollout;
  const streamIn = (name: string) =>
    state.delivery.streams.get(streamKey(identityOf({ ...rule, target: name }, rollout.gitRepo, "")));
  const untilMs = state.losses.relabelledMs + leavingClusterMs;
  if (now < untilMs && opensUnnamedTarget(occupant, streamIn(""))) return { kind: "unsettled", untilMs };
  if (clusters.total > 0 || !isDivided(rule.targets)) return { kind: "occupied", rollout, eachCluster };
  const isKept = (name: string) => phase === "failed" && hasLostBundles(name, streamIn(name), division);
  if (isKept(target)) return failedOn(lostClusters(target, division), rollout);
  const reasons = phase === "failed" ? [] : waitingFor.filter(({ code }) => code !== "NoTargets");
  if (reasons.some(({ code }) => reasonCodes[code].work !== "proof")) return { kind: "unsettled" };
  // The histories of its former stages show that the GitRepo has left them.
  const isShownAsRemoved = isHistory(rule) && phase !== "failed" && division.memory.absences.untargeted.length > 0;
  const isNowhere = division.view.bundleDeployments.size === 0 && !rule.targets.targets.some((it) => isKept(it.name));
  if (target === "" && isNowhere && !isShownAsRemoved) return { kind: "occupied", rollout, eachCluster };
  if (phase === "failed" || !owesRemoval(streamIn(target), occupant)) return { kind: "vacant" };
  // Until the commit is confirmed, its Job may have cloned the next one.
  if (reasons.length > 0) return { kind: "unsettled" };
  return { kind: "occupied", rollout: { ...rollout, phase: "ready", confirming: false, waitingFor: [] } };
}

function opensUnnamedTarget({ rule, rollout }: Occupant, stream: StreamState | undefined): boolean {
  return rollout.target === "" && rollout.clusters.total > 0 && isDivided(rule.targets) && stream?.orphanedFor !== "";
}

function isDivided({ targets, written }: TargetSet): boolean {
  return targets.length > 1 || written !== undefined;
}

/** The target's clusters from which the rollout has taken a bundle. A cluster that was deleted is not among them. */
function lostClusters(target: string, { view, memory, claimOn }: Division): readonly ClusterRecord[] {
  const places = [...memory.removed.clusters.values()].filter((it) => claimOn(it)?.target === target);
  return places.flatMap((it) => view.clusterOf(it) ?? []);
}

/** True if the target was in use until this rollout, and still has a cluster. A restart can lose which clusters had bundles. */
function hasLostBundles(target: string, stream: StreamState | undefined, division: Division): boolean {
  const { view, memory, claimOn } = division;
  if (stream !== undefined && stream.orphanedFor !== "") return false;
  if (lostClusters(target, division).length > 0) return true;
  if (stream === undefined || !(memory.isChangedEverywhere || view.bundles.size === 0)) return false;
  return [...view.clusters()].some(
    (it) => claimOn({ clusterNamespace: it.namespace, clusterName: it.name, bundleName: "" })?.target === target,
  );
}

function failedOn(lost: readonly ClusterRecord[], rollout: Rollout): Occupancy {
  if (lost.length === 0) return { kind: "occupied", rollout };
  const failedNames = lost
    .map((it) => it.displayName)
    .sort()
    .slice(0, limits.listedClustersMax);
  return {
    kind: "occupied",
    rollout: { ...rollout, clusters: { ...rollout.clusters, total: lost.length, failed: lost.length, failedNames } },
    eachCluster: () =>
      lost.map((it) => ({ name: it.displayName, key: keyOf(it.namespace, it.name), status: "failed", reasons: [] })),
  };
}

/** True if a commit has emptied the target and the stream has not reported that yet, even if other commits have come since. */
function owesRemoval(stream: StreamState | undefined, { rule, division, rollout }: Occupant): boolean {
  const { keepsRow, keepsRollouts = false } = traitsOf(rule.config.type);
  if (stream?.orphanedFor === "" && asksOnlyForApps(rule)) {
    const hasApps = [...(stream.apps?.records.values() ?? [])].some((it) => it.isGone !== true);
    return hasApps && hasLostBundles(rollout.target, stream, division);
  }
  if (stream?.orphanedFor !== "" || !(keepsRow || keepsRollouts)) return false;
  const { runs, lastRun, turns } = stream.journal;
  if (runs === "" || lastRun?.bundles?.length !== 0)
    return runs !== rollout.key.commit && hasLostBundles(rollout.target, stream, division);
  return stream.queue.length > 0 || stream.ledger.commit !== runs || !turns.slice(-1).every(isDeliveredOrLeftOut);
}
