import { clusterKeyOf } from "../../fleet/record-key.ts";
import type { Judged, JudgedDeployment, Wait } from "../clusters/judged.ts";
import { reasonCodes } from "./reason-codes.ts";
import type { Reason } from "../rollout.ts";
import type { Scope } from "../scope.ts";

/** The BundleDeployments of one scope. */
export interface Share {
  readonly scope: Scope;
  readonly judged: readonly JudgedDeployment[];
}

/** What can keep Fleet's rollout from going on. Fleet knows nothing of targets, so this covers all scopes. */
export interface Blockers {
  /** By the name of a bundle: one place where it failed. */
  readonly failures: ReadonlyMap<string, Blocker>;
  /** True if some cluster may take any time. */
  readonly isExcused: boolean;
}

interface Blocker {
  readonly target: string;
  readonly cluster: string;
  /** True if the cluster is behind the partition at which Fleet stopped, so that its failure did not cause the stop. */
  readonly isBehindStop: boolean;
}

export function blockersOf(shares: readonly Share[]): Blockers {
  const failures = new Map<string, Blocker>();
  let isExcused = false;
  for (const { scope, judged } of shares) {
    for (const { deployment, cluster, verdict, reason } of judged) {
      // The agent of a held-back cluster may not have answered earlier work yet, and so can keep other clusters waiting.
      isExcused ||= verdict.isExcused || (isHeldBack(reason) && scope.memory.unanswered.has(deployment.uid));
      if (verdict.status !== "failed") continue;
      const { bundleName } = deployment;
      const { clusters = [], current = [] } = scope.memory.bundlesByName.get(bundleName)?.heldBack ?? {};
      const isBehindStop = [clusters, current].some((it) => it.includes(clusterKeyOf(deployment)));
      if (!isBehindStop || !failures.has(bundleName)) failures.set(bundleName, { target: scope.target, cluster, isBehindStop });
    }
  }
  return { failures, isExcused };
}

/** Says for each held-back cluster what it waits for. */
export function withWaits({ scope, judged }: Share, { failures, isExcused }: Blockers): readonly JudgedDeployment[] {
  const { memory, target } = scope;
  // While some of the scope's clusters work on a bundle, the held-back clusters wait for that work, so the text names no failure.
  const working = new Set<string>();
  for (const { verdict, changedBy, reason, deployment } of judged)
    if (verdict.status === "updating" && changedBy === memory.key?.commit && !isHeldBack(reason))
      working.add(deployment.bundleName);
  const messageOf = ({ code, bundle, message }: Reason): string => {
    // Fleet has staged the change on a cluster that is out of sync, so no partition is in its way.
    const isStaged = code === "OutOfSync";
    const failed = failures.get(bundle);
    if (failed !== undefined && !working.has(bundle) && (isStaged || !failed.isBehindStop)) return failureText(failed, target);
    const partition = memory.bundlesByName.get(bundle)?.heldBack?.partition;
    return partition === undefined || isStaged ? message : partitionText(partition);
  };
  const otherwise = isExcused ? "excused" : "fleet";
  return judged.map((it) => {
    if (!isHeldBack(it.reason)) return it;
    return { ...it, waitsFor: { on: failures.has(it.reason.bundle) ? "failure" : otherwise, message: messageOf(it.reason) } };
  });
}

/** The wait of clusters that lack a BundleDeployment of `bundles`. `partition`: where Fleet stopped before it reached them. */
export function waitOfMissing(
  { bundles, partition, target }: { bundles: readonly string[]; partition: string | undefined; target: string },
  { failures, isExcused }: Blockers,
): Wait {
  const [failed] = bundles.flatMap((it) => failures.get(it) ?? []);
  if (failed !== undefined) return { on: "failure", message: failureText(failed, target) };
  const mayLast = failures.size > 0 || (isExcused && partition !== undefined);
  return { on: mayLast ? "excused" : "fleet", message: partition === undefined ? "" : partitionText(partition) };
}

/** Collects the reasons. For a held-back or missing cluster, the message says what the cluster waits for. */
export function reasonsOf(judged: readonly Judged[]): readonly Reason[] {
  return judged.flatMap(({ reason, waitsFor }) => (reason === null ? [] : { ...reason, message: (waitsFor ?? reason).message }));
}

function isHeldBack(reason: Reason | null): reason is Reason {
  return reason !== null && reasonCodes[reason.code].work === "otherClusters";
}

function partitionText(partition: string): string {
  return partition === "" ? "in no partition of the rolloutStrategy" : `held back behind partition ${partition}`;
}

function failureText(failed: Blocker, ownTarget: string): string {
  const isOfAnother = failed.target !== ownTarget && failed.target !== "";
  return `held back because ${isOfAnother ? failed.target : failed.cluster} failed`;
}
