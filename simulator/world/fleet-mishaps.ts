import { noticeLater } from "./cluster-agent.ts";
import { deploymentsOf, redeployAgent } from "./cluster.ts";
import { removeBundle } from "./fleet-bundle.ts";
import { type ClusterState, type FleetContext, type GitRepoState, liveKey } from "./fleet-model.ts";
import type { LiveContent } from "./live-contents.ts";

/** One bundle on one cluster. */
export interface Place {
  readonly gitRepo: string;
  readonly path: string;
  readonly cluster: string;
}

/** What can happen to a Fleet without any commit. The errors and statuses are those of the recordings in beside-gitea. */
export class Mishaps {
  readonly #context: FleetContext;

  constructor(context: FleetContext) {
    this.#context = context;
  }

  /** Somebody deletes a Bundle. Fleet uninstalls it, and writes it again only with its next Job. */
  deleteBundle({ gitRepo, path }: Omit<Place, "cluster">): void {
    const bundle = [...this.#context.bundles.values()].find((it) => it.gitRepo.name === gitRepo && it.path === path);
    if (bundle !== undefined) removeBundle(this.#context, bundle);
  }

  /** From now on no Job can fetch the chart of this folder, unless `fault` is null. */
  setChartFault(path: string, fault: keyof typeof chartFaults | null): void {
    const address = "repo=https://charts.example.com chart=keystore version=4.2.0";
    const start = `failed to process bundle: failed reading resources for "${path}": failed to add directory for chart`;
    this.setJobError(path, fault && `${start}: failed to resolve URL of ${address}: ${chartFaults[fault]}`);
  }

  /** From now on each Job fails at this folder with the error, unless that is null. */
  setJobError(path: string, error: string | null): void {
    if (error === null) this.#context.chartErrors.delete(path);
    else this.#context.chartErrors.set(path, error);
  }

  /**
   * Changes the GitRepo's Helm Secret. According to the source code of 0.16.1, Fleet then replaces its Job, for the same commit
   * and generation.
   */
  renewSecret(name: string): void {
    const gitRepo = gitRepoNamed(this.#context, name);
    gitRepo.hasNewSecret = true;
    this.#context.wake.gitRepo(gitRepo);
  }

  /** Stops or starts the Pod `fleet-controller`. When it starts, it reconciles every Bundle. */
  setControllerDown(isDown: boolean): void {
    this.#context.isControllerDown = isDown;
    for (const bundle of this.#context.bundles.values()) this.#context.wake.bundle(bundle);
  }

  setTokenExpired(hasExpired: boolean): void {
    this.#context.hasTokenExpired = hasExpired;
  }

  /** Rancher's "Force Update" of a cluster. The new agent does not start until `setClusterOnline`. */
  redeployAgent(name: string): void {
    redeployAgent(this.#context, clusterNamed(this.#context, name));
  }

  /** A busy agent applies nothing, although its cluster is online. It catches up when it is free again. */
  setAgentBusy(name: string, isBusy: boolean): void {
    const cluster = clusterNamed(this.#context, name);
    if (cluster.isBusy === isBusy) return;
    cluster.isBusy = isBusy;
    if (!isBusy) for (const deployment of deploymentsOf(this.#context, cluster)) this.#context.wake.agent(deployment);
  }

  /** Changes the state of a bundle's live resources on one cluster. The agent detects it a little later. */
  changeLive(place: Place, change: Partial<LiveContent>): void {
    const context = this.#context;
    const [gitRepo, cluster] = [gitRepoNamed(context, place.gitRepo), clusterNamed(context, place.cluster)];
    const key = liveKey(gitRepo, place.path);
    const live = cluster.live.get(key);
    if (live === undefined) return;
    cluster.live.set(key, { ...live, ...change, touchedMs: context.agenda.nowMs });
    const bundle = [...context.bundles.values()].find((each) => each.gitRepo === gitRepo && each.path === place.path);
    const deployment = bundle?.deployments.get(cluster.name);
    if (deployment !== undefined) noticeLater(context, deployment);
  }
}

const chartFaults = {
  serverDown: "failed to read helm repo from https://charts.example.com/index.yaml, error code: 503",
  versionGone: "no chart version found for keystore-4.2.0",
};

export function gitRepoNamed({ gitRepos }: FleetContext, name: string): GitRepoState {
  const found = [...gitRepos.values()].find((it) => it.name === name);
  if (found === undefined) throw new Error(`No GitRepo "${name}". There is: ${[...gitRepos.keys()].join(", ")}.`);
  return found;
}

export function clusterNamed({ clusters }: FleetContext, name: string): ClusterState {
  const all = [...clusters.values()];
  const found = all.find((it) => it.name === name);
  if (found === undefined) throw new Error(`No cluster "${name}". There is: ${all.map((it) => it.name).join(", ")}.`);
  return found;
}
