import { platformNamespaces } from "../../core/fleet/platform-namespace.ts";
import type { WorkloadAccess } from "../../core/workloads/access.ts";
import { type WorkloadAccessSettings, ClusterClients } from "./cluster-clients.ts";
import { WorkloadReader, type WorkloadReaderOptions } from "./workload-reader.ts";

export interface WorkloadConnection {
  readonly access: WorkloadAccess;
  readonly reader: Pick<WorkloadReader, "read">;
  close(): Promise<void>;
}

/** undefined if the operator has not configured access, which is the default. */
export function connectWorkloads(
  settings: WorkloadAccessSettings,
  options: Omit<WorkloadReaderOptions, "getClient">,
): WorkloadConnection | undefined {
  const { workloadWorkspaces: named, rancherUrl, rancherTokenFile, workloadKubeconfig } = settings;
  if (rancherUrl === "" && workloadKubeconfig === "") return undefined;
  const clients = new ClusterClients(settings, options.clock);
  const hasCredentials = rancherTokenFile !== "" || workloadKubeconfig !== "";
  return {
    access: {
      // A link needs no read access, so Rancher's URL is enough for the platform's own workspaces.
      workspaces: named.length > 0 || hasCredentials ? named : platformNamespaces,
      rancherUrl,
      covers: hasCredentials ? (cluster) => clients.covers(cluster) : undefined,
    },
    reader: new WorkloadReader({ ...options, getClient: (read) => clients.getClient(read) }),
    close: () => clients.close(),
  };
}
