import { computeAppHealth } from "../../app/health.ts";
import { adoptFailure } from "../../verdict/failures/blame.ts";
import type { Failure } from "../../verdict/failures/failure.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../../verdict/rollout.ts";
import { treatAsChange } from "./subject-action.ts";

interface Application {
  readonly repo: string;
  readonly commit: string;
  /** The names of the bundles that deploy it. Fleet has written them for its commit. */
  readonly bundles: readonly string[];
}

/** The rollout, as if the GitRepo followed the application's repository, and had only the application's bundles. */
export function buildApplicationRollout(whole: Rollout, all: TargetBundles, { repo, commit, bundles }: Application): Rollout {
  const own = bundles.flatMap((it) => all.byName.get(it) ?? []);
  const verdict = selectVerdict(own, whole, all);
  return treatAsChange({
    ...verdict,
    gitRepo: { ...whole.gitRepo, repo },
    key: { ...whole.key, commit, generation: 0, forceSyncGeneration: 0 },
    failure: verdict.failure && toApplicationFailure(verdict.failure),
    bundles: own.length,
    targetBundles: { ...all, byName: new Map(own.map((it) => [it.facts.name, stripConfiguration(it)])), leaving: new Set() },
    ...(whole.stages && { stages: whole.stages }),
  });
}

/** The verdict on the first of the bundles that fails or waits. Bundles without a problem or a wait have only a phase. */
function selectVerdict(own: readonly TargetBundle[], whole: Rollout, { countClusters }: TargetBundles): Rollout {
  const verdicts = own.flatMap((it) => computeAppHealth(it, whole).commitVerdict ?? []);
  const unready = verdicts.find((it) => it.phase === "failed") ?? verdicts.find((it) => it.phase === "deploying");
  if (unready !== undefined) return unready;
  const { causeId: _causeId, remedies: _remedies, workloadUrl: _workloadUrl, ...rest } = whole;
  const isReady = own.every((it) => it.phase === "ready");
  const clusters = countClusters(own.map((it) => it.facts.name));
  return {
    ...rest,
    phase: isReady ? "ready" : "deploying",
    applied: true,
    confirming: !isReady,
    failure: null,
    waitingFor: [],
    clusters,
  };
}

/** The cause of a failure is a commit of the configuration repository, which is unrelated to the application's commits. */
function toApplicationFailure(failure: Failure): Failure {
  const { causeCommit: _causeCommit, ...own } = adoptFailure(failure);
  return own;
}

/**
 * Keeps only the fields that show where a bundle has changed. The application's readers may not be allowed to see its charts and
 * images.
 */
function stripConfiguration(bundle: TargetBundle): TargetBundle {
  const { name, app, revision, digest, stages, parts, keepsResources } = bundle.facts;
  const bareParts = parts?.map((it) => ({ stage: it.stage, clusters: it.clusters, digest: it.digest }));
  const facts = { name, app, revision, digest, stages, parts: bareParts, keepsResources };
  return { ...bundle, facts, values: undefined, alone: undefined };
}
