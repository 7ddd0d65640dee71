import { conditionOf } from "./fleet-conditions.ts";
import { writeGitRepoStatus } from "./fleet-git-repo.ts";
import { keyOf, type BundleState, type FleetContext, type GitRepoState } from "./fleet-model.ts";
import {
  deploymentState,
  errorOf,
  readyMessage,
  resourceCounts,
  summaryOf,
  worstState,
  type SummaryItem,
} from "./fleet-summary.ts";

/**
 * The controller that summarizes a GitRepo's clusters. It writes counts over the BundleDeployments, and derives `Ready` from them
 * and from the first Bundle that is not ready. It runs just after the GitRepo changes and about 3 s after a Bundle changes, so
 * the summary lags behind (fleet-facts §1.1, step 8; §1.5).
 */
export function writeAggregates(context: FleetContext, gitRepo: GitRepoState): void {
  if (gitRepo.isDeleting || !isNew(context, gitRepo)) return;
  const bundles = [...context.bundles.values()].filter((bundle) => bundle.gitRepo === gitRepo).sort(byName);
  const deployments = bundles.flatMap((bundle) => [...bundle.deployments.values()]);
  const items = deployments.map(({ name, spec, status }): SummaryItem => {
    return { title: `Bundle ${name}`, name, status, state: deploymentState(spec, status) };
  });
  const clusters = new Set(deployments.map(({ cluster }) => cluster));
  const notReady = new Set(deployments.filter((_, index) => items[index]?.state !== "Ready").map(({ cluster }) => cluster));
  const message = firstProblem(bundles) || readyMessage(items);
  const summary = summaryOf(items);
  const isTold = gitRepo.status.commit !== undefined;
  const aggregates = {
    desiredReadyClusters: clusters.size,
    perClusterResourceCounts: Object.fromEntries(
      [...clusters].map((cluster) => {
        const own = deployments.filter((deployment) => deployment.cluster === cluster);
        return [keyOf(cluster), resourceCounts(own.map(({ status }) => status))];
      }),
    ),
    readyClusters: clusters.size - notReady.size,
    resourceCounts: resourceCounts(deployments.map(({ status }) => status)),
    summary,
  };
  const ready = message === "" ? "True" : "False";
  const display = displayOf(gitRepo, items, `${String(summary["ready"])}/${items.length}`);
  writeGitRepoStatus(context, gitRepo, {
    fields: { ...(isTold ? aggregates : {}), display },
    conditions: [{ type: "Ready", status: ready, message }],
  });
}

/**
 * Whether the summary's inputs have changed. Every poll triggers a pass but changes none of them. Comparing references is enough,
 * because a status or spec is replaced, never changed in place.
 */
function isNew({ bundles }: FleetContext, gitRepo: GitRepoState): boolean {
  const { summed } = gitRepo;
  const parts: unknown[] = [gitRepo.status.commit, gitRepo.status.gitJobStatus];
  for (const bundle of bundles.values()) {
    if (bundle.gitRepo !== gitRepo) continue;
    parts.push(bundle.status);
    for (const { spec, status } of bundle.deployments.values()) parts.push(spec, status);
  }
  gitRepo.summed = parts;
  return parts.length !== summed.length || parts.some((it, index) => it !== summed[index]);
}

function firstProblem(bundles: readonly BundleState[]): string {
  for (const { status } of bundles) {
    const ready = conditionOf(status.conditions, "Ready");
    if (ready?.status === "False") return ready.message ?? "";
  }
  return "";
}

function displayOf({ status }: GitRepoState, items: readonly SummaryItem[], readyBundleDeployments: string): object {
  const worst = worstState(items);
  const error = items.map((item) => errorOf(item.status)).find((text) => text !== "");
  const isFailing = worst === "ErrApplied" && error !== undefined;
  const state = status.gitJobStatus === "Current" ? worst : "GitUpdating";
  return {
    ...(isFailing ? { error: true, message: error } : {}),
    readyBundleDeployments,
    ...(state === "Ready" ? {} : { state }),
  };
}

function byName(one: BundleState, other: BundleState): number {
  return one.name < other.name ? -1 : 1;
}
