import { appOfBundle } from "../../core/app/apps-on.ts";
import { type AppHealth, blockingFailure, healthOf } from "../../core/app/health.ts";
import { isSilent } from "../../core/fleet/checkins.ts";
import type { BundleOnCluster } from "../../core/verdict/rollout.ts";
import { type JudgedGitRepo, type Survey, fullNameOf } from "./survey.ts";
import { blocksCommit } from "../../core/verdict/reasons/reason-codes.ts";

/**
 * The troubles of apps, the worst first, with their words. Without Signalman's memory the age of a symptom is not known, so most
 * apps do not count as failed before the install.
 */
export const troubleWords = {
  failed: "failed",
  blocked: "Fleet cannot apply its commit",
  error: "has an error",
  notReady: "is not ready",
  unreadable: "Fleet cannot read its repository",
  reduced: "has unavailable Pods",
  edited: "differs from git",
  updating: "is not up to date",
} as const;

type TroubleKind = keyof typeof troubleWords;

/** It has no text of Fleet's errors, because those can quote a secret. */
export interface AppTrouble {
  readonly app: string;
  /** NAMESPACE/NAME. */
  readonly gitRepo: string;
  readonly kind: TroubleKind;
  readonly isProduction: boolean;
  /** Empty if it is about the whole GitRepo. */
  readonly clusters: readonly string[];
}

/** The apps that are in trouble now, those in production first. */
export function troublesOf({ gitRepos, now }: Survey): readonly AppTrouble[] {
  const kinds = Object.keys(troubleWords);
  const rank = ({ kind, isProduction }: AppTrouble) => kinds.indexOf(kind) + (isProduction ? 0 : kinds.length);
  return gitRepos.flatMap((it) => troublesIn(it, now)).sort((one, other) => rank(one) - rank(other));
}

function troublesIn({ view: { gitRepo }, rollouts, apps, placed }: JudgedGitRepo, now: number): readonly AppTrouble[] {
  const isProduction = placed.length === 0 || placed.some((it) => it.stage.isProduction);
  const whole = { app: apps.whole.name, gitRepo: fullNameOf(gitRepo), isProduction, clusters: [] };
  const ofApps = rollouts.flatMap((rollout) =>
    [...(rollout.targetBundles?.byName ?? [])].flatMap(([name, bundle]) => {
      const app = appOfBundle(gitRepo, name).name;
      const health = healthOf(bundle, rollout);
      const byKind = Map.groupBy(bundle.clusters(), (it) => kindOn(it, { health, isAgeKnown: rollout.startedMs < now }));
      const ofClusters = [...byKind].flatMap(([kind, on]): AppTrouble | [] =>
        kind === null
          ? []
          : {
              ...whole,
              app,
              kind,
              isProduction: on.some((it) => it.stage.isProduction),
              clusters: on.map((it) => it.name).sort(),
            },
      );
      if (ofClusters.length > 0) return ofClusters;
      // An error of the Bundle itself is on no cluster.
      if (health.kind === "failed") return [{ ...whole, app, kind: "failed" } as const];
      return bundle.trouble?.cluster === "" ? [{ ...whole, app, kind: "error" } as const] : [];
    }),
  );
  return [
    ...(rollouts.some((it) => blockingFailure(it) !== null || it.waitingFor.some(blocksCommit))
      ? [{ ...whole, kind: "blocked" } as const]
      : []),
    ...(gitRepo.gitPolling?.status === "False" ? [{ ...whole, kind: "unreadable" } as const] : []),
    ...ofApps,
  ];
}

const symptomKinds = { error: "error", NotReady: "notReady", Modified: "edited" } as const;

function kindOn(
  { status, symptom, reduced }: BundleOnCluster,
  { health, isAgeKnown }: { health: AppHealth; isAgeKnown: boolean },
): TroubleKind | null {
  if (status === "failed") return health.kind === "failed" && health.harm === "edited" ? "edited" : "failed";
  if (reduced !== undefined) return "reduced";
  if (symptom !== undefined) return symptomKinds[symptom];
  // A rollout that Signalman follows fails at its deadline. Any other may have been stuck for weeks.
  return status === "updating" && !isAgeKnown ? "updating" : null;
}

/** The shown clusters that have stopped checking in. */
export function silentClustersOf({ state, isShown, now }: Survey) {
  const silent = [...state.inventory.clusters()].filter((it) => isShown(it.namespace) && isSilent(it, now));
  return silent.map(({ namespace, displayName: name, lastSeenMs }) => ({ namespace, name, lastSeenMs }));
}
