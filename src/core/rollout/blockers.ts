import type { Judged } from "./judge-deployment.ts";
import type { Reason, ReasonCode } from "./rollout.ts";
import type { Scope } from "./scope.ts";

/** Reasons that end when other clusters make room. */
export const waitsForOthers: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  "OutOfSync",
  "ContentNotCurrent",
  "BundlePartitions",
]);

/** By the name of a bundle: one place where it failed. */
export type Blockers = ReadonlyMap<string, { readonly target: string; readonly cluster: string }>;

/** Adds to a cluster's reason what Fleet's rollout strategy waits for. Fleet has no message about that. */
export function withBlocker(reason: Reason, { memory, target }: Scope, blockers: Blockers): Reason {
  if (!waitsForOthers.has(reason.code)) return reason;
  const failed = blockers.get(reason.bundle);
  if (failed !== undefined) {
    const isElsewhere = failed.target !== target && failed.target !== "";
    return { ...reason, message: `held back because ${isElsewhere ? failed.target : failed.cluster} failed` };
  }
  const partition = memory.bundlesByName.get(reason.bundle)?.withheld?.partition;
  if (partition === undefined || reason.code === "OutOfSync") return reason;
  return {
    ...reason,
    message: partition === "" ? "in no partition of the rolloutStrategy" : `held back behind partition ${partition}`,
  };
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
