import type { ObjectPlayer } from "./object-player.ts";

interface Chart {
  readonly version: string;
  /** Why the agents cannot apply the chart. If absent, the chart runs. */
  readonly error?: string;
}

const namespace = "fleet-default";
const apiVersion = "fleet.cattle.io/v1alpha1";

/**
 * The objects that Fleet 0.16 has for a HelmOp, according to its source (simulator/fleet-facts.md §3): the HelmOp, one Bundle
 * with the same name, and a BundleDeployment for each cluster.
 */
export class PlayedHelmOp {
  readonly #player: ObjectPlayer;
  readonly #name: string;
  readonly #clusters: readonly string[];
  #generation = 0;
  #applied = "";
  #version = "";

  constructor(player: ObjectPlayer, { name, clusters }: { name: string; clusters: readonly string[] }) {
    this.#player = player;
    this.#name = name;
    this.#clusters = clusters;
  }

  /** Sets this version. Fleet distributes the chart, and the agents report the result. */
  async deploy({ version, error }: Chart): Promise<void> {
    this.#generation += 1;
    this.#version = version;
    const helm = this.#helm();
    const accepted = conditions({ Accepted: true, Ready: error === undefined });
    await this.#write("Bundle", namespace, { helm, helmOpOptions: {} }, this.#bundleStatus());
    await this.#write("HelmOp", namespace, { helm }, { version, conditions: accepted });
    if (error === undefined) this.#applied = `:${version}`;
    await this.#report({ Installed: true, Deployed: error ?? true, Ready: true, Monitored: true });
  }

  /** Changes a Deployment of the chart on each cluster by hand. */
  async drift(): Promise<void> {
    const patch = JSON.stringify({ spec: { replicas: 3 } });
    const modifiedStatus = [{ kind: "Deployment", apiVersion: "apps/v1", namespace: "shop", name: "web", patch }];
    await this.#report({ Installed: true, Deployed: true, Ready: true, Monitored: true }, { nonModified: false, modifiedStatus });
  }

  /** Fleet deletes the Bundle first. */
  async remove(): Promise<void> {
    for (const cluster of this.#clusters) await this.#remove("BundleDeployment", `cluster-${namespace}-${cluster}`);
    await this.#remove("Bundle", namespace);
    await this.#remove("HelmOp", namespace);
  }

  /** Writes each cluster's BundleDeployment, with the agent's report in its status. */
  async #report(said: Readonly<Record<string, boolean | string>>, more: object = {}): Promise<void> {
    const deploymentID = `:${this.#version}`;
    const spec = { deploymentID, stagedDeploymentID: deploymentID, options: { helm: this.#helm() }, helmChartOptions: {} };
    const status = { appliedDeploymentID: this.#applied, ready: true, nonModified: true, conditions: conditions(said), ...more };
    for (const cluster of this.#clusters) {
      await this.#write("BundleDeployment", `cluster-${namespace}-${cluster}`, spec, status, cluster);
    }
  }

  #helm() {
    return { repo: "https://charts.example.com", chart: "shop", version: this.#version };
  }

  #bundleStatus() {
    const count = this.#clusters.length;
    return {
      observedGeneration: this.#generation,
      partitions: [{ name: "All", count }],
      summary: { desiredReady: count, ready: count },
      conditions: conditions({ Ready: true }),
    };
  }

  async #write(kind: string, place: string, spec: object, status: object, cluster?: string): Promise<void> {
    const metadata = { ...this.#metadata(kind, place), generation: this.#generation, labels: this.#labels(kind, cluster) };
    await this.#player.play({ ms: 0, type: "MODIFIED", object: { apiVersion, kind, metadata, spec, status } });
  }

  async #remove(kind: string, place: string): Promise<void> {
    const metadata = { ...this.#metadata(kind, place), generation: this.#generation };
    await this.#player.play({ ms: 0, type: "DELETED", object: { apiVersion, kind, metadata } });
  }

  #metadata(kind: string, place: string) {
    return { namespace: place, name: this.#name, uid: `${kind} ${place}/${this.#name}` };
  }

  #labels(kind: string, cluster?: string): Readonly<Record<string, string>> {
    if (kind === "HelmOp") return { team: "shop" };
    return {
      "fleet.cattle.io/fleet-helm-name": this.#name,
      ...(cluster !== undefined && {
        "fleet.cattle.io/bundle-name": this.#name,
        "fleet.cattle.io/bundle-namespace": namespace,
        "fleet.cattle.io/cluster": cluster,
        "fleet.cattle.io/cluster-namespace": namespace,
      }),
    };
  }
}

/** A string is the reason why the condition is False. */
function conditions(said: Readonly<Record<string, boolean | string>>): readonly object[] {
  const lastUpdateTime = `${new Date().toISOString().slice(0, 19)}Z`;
  return Object.entries(said).map(([type, it]) => ({
    type,
    status: it === true ? "True" : "False",
    lastUpdateTime,
    ...(typeof it === "string" && { reason: "Error", message: it }),
  }));
}
