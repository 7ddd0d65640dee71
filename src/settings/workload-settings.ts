import { parseName, parseUrl } from "./setting-values.ts";
import type { Setting } from "./setting.ts";
import type { Subcommand } from "./subcommands.ts";

const usedBy: readonly Subcommand[] = ["run", "explain"];

/** The part of `settingsTable` about the workloads on downstream clusters. */
export const workloadSettings = {
  workloadWorkspaces: {
    flag: "workload-workspace",
    variable: "SIGNALMAN_WORKLOAD_WORKSPACES",
    placeholder: "NAME",
    parse: (text: string) => parseName({ max: 63 })(text).toLowerCase(),
    isList: true,
    fallback: [],
    usedBy,
    description: "Workspace whose clusters Signalman queries for Pod errors and running images. Can be repeated.",
  },
  rancherUrl: {
    flag: "rancher-url",
    variable: "SIGNALMAN_RANCHER_URL",
    placeholder: "URL",
    parse: parseRancherUrl,
    usedBy,
    description: "Rancher URL. Failure messages link to the workload in Rancher.",
  },
  rancherTokenFile: {
    flag: "rancher-token-file",
    variable: "SIGNALMAN_RANCHER_TOKEN_FILE",
    placeholder: "FILE",
    usedBy,
    description: "File with a read-only token, to read workloads through Rancher.",
  },
  workloadKubeconfig: {
    flag: "workload-kubeconfig",
    variable: "SIGNALMAN_WORKLOAD_KUBECONFIG",
    placeholder: "FILE",
    usedBy,
    description: "Kubeconfig with a context for each cluster, to read workloads without Rancher.",
  },
} as const satisfies Readonly<Record<string, Setting>>;

/** Rancher runs at the root of its host. People copy its address from the browser or from an API key, with a path. */
function parseRancherUrl(text: string): string {
  const { origin, protocol, hostname } = new URL(parseUrl(text));
  if (protocol === "http:" && !["127.0.0.1", "localhost", "[::1]"].includes(hostname))
    throw new Error("would send the token unencrypted. Use https://.");
  return origin;
}
