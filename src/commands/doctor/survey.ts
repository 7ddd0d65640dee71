import { completeNotifications } from "../../core/active-rules/change-notifications.ts";
import { type AppResolver, createAppResolver } from "../../core/app/app-resolver.ts";
import type { GitRepoView } from "../../core/fleet/git-repo-view.ts";
import type { BundleDeploymentRecord } from "../../core/fleet/bundle-record.ts";
import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { allowAnyRepository, createRepositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import { updateGitRepoMemory } from "../../core/reconcile/decide-git-repo.ts";
import { GitRepoEvaluator } from "../../core/reconcile/git-repo-evaluator.ts";
import { type CoreState, newCoreState } from "../../core/state/core-state.ts";
import { type CoreInput, step } from "../../core/step.ts";
import type { Rollout } from "../../core/verdict/rollout.ts";
import type { Stage } from "../../core/verdict/stage.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { forbidden } from "../../kubernetes/install/user-reader.ts";
import type { FleetObjects } from "./read-fleet.ts";

/** One bundle on one cluster. */
export interface StagedDeployment {
  readonly deployment: BundleDeploymentRecord;
  readonly target: string;
  readonly stage: Stage;
}

export interface SurveyedGitRepo {
  /** Its GitRepo has the names of its apps. */
  readonly view: GitRepoView;
  /** One for each target, with the clusters partitioned as for the gauge of failing apps. */
  readonly rollouts: readonly Rollout[];
  readonly apps: AppResolver;
  readonly deployments: readonly StagedDeployment[];
}

/** The fleet as the core of `run` sees it. */
export interface FleetSurvey {
  /** It has received all objects, but has made no decisions. */
  readonly state: CoreState;
  /** True for the namespaces that the user has selected. */
  readonly isShown: (namespace: string) => boolean;
  /** Those of the shown namespaces, sorted. */
  readonly gitRepos: readonly SurveyedGitRepo[];
  readonly now: number;
}

/**
 * Passes the objects to the core, with the settings of the install. Without `synced` the core returns no effects. Each GitRepo is
 * then evaluated once. `namespace` is "" for all.
 */
export function surveyFleet(
  { records, notifications, deliveries }: FleetObjects,
  { install, namespace, now }: { install: Install | null; namespace: string; now: number },
): FleetSurvey {
  const gitHub = install?.gitHub ?? forbidden;
  const state = newCoreState({
    shard: "",
    installation: install?.settings.name ?? "",
    repositoryPolicy: install === null ? allowAnyRepository : createRepositoryPolicy(install.settings.repositoryPolicy),
    ...(gitHub !== forbidden && {
      ownHostUrls: gitHub.urls,
      isOwnHost: (host) => gitHub.hasCredentials && gitHub.urls.hosts.has(host),
    }),
  });
  const inputs: readonly CoreInput[] = [
    { kind: "loaded", documents: deliveries },
    ...notifications.map((object): CoreInput => ({ kind: "notification", change: { kind: "put", object } })),
    ...records.map((record): CoreInput => ({ kind: "fleet", change: { kind: "put", record } })),
  ];
  step(state, inputs, now);
  completeNotifications(state, now);
  const isShown = (it: string) => namespace === "" || it === namespace;
  const shown = [...state.inventory.gitRepos()].filter((it) => isShown(it.namespace) && !it.deleting);
  const sorted = shown.sort((one, other) => (getGitRepoFullName(one) < getGitRepoFullName(other) ? -1 : 1));
  return { state, isShown, gitRepos: sorted.flatMap((it) => evaluateGitRepo(state, it, now) ?? []), now };
}

export function getGitRepoFullName({ namespace, name }: Pick<GitRepoRecord, "namespace" | "name">): string {
  return `${namespace}/${name}`;
}

function evaluateGitRepo(state: CoreState, gitRepo: GitRepoRecord, now: number): SurveyedGitRepo | null {
  const inventoryView = state.inventory.view(gitRepo.uid);
  if (inventoryView === null) return null;
  const { view, memory } = updateGitRepoMemory(state, inventoryView, now);
  const evaluator = new GitRepoEvaluator(state, { view, memory, rules: [] }, now);
  const targets = state.notifications.resolution.getFinestTargets(gitRepo);
  const rollouts = targets.targets.map(
    ({ name: target }) => evaluator.evaluate({ targets, target, readsWorkloads: false }).rollout,
  );
  const [first] = rollouts;
  if (first === undefined) return null;
  const resolver = evaluator.getResolver(targets);
  const deployments = [...view.bundleDeployments.values()].map((deployment) => {
    const target = resolver.findTarget(deployment) ?? "";
    return { deployment, target, stage: resolver.getStage(deployment, target) };
  });
  return { view, rollouts, apps: createAppResolver(first, {}), deployments };
}
