import type { Setting, Verb } from "./setting.ts";
import { parseName, parseText } from "./setting-values.ts";

/** The verbs that read the history of rollouts with the user's kubeconfig. */
export const historyReaders: readonly Verb[] = [];

/** The part of `settingsTable` for those verbs. Its flags are spelled as kubectl spells them. */
export const historySettings = {
  kubeContext: {
    flag: "context",
    variable: null,
    placeholder: "NAME",
    parse: parseText,
    fallback: "",
    usedBy: historyReaders,
    description: "Context of the kubeconfig. Default: the current one.",
  },
  shownNamespace: {
    flag: "namespace",
    short: "n",
    variable: null,
    placeholder: "NAME",
    parse: parseName({ max: 63 }),
    fallback: "",
    usedBy: historyReaders,
    description: "Namespace of the GitRepos. Default: that of the context.",
  },
  allNamespaces: {
    flag: "all-namespaces",
    short: "A",
    variable: null,
    placeholder: null,
    parse: null,
    fallback: false,
    usedBy: historyReaders,
    description: "Shows the GitRepos of all namespaces.",
  },
} as const satisfies Readonly<Record<string, Setting>>;
