import type { Setting } from "./setting.ts";
import { parseName } from "./setting-values.ts";
import type { Subcommand } from "./subcommands.ts";

/** The subcommands that show the GitRepos of one namespace, or of all. */
const listCommands: readonly Subcommand[] = ["doctor", "status", "history", "board"];
/** The subcommands whose namespace selects GitRepos. For `run` and `setup`, it is Signalman's own namespace. */
const gitRepoCommands: readonly Subcommand[] = ["render", "send", "explain", "record", ...listCommands];
const clusterCommands: readonly Subcommand[] = ["run", "setup", ...gitRepoCommands];
const fileNamespaceHelp =
  "Namespace for --gitrepo and for Notifications without a namespace. Default for the sample: fleet-default.";

/** The part of `settingsTable` that chooses a cluster and a namespace. Its flags are spelled as in kubectl. */
export const clusterSettings = {
  kubeconfig: {
    flag: "kubeconfig",
    variable: "KUBECONFIG",
    placeholder: "FILE",
    usedBy: clusterCommands,
    description: "Kubeconfig of the management cluster. Default: the Pod's service account, or ~/.kube/config.",
  },
  kubeContext: {
    flag: "context",
    placeholder: "NAME",
    usedBy: clusterCommands,
    description: "Kubeconfig context. Default: the current context.",
  },
  namespace: {
    flag: "namespace",
    short: "n",
    variable: "SIGNALMAN_NAMESPACE",
    placeholder: "NAME",
    parse: parseName({ max: 63 }),
    usedBy: ["run", "setup"],
    description: "Namespace of the Lease. Default: the Pod's namespace, or signalman.",
    descriptionFor: { setup: "Namespace of the Secret. Default: signalman." },
  },
  installNamespace: {
    flag: "signalman-namespace",
    variable: "SIGNALMAN_NAMESPACE",
    placeholder: "NAME",
    parse: parseName({ max: 63 }),
    usedBy: ["doctor", "send"],
    description: "Namespace of the installation to check. Default: detected, if the cluster has only one installation.",
  },
  shownNamespace: {
    flag: "namespace",
    short: "n",
    placeholder: "NAME",
    parse: parseName({ max: 63 }),
    usedBy: gitRepoCommands,
    description: "Namespace of the GitRepos. Default: all.",
    descriptionFor: {
      render: fileNamespaceHelp,
      send: fileNamespaceHelp,
      history: "Namespace of the GitRepos. Default: the current namespace, or all namespaces if it has no history.",
      explain: "Namespace of the GitRepo. Default: the current namespace. If it has no GitRepos, all namespaces are searched.",
      board: "Namespace of the GitRepos. Default: the current namespace.",
    },
  },
  allNamespaces: {
    flag: "all-namespaces",
    short: "A",
    fallback: false,
    usedBy: listCommands,
    description: "Shows GitRepos in all namespaces.",
  },
} as const satisfies Readonly<Record<string, Setting>>;
