import { completeNotifications } from "../../core/active-rules/change-notifications.ts";
import { type AppsOn, appsOn } from "../../core/app/apps-on.ts";
import type { GitRepoView } from "../../core/fleet/inventory.ts";
import type { BundleDeploymentRecord, GitRepoRecord } from "../../core/fleet/record.ts";
import { anyRepository, repositoryPolicy } from "../../core/notification/resolving/repository-policy.ts";
import { followGitRepo } from "../../core/reconcile/decide-git-repo.ts";
import { Judging } from "../../core/reconcile/judging.ts";
import { type CoreState, newCoreState } from "../../core/state/core-state.ts";
import { type CoreInput, step } from "../../core/step.ts";
import type { Rollout } from "../../core/verdict/rollout.ts";
import type { Stage } from "../../core/verdict/stage.ts";
import type { Install } from "../../kubernetes/install/read-install.ts";
import { forbidden } from "../../kubernetes/install/user-reader.ts";
import type { ReadFleet } from "./read-fleet.ts";

/** One bundle on one cluster. */
export interface Placed {
  readonly deployment: BundleDeploymentRecord;
  readonly target: string;
  readonly stage: Stage;
}

export interface JudgedGitRepo {
  /** Its GitRepo has the names of its apps. */
  readonly view: GitRepoView;
  /** One for each target, as the gauge of failing apps divides the clusters. */
  readonly rollouts: readonly Rollout[];
  readonly apps: AppsOn;
  readonly placed: readonly Placed[];
}

/** The fleet as the core of `run` sees it. */
export interface Survey {
  /** It has taken all objects, and has decided nothing. */
  readonly state: CoreState;
  /** True for the namespaces that the reader has asked about. */
  readonly isShown: (namespace: string) => boolean;
  /** Those of the shown namespaces, sorted. */
  readonly gitRepos: readonly JudgedGitRepo[];
  readonly now: number;
}

/**
 * Gives the objects to the core, with the settings of the install. Without `synced` the core returns no effect. Each GitRepo is
 * then judged once. `namespace` is "" for all.
 */
export function survey(
  { records, notifications, deliveries }: ReadFleet,
  { install, namespace, now }: { install: Install | null; namespace: string; now: number },
): Survey {
  const gitHub = install?.gitHub ?? forbidden;
  const state = newCoreState({
    shard: "",
    installation: install?.settings.name ?? "",
    repositoryPolicy: install === null ? anyRepository : repositoryPolicy(install.settings.repositoryPolicy),
    ...(gitHub !== forbidden && {
      ownSite: gitHub.site,
      isOwnHost: (host) => gitHub.hasCredentials && gitHub.site.hosts.has(host),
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
  const sorted = shown.sort((one, other) => (fullNameOf(one) < fullNameOf(other) ? -1 : 1));
  return { state, isShown, gitRepos: sorted.flatMap((it) => judged(state, it, now) ?? []), now };
}

export function fullNameOf({ namespace, name }: Pick<GitRepoRecord, "namespace" | "name">): string {
  return `${namespace}/${name}`;
}

function judged(state: CoreState, gitRepo: GitRepoRecord, now: number): JudgedGitRepo | null {
  const seen = state.inventory.view(gitRepo.uid);
  if (seen === null) return null;
  const { view, memory } = followGitRepo(state, seen, now);
  const judging = new Judging(state, { view, memory, rules: [] }, now);
  const targets = state.notifications.resolution.finestTargetsOf(gitRepo);
  const rollouts = targets.targets.map(({ name: target }) => judging.of({ targets, target, readsWorkloads: false }).rollout);
  const [first] = rollouts;
  if (first === undefined) return null;
  const staging = judging.stagingOf(targets);
  const placed = [...view.bundleDeployments.values()].map((deployment) => {
    const target = staging.targetOn(deployment) ?? "";
    return { deployment, target, stage: staging.stageOn(deployment, target) };
  });
  return { view, rollouts, apps: appsOn(first, {}), placed };
}
