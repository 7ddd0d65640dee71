import { clusterKeyOf } from "../fleet/record-key.ts";
import type { Judged } from "./judge-deployment.ts";
import type { IncompleteBundle } from "./missing-deployments.ts";
import { reasonCodes } from "./reason-codes.ts";
import type { Reason } from "./rollout.ts";
import type { Scope } from "./scope.ts";

/** True for a reason that ends when other clusters make room. */
export function waitsForOthers(reason: Reason | null): boolean {
  return reason !== null && reasonCodes[reason.code].work === "otherClusters";
}

interface Blocker {
  readonly target: string;
  readonly cluster: string;
  /** True if it lies behind the partition at which Fleet stopped, and so is not what stopped it. */
  readonly isBehindStop: boolean;
}

/** By the name of a bundle: one place where it failed. */
export type Blockers = ReadonlyMap<string, Blocker>;

/** Adds to a cluster's reason what Fleet's rollout strategy waits for. Fleet has no message about that. */
export function withBlocker(reason: Reason, { memory, target }: Scope, blockers: Blockers): Reason {
  if (!waitsForOthers(reason)) return reason;
  const failed = blockers.get(reason.bundle);
  const isCause = failed !== undefined && (!failed.isBehindStop || reason.code === "OutOfSync");
  if (isCause) return { ...reason, message: heldBackBy(failed, target) };
  const partition = memory.bundlesByName.get(reason.bundle)?.withheld?.partition;
  if (partition === undefined || reason.code === "OutOfSync") return reason;
  return { ...reason, message: heldBackBehind(partition) };
}

/** The failures that explain a scope's waits. While its own clusters work on a bundle, the rest of it wait for those. */
export function blockersFor({ scope, judged }: { scope: Scope; judged: readonly Judged[] }, blockers: Blockers): Blockers {
  if (blockers.size === 0) return blockers;
  const isWorking = ({ verdict, changedBy, reason }: Judged) =>
    verdict.status === "updating" && changedBy === scope.memory.key?.commit && !waitsForOthers(reason);
  const working = new Set(judged.filter(isWorking).map((it) => it.deployment.bundleName));
  return new Map([...blockers].filter(([bundle]) => !working.has(bundle)));
}

/** What keeps Fleet from making a BundleDeployment. */
export interface MissingCause {
  readonly kind: "failure" | "partition";
  readonly message: string;
}

/** undefined if nothing is known to keep it. `isCounted`: the target's counts have such a cluster, so the text need not mention it. */
export function whyMissing(
  incomplete: readonly IncompleteBundle[],
  { target, isCounted }: { target: string; isCounted: boolean },
  blockers: Blockers,
): MissingCause | undefined {
  const subject = isCounted ? "" : "a cluster is ";
  const [failed] = incomplete.flatMap((it) => (it.missing > 0 ? (blockers.get(it.name) ?? []) : []));
  if (failed !== undefined) return { kind: "failure", message: subject + heldBackBy(failed, target) };
  const [partition] = incomplete.flatMap((it) => it.partition ?? []);
  return partition === undefined ? undefined : { kind: "partition", message: subject + heldBackBehind(partition) };
}

function heldBackBehind(partition: string): string {
  return partition === "" ? "in no partition of the rolloutStrategy" : `held back behind partition ${partition}`;
}

function heldBackBy(failed: Blocker, ownTarget: string): string {
  const isElsewhere = failed.target !== ownTarget && failed.target !== "";
  return `held back because ${isElsewhere ? failed.target : failed.cluster} failed`;
}

export function blockersOf(scopes: readonly { readonly scope: Scope; readonly judged: readonly Judged[] }[]): Blockers {
  const blockers = new Map<string, Blocker>();
  for (const { scope, judged } of scopes) {
    for (const { deployment, cluster } of judged.filter((it) => it.verdict.status === "failed")) {
      const { bundleName } = deployment;
      const { clusters = [], current = [] } = scope.memory.bundlesByName.get(bundleName)?.withheld ?? {};
      const isBehindStop = [clusters, current].some((it) => it.includes(clusterKeyOf(deployment)));
      if (!isBehindStop || !blockers.has(bundleName)) blockers.set(bundleName, { target: scope.target, cluster, isBehindStop });
    }
  }
  return blockers;
}
