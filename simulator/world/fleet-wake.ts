import { writeClusterStatus } from "./cluster.ts";
import { agentPass } from "./cluster-agent.ts";
import { reconcileBundle } from "./fleet-bundle.ts";
import { reconcileGitRepo } from "./fleet-git-repo.ts";
import { writeAggregates } from "./fleet-git-repo-status.ts";
import type { BundleDeploymentState, FleetContext, Wake } from "./fleet-model.ts";
import { WorkQueue } from "./fleet-work-queue.ts";

/** Schedules the controllers and agents after a change, each with its own delay, and one run at a time for each object. */
export function makeWake(context: () => FleetContext): Wake {
  const bundles = new WorkQueue(context);
  const agents = new WorkQueue(context);
  return {
    gitRepo: (gitRepo) => {
      const { agenda, timings } = context();
      agenda.after(timings.reconcile, () => reconcileGitRepo(context(), gitRepo));
    },
    gitRepoStatus: (gitRepo, when) => {
      const { agenda, timings } = context();
      if (when === "later" && gitRepo.statusDue) return;
      if (when === "later") gitRepo.statusDue = true;
      agenda.after(when === "now" ? timings.reconcile : timings.gitRepoStatus, () => {
        if (when === "later") gitRepo.statusDue = false;
        writeAggregates(context(), gitRepo);
      });
    },
    bundle: (bundle) => {
      if (context().isControllerDown !== true) bundles.request(bundle, () => reconcileBundle(context(), bundle));
    },
    agent: (deployment: BundleDeploymentState) => agents.request(deployment, () => agentPass(context(), deployment)),
    cluster: (cluster) => {
      const { agenda, timings } = context();
      agenda.after(timings.reconcile, () => writeClusterStatus(context(), cluster));
    },
  };
}
