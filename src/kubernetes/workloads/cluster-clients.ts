import { readFile, stat } from "node:fs/promises";
import type { KubeConfig } from "@kubernetes/client-node";
import type { Clock } from "../../clock/clock.ts";
import type { ClusterRecord } from "../../core/fleet/record.ts";
import { listContextNames, rancherIdLabel } from "../../core/workloads/access.ts";
import type { WorkloadRead } from "../../core/workloads/workload-reads.ts";
import type { Settings } from "../../settings/settings-table.ts";
import { KubernetesClient } from "../client.ts";
import { KubernetesCredentials, allowLoopback } from "../credentials.ts";
import { importKubeConfigClass } from "../load-kube-config.ts";
import { readKubeconfig } from "../read-kubeconfig.ts";
import { AccessFileError } from "./read-failure.ts";

export type WorkloadAccessSettings = Pick<
  Settings,
  "workloadWorkspaces" | "rancherUrl" | "rancherTokenFile" | "workloadKubeconfig"
>;

/** The contents of one version of the operator's token or kubeconfig file. */
interface AccessFile {
  readonly token: string;
  readonly kubeconfig: KubeConfig | undefined;
  /** By Rancher's ID, or by context. */
  readonly clients: Map<string, KubernetesClient>;
}

/**
 * The clients for downstream clusters, using only the operator's token or kubeconfig. The file may appear later, and may change.
 */
export class ClusterClients {
  readonly #settings: WorkloadAccessSettings;
  readonly #clock: Clock;
  #file: { readonly version: string; readonly loaded: Promise<AccessFile> } | undefined;
  #library: Promise<typeof KubeConfig> | undefined;
  #contextNames: ReadonlySet<string> = new Set();

  constructor(settings: WorkloadAccessSettings, clock: Clock) {
    this.#settings = settings;
    this.#clock = clock;
  }

  /** See `WorkloadAccess.covers`. A kubeconfig's contexts count only after its first use. */
  covers(cluster: ClusterRecord): boolean {
    if (this.#settings.workloadKubeconfig === "") return cluster.labels[rancherIdLabel] !== undefined;
    return listContextNames(cluster).some((it) => this.#contextNames.has(it));
  }

  async getClient({ cluster, rancherId }: Pick<WorkloadRead, "cluster" | "rancherId">): Promise<KubernetesClient> {
    const [{ token, kubeconfig, clients }, Config] = await Promise.all([
      this.#loadIfChanged(),
      (this.#library ??= importKubeConfigClass()),
    ]);
    const { name, server, user } =
      kubeconfig === undefined ? this.#getRancherContext(rancherId, token) : resolveContext(cluster, kubeconfig);
    const cached = clients.get(name);
    if (cached !== undefined) return cached;
    const config = new Config();
    config.loadFromClusterAndUser(server, user);
    allowLoopback(server);
    // The default remedy is for the management cluster. `describeProblem` adds the right one after it has truncated the error.
    const credentials = new KubernetesCredentials(config, server.server, { clock: this.#clock, remedy: "" });
    const client = new KubernetesClient({ credentials, clock: this.#clock });
    clients.set(name, client);
    return client;
  }

  /** Never rejects. */
  async close(): Promise<void> {
    const loaded = await this.#file?.loaded.catch(() => undefined);
    await Promise.allSettled([...(loaded?.clients.values() ?? [])].map((it) => it.close()));
  }

  #getRancherContext(name: string, token: string) {
    if (name === "") throw new Error(`its Cluster needs the label ${rancherIdLabel}, with a unique ID`);
    const server = { name, server: `${this.#settings.rancherUrl}/k8s/clusters/${name}`, skipTLSVerify: false };
    return { name, server, user: { name, token } };
  }

  async #loadIfChanged(): Promise<AccessFile> {
    const path = this.#settings.workloadKubeconfig || this.#settings.rancherTokenFile;
    const { ino, mtimeMs, size } = await stat(path).catch(() => {
      throw new AccessFileError(`${path} does not exist. Create the file, or the Secret that provides it`);
    });
    const version = `${ino} ${mtimeMs} ${size}`;
    if (this.#file?.version !== version) {
      void this.close();
      this.#file = { version, loaded: this.#load(path) };
    }
    return await this.#file.loaded;
  }

  async #load(path: string): Promise<AccessFile> {
    if (this.#settings.workloadKubeconfig === "") {
      const token = (await readFile(path, "utf8")).trim().replace(/^Bearer\s+/i, "");
      if (!/^[!-~]+$/.test(token))
        throw new AccessFileError(
          `${path} does not contain a valid token. It must contain only the Rancher bearer token, on one line`,
        );
      return { token, kubeconfig: undefined, clients: new Map() };
    }
    // The parser's own error would quote the lines around the mistake, and those may have a token.
    const kubeconfig = await readKubeconfig(path).catch(() => {
      throw new AccessFileError(`${path} is not a valid kubeconfig. Check it with "kubectl config get-contexts"`);
    });
    this.#contextNames = new Set(kubeconfig.getContexts().map((it) => it.name));
    return { token: "", kubeconfig, clients: new Map() };
  }
}

/** The current context is never used, because it would match every cluster. */
function resolveContext(cluster: ClusterRecord, kubeconfig: KubeConfig) {
  const names = listContextNames(cluster);
  const [context] = names.flatMap((it) => kubeconfig.getContextObject(it) ?? []);
  if (context === undefined)
    throw new Error(`the kubeconfig has no context for this cluster. Add a context named ${names.join(" or ")}`);
  const server = kubeconfig.getCluster(context.cluster);
  const user = kubeconfig.getUser(context.user);
  if (server === null || user === null)
    throw new AccessFileError(
      `the context ${context.name} refers to a cluster or user that is not in the kubeconfig. Add the missing entry`,
    );
  return { name: context.name, server, user };
}
