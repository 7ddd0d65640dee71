import { parseCommitAsTyped, parsePullRequest } from "./change-values.ts";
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
    description:
      "Address at which people open the board. Statuses, check runs, comments and the presets' failures then link to it.",
  },
  historyOutput: {
    flag: "output",
    short: "o",
    placeholder: "FORM",
    parse: parseOneOf(["text", "wide", "json"] as const),
    fallback: "text",
    usedBy: ["status", "history", "doctor"],
    description: "Output format: text, wide (text in which nothing is cut) or json (one object). Default: text.",
  },
  askedPullRequest: {
    flag: "pull-request",
    placeholder: "NUMBER",
    parse: parsePullRequest,
    fallback: null,
    usedBy: ["status"],
    description: "Shows where this pull request is: 12, '#12', acme/shop#12 or its URL.",
  },
  askedCommit: {
    flag: "commit",
    placeholder: "SHA",
    parse: parseCommitAsTyped,
    fallback: null,
    usedBy: ["status"],
    description: "Shows where this commit is: at least 4 characters of its SHA, its URL, or the version of a HelmOp's chart.",
  },
  askedCluster: {
    flag: "cluster",
    placeholder: "NAME",
    usedBy: ["status"],
    description: "Shows what runs on this downstream cluster: its name in Rancher, or in Fleet.",
  },
  askedTime: {
    flag: "at",
    placeholder: "TIME",
    usedBy: ["history"],
    description:
      "Shows what ran at this time: '2h ago', 14:30, 'yesterday 14:30', '2026-11-23 14:30' or 2026-11-23T14:30:00Z. A time without a zone is local.",
  },
  // These two have no variable: many shells set HOST, which would open the board to the network.
  boardHost: {
    flag: "host",
    placeholder: "ADDRESS",
    fallback: "127.0.0.1",
    usedBy: ["board"],
    description:
      "Address to listen on. Default: 127.0.0.1. On any other than a local one, whoever reaches it sees the board without a login.",
  },
  boardPort: {
    flag: "port",
    placeholder: "NUMBER",
    parse: parseInteger({ min: 0, max: 65_535 }),
    fallback: 3100,
    usedBy: ["board"],
    description: "Port of the page. 0 picks a free port. Default: 3100.",
  },
} as const satisfies Readonly<Record<string, Setting>>;
