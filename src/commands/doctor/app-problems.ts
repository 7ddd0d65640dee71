import { getBundleApp } from "../../core/app/app-resolver.ts";
import { type AppHealth, getBlockingFailure, computeAppHealth } from "../../core/app/health.ts";
import { hasMissedCheckins } from "../../core/fleet/checkins.ts";
import type { BundleOnCluster } from "../../core/verdict/bundle-on-cluster.ts";
import { type SurveyedGitRepo, type FleetSurvey, getGitRepoFullName } from "./survey.ts";
import { blocksCommit } from "../../core/verdict/reasons/reason-codes.ts";

/**
 * The kinds of app problems, the worst first, with their labels. Without Signalman's memory the age of a symptom is unknown, so
 * most apps do not count as failed before the install.
 */
export const appProblemLabels = {
  failed: "failed",
  blocked: "Fleet cannot apply its commit",
  error: "has an error",
  notReady: "is not ready",
  unreadable: "Fleet cannot read its repository",
  reduced: "has unavailable Pods",
  edited: "differs from git",
  updating: "is not up to date",
} as const;

type ProblemKind = keyof typeof appProblemLabels;

/** It has no text of Fleet's errors, because those can quote a secret. */
export interface DoctorAppProblem {
  readonly app: string;
  /** NAMESPACE/NAME. */
  readonly gitRepo: string;
  readonly kind: ProblemKind;
  readonly isProduction: boolean;
  /** Empty if it is about the whole GitRepo. */
  readonly clusters: readonly string[];
}

/** The apps that currently have a problem, those in production first. */
export function listAppProblems({ gitRepos, now }: FleetSurvey): readonly DoctorAppProblem[] {
  const kinds = Object.keys(appProblemLabels);
  const rank = ({ kind, isProduction }: DoctorAppProblem) => kinds.indexOf(kind) + (isProduction ? 0 : kinds.length);
  return gitRepos.flatMap((it) => listGitRepoProblems(it, now)).sort((one, other) => rank(one) - rank(other));
}

function listGitRepoProblems(
  { view: { gitRepo }, rollouts, apps, deployments }: SurveyedGitRepo,
  now: number,
): readonly DoctorAppProblem[] {
  const isProduction = deployments.length === 0 || deployments.some((it) => it.stage.isProduction);
  const base = { app: apps.whole.name, gitRepo: getGitRepoFullName(gitRepo), isProduction, clusters: [] };
  const appProblems = rollouts.flatMap((rollout) =>
    [...(rollout.targetBundles?.byName ?? [])].flatMap(([name, bundle]) => {
      const app = getBundleApp(gitRepo, name).name;
      const health = computeAppHealth(bundle, rollout);
      const byKind = Map.groupBy(bundle.clusters(), (it) => classifyProblem(it, { health, isAgeKnown: rollout.startedMs < now }));
      const clusterProblems = [...byKind].flatMap(([kind, clusters]): DoctorAppProblem | [] =>
        kind === null
          ? []
          : {
              ...base,
              app,
              kind,
              isProduction: clusters.some((it) => it.stage.isProduction),
              clusters: clusters.map((it) => it.name).sort(),
            },
      );
      if (clusterProblems.length > 0) return clusterProblems;
      // An error of the Bundle itself is on no cluster.
      if (health.kind === "failed") return [{ ...base, app, kind: "failed" } as const];
      return bundle.problem?.cluster === "" ? [{ ...base, app, kind: "error" } as const] : [];
    }),
  );
  return [
    ...(rollouts.some((it) => getBlockingFailure(it) !== null || it.waitingFor.some(blocksCommit))
      ? [{ ...base, kind: "blocked" } as const]
      : []),
    ...(gitRepo.gitPolling?.status === "False" ? [{ ...base, kind: "unreadable" } as const] : []),
    ...appProblems,
  ];
}

const symptomKinds = { error: "error", NotReady: "notReady", Modified: "edited" } as const;

function classifyProblem(
  { status, symptom, reduced }: BundleOnCluster,
  { health, isAgeKnown }: { health: AppHealth; isAgeKnown: boolean },
): ProblemKind | null {
  if (status === "failed") return health.kind === "failed" && health.harm === "edited" ? "edited" : "failed";
  if (reduced !== undefined) return "reduced";
  if (symptom !== undefined) return symptomKinds[symptom];
  // A rollout that Signalman tracks fails at its deadline. An untracked one may have been stuck for weeks.
  return status === "updating" && !isAgeKnown ? "updating" : null;
}

/** The shown clusters that have stopped checking in. */
export function listOfflineClusters({ state, isShown, now }: FleetSurvey) {
  const offline = [...state.inventory.clusters()].filter((it) => isShown(it.namespace) && hasMissedCheckins(it, now));
  return offline.map(({ namespace, displayName: name, lastSeenMs }) => ({ namespace, name, lastSeenMs }));
}
