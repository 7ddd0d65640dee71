import { parseCommitReference, parsePullRequest } from "./change-values.ts";
import type { Setting } from "./setting.ts";
import { parseInteger, parseOneOf, parseUrl } from "./setting-values.ts";

/** The part of `settingsTable` for the subcommands that read the history of rollouts, and for links to the board. */
export const historySettings = {
  boardUrl: {
    flag: "board-url",
    variable: "SIGNALMAN_BOARD_URL",
    placeholder: "URL",
    parse: parseUrl,
    usedBy: ["run", "render", "send"],
    description: "External URL of the board. Statuses, check runs, comments and failure messages from presets link to it.",
  },
  historyOutput: {
    flag: "output",
    short: "o",
    placeholder: "FORMAT",
    parse: parseOneOf(["text", "wide", "json"] as const),
    fallback: "text",
    usedBy: ["status", "history", "doctor"],
    description: "Output format: text, wide (untruncated text) or json. Default: text.",
  },
  queryPullRequest: {
    flag: "pull-request",
    placeholder: "NUMBER",
    parse: parsePullRequest,
    fallback: null,
    usedBy: ["status"],
    description: "Shows where a pull request is deployed. Accepts 12, '#12', acme/shop#12 or a URL.",
  },
  queryCommit: {
    flag: "commit",
    placeholder: "SHA",
    parse: parseCommitReference,
    fallback: null,
    usedBy: ["status"],
    description: "Shows where a commit is deployed. Accepts a SHA (at least 4 characters), a URL or a HelmOp chart version.",
  },
  queryCluster: {
    flag: "cluster",
    placeholder: "NAME",
    usedBy: ["status"],
    description: "Shows what is deployed on a downstream cluster. Accepts its Rancher or Fleet name.",
  },
  queryTime: {
    flag: "at",
    placeholder: "TIME",
    usedBy: ["history"],
    description:
      "Shows what was deployed at this time: '2h ago', 14:30, 'yesterday 14:30', '2026-11-23 14:30' or 2026-11-23T14:30:00Z. The default time zone is local.",
  },
  // These two have no variable: many shells set HOST, which would open the board to the network.
  boardHost: {
    flag: "host",
    placeholder: "ADDRESS",
    fallback: "127.0.0.1",
    usedBy: ["board"],
    description:
      "Address to listen on. Default: 127.0.0.1. The board has no authentication, so anyone who can reach this address can view it.",
  },
  boardPort: {
    flag: "port",
    placeholder: "NUMBER",
    parse: parseInteger({ min: 0, max: 65_535 }),
    fallback: 3100,
    usedBy: ["board"],
    description: "Port to listen on. 0 picks a free port. Default: 3100.",
  },
} as const satisfies Readonly<Record<string, Setting>>;
