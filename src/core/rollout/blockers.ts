import type { Judged } from "./judge-deployment.ts";
import type { Reason, ReasonCode } from "./rollout.ts";
import type { Scope } from "./scope.ts";

/** Reasons that end when other clusters make room. */
export const waitsForOthers: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  "OutOfSync",
  "ContentNotCurrent",
  "BundlePartitions",
]);

interface Blocker {
  readonly target: string;
  readonly cluster: string;
}

/** By the name of a bundle: one place where it failed. */
export type Blockers = ReadonlyMap<string, Blocker>;

/** Adds to a cluster's reason what Fleet's rollout strategy waits for. Fleet has no message about that. */
export function withBlocker(reason: Reason, { memory, target }: Scope, blockers: Blockers): Reason {
  if (!waitsForOthers.has(reason.code)) return reason;
  const failed = blockers.get(reason.bundle);
  if (failed !== undefined) return { ...reason, message: heldBackBy(failed, target) };
  const partition = memory.bundlesByName.get(reason.bundle)?.withheld?.partition;
  if (partition === undefined || reason.code === "OutOfSync") return reason;
  return {
    ...reason,
    message: partition === "" ? "in no partition of the rolloutStrategy" : `held back behind partition ${partition}`,
  };
}

/** The failures that explain a scope's waits. While its own clusters work on a bundle, the rest of it wait for those. */
export function blockersFor({ scope, judged }: { scope: Scope; judged: readonly Judged[] }, blockers: Blockers): Blockers {
  if (blockers.size === 0) return blockers;
  const isWorking = ({ verdict, changedBy, reason }: Judged) =>
    verdict.status === "updating" &&
    changedBy === scope.memory.key?.commit &&
    reason !== null &&
    !waitsForOthers.has(reason.code);
  const working = new Set(judged.filter(isWorking).map((it) => it.deployment.bundleName));
  return new Map([...blockers].filter(([bundle]) => !working.has(bundle)));
}

/** Why a cluster has no BundleDeployment, if a failure explains it; otherwise "". */
export function whyMissing({ view, target }: Scope, blockers: Blockers): string {
  if (blockers.size === 0) return "";
  const made = Map.groupBy(view.bundleDeployments.values(), (it) => it.bundleName);
  for (const { name, desiredReady } of view.bundles.values()) {
    const failed = blockers.get(name);
    if (failed !== undefined && (made.get(name)?.length ?? 0) < desiredReady) return `a cluster is ${heldBackBy(failed, target)}`;
  }
  return "";
}

function heldBackBy(failed: Blocker, ownTarget: string): string {
  const isElsewhere = failed.target !== ownTarget && failed.target !== "";
  return `held back because ${isElsewhere ? failed.target : failed.cluster} failed`;
}

export function blockersOf(scopes: readonly { readonly scope: Scope; readonly judged: readonly Judged[] }[]): Blockers {
  return new Map(
    scopes.flatMap(({ scope: { target }, judged }) =>
      judged
        .filter((it) => it.verdict.status === "failed")
        .map(({ deployment, cluster }) => [deployment.bundleName, { target, cluster }] as const),
    ),
  );
}
