import { limits } from "../limits.ts";
import { isGitRepoFailure } from "../verdict/bundles/bundle-failure.ts";
import type { BundleOnCluster } from "../verdict/bundle-on-cluster.ts";
import type { Failure } from "../verdict/failures/failure.ts";
import type { Rollout, TargetBundle } from "../verdict/rollout.ts";
import { isPartlyApplied } from "../verdict/bundles/target-bundles.ts";
import type { failureSeverities } from "../event-schema/app-data.ts";
import { findFailedServer } from "../fleet/errors/job-error.ts";

/** The current health of an app on one target. */
export type AppHealth = NonFailedHealth | FailedHealth;

interface BaseHealth {
  /**
   * The verdict on Fleet's commit as if the GitRepo had only this app. In a GitRepo of several apps, it is absent while this app
   * has no failure or wait to explain, and while Fleet has not written the commit's Bundles.
   */
  readonly commitVerdict: Rollout | undefined;
}

interface NonFailedHealth extends BaseHealth {
  /** heldUp: the app does not fail, but Fleet cannot apply the commit to it. */
  readonly kind: "ready" | "deploying" | "heldUp";
}

/** An app's own failure is never hidden by the state of Fleet's Job or of another app. */
export interface FailedHealth extends BaseHealth {
  readonly kind: "failed";
  /** The current failure, with the app's own clusters and cause. */
  readonly verdict: Rollout;
  /** anotherCommit: the failure is not a verdict on Fleet's commit, so no change of that commit is to blame. */
  readonly during: "thisCommit" | "anotherCommit";
  readonly harm: Exclude<Severity, "blocked">;
}

/**
 * The severity of a failure.
 * - edited: on each cluster whose grace period is over, all the app's resources exist and are ready, but differ from git.
 * - down: any other failure of an app.
 * - blocked: Fleet cannot apply a commit, or a part of it.
 */
export type Severity = (typeof failureSeverities)[number];

/** `rollout` is the verdict on the whole target that has `bundle`. */
export function computeAppHealth(bundle: TargetBundle, rollout: Rollout): AppHealth {
  const { failed: verdict, phase } = bundle;
  const commitVerdict = rollout.targetBundles?.byName.size === 1 && !isPartlyApplied(rollout) ? rollout : bundle.alone;
  if (verdict === undefined) return { kind: phase === "failed" ? "heldUp" : phase, commitVerdict };
  const failure = commitVerdict?.failure ?? null;
  const failing = verdict.failure?.kind === "cluster" ? bundle.clusters().filter((it) => it.status === "failed") : [];
  return {
    kind: "failed",
    verdict,
    commitVerdict,
    during: failure === null || isGitRepoFailure(failure) ? "anotherCommit" : "thisCommit",
    harm: failing.length > 0 && failing.every(isOnlyEdited) ? "edited" : "down",
  };
}

/** True if the app differs from git on the cluster, but all its resources exist and are ready (`runningSinceMs` is finite). */
export function isOnlyEdited({ symptom, runningSinceMs }: BundleOnCluster): boolean {
  return symptom === "Modified" && runningSinceMs !== Infinity;
}

/** True if some of the app's Pods are unavailable on a cluster, while at least half still serve there. That is not a failure. */
export function isReduced(bundle: TargetBundle): boolean {
  return bundle.clusters().some((it) => it.reduced !== undefined);
}

/** The failure of a commit that cannot be attributed to a bundle, such as a failure of Fleet's Job. */
export function getBlockingFailure(rollout: Rollout): Failure | null {
  const { failure } = rollout;
  if (failure === null || isGitRepoFailure(failure)) return failure;
  // A missed deadline is attributed to an app only if that app has missed its own deadline. Other kinds always belong to an app.
  const isOfApp = failure.kind !== "deadline" || listFailedApps(rollout).some((it) => it.verdict.failure?.kind === "deadline");
  return isOfApp ? null : failure;
}

/**
 * Names a cause that can block GitRepos of any repository: Fleet's controller, or a server's host name. undefined for other
 * failures.
 */
export function identifyBlocker({ kind, message, isStall }: Failure): string | undefined {
  if (isStall === true) return "fleet-controller";
  return (kind === "job" && findFailedServer(message)) || undefined;
}

/** The app's current failure; undefined if it is not failing. */
export function getAppFailure(bundle: TargetBundle, rollout: Rollout): Rollout | undefined {
  const health = computeAppHealth(bundle, rollout);
  return health.kind === "failed" ? health.verdict : undefined;
}

export interface FailedApp extends FailedHealth {
  /** The Bundle's name. */
  readonly name: string;
  readonly bundle: TargetBundle;
}

/** The apps that fail on the target, sorted by bundle. */
export function listFailedApps(rollout: Rollout): readonly FailedApp[] {
  const failed = [...(rollout.targetBundles?.byName ?? [])].flatMap(([name, bundle]) => {
    const health = computeAppHealth(bundle, rollout);
    return health.kind === "failed" ? { name, bundle, ...health } : [];
  });
  return failed.sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** The bundles that have their own verdict on Fleet's commit, with that verdict. A GitRepo's only bundle has none. */
export function listBundleVerdicts(rollout: Rollout): readonly { readonly bundle: TargetBundle; readonly verdict: Rollout }[] {
  return [...(rollout.targetBundles?.byName.values() ?? [])].flatMap((bundle) =>
    bundle.alone === undefined ? [] : { bundle, verdict: bundle.alone },
  );
}

/**
 * The time at which a crash loop counts as over. A crashing Pod is ready between its crashes, so only a long time without a crash
 * proves it.
 */
export function getCrashLoopEndMs(bundle: TargetBundle): number {
  const mayCrash = bundle.clusters().filter((it) => it.status !== "paused");
  return mayCrash.reduce((ms, it) => Math.max(ms, it.runningSinceMs + limits.steadyMaxMs), 0);
}
