import { limits } from "../core/limits.ts";
import { parseAllowedEgress } from "../http/egress.ts";
import { clusterSettings } from "./cluster-settings.ts";
import { historySettings } from "./history-settings.ts";
import { proxySettings } from "./proxy-settings.ts";
import type { Setting } from "./setting.ts";
import {
  parseDurationWithin,
  parseInteger,
  parseName,
  parseOneOf,
  parseRepositoryGrant,
  parseUrl,
  parseHostName,
} from "./setting-values.ts";
import { subcommandSettings } from "./subcommand-settings.ts";
import type { Subcommand } from "./subcommands.ts";
import { workloadSettings } from "./workload-settings.ts";

/** A day. A cluster is reported offline only after three intervals. */
const checkinIntervalMaxMs = 86_400_000;

const gitHubCommands: readonly Subcommand[] = ["run", "render", "send", "explain"];
/** The subcommands that match GitRepos to a GitHub host. */
const gitHubHostCommands: readonly Subcommand[] = [...gitHubCommands, "replay"];
/** The subcommands that call addresses from Notifications. */
const egressCommands: readonly Subcommand[] = ["run", "send", "explain"];
export const logLevels = ["trace", "debug", "info", "warn", "error", "fatal"] as const;

/**
 * The single definition of every flag and variable. Parsing, `--help`, docs/reference/settings.md and the startup checks all use
 * it. `satisfies` keeps the types of each entry, from which `Settings` is derived.
 */
export const settingsTable = {
  ...clusterSettings,
  name: {
    flag: "name",
    variable: "SIGNALMAN_NAME",
    placeholder: "NAME",
    parse: parseName({ max: 40 }),
    usedBy: ["run", "render", "send", "replay", "setup"],
    description:
      "Distinguishes installations that share a repository or receiver. Appears in status contexts, comments, events and stream names.",
  },
  podUid: {
    variable: "POD_UID",
    placeholder: "UID",
    parse: parseName({ max: 63 }),
    usedBy: ["run"],
    description: "UID of the Pod. Lets a restarted container take over its own Lease without waiting for it to expire.",
  },
  shardId: {
    flag: "shard-id",
    variable: "SIGNALMAN_SHARD_ID",
    placeholder: "ID",
    parse: parseName({ max: 63 }),
    usedBy: ["run"],
    description: "Handles GitRepos whose fleet.cattle.io/shard-ref label has this value. Default: GitRepos without the label.",
  },
  app: {
    flag: "no-app",
    fallback: true,
    usedBy: ["run"],
    description: "Disables the GitHub webhook endpoint, so no inbound traffic is required.",
  },
  restartOn: {
    flag: "restart-on",
    variable: "RESTART_ON",
    placeholder: "FOLDER",
    usedBy: ["run"],
    description:
      "Exits when a file in this folder changes, so that the container restarts. Use it for a mounted Secret that also provides variables.",
  },
  watcher: {
    flag: "no-watcher",
    fallback: true,
    usedBy: ["run"],
    description: "Disables the watcher. Only the GitHub webhook endpoint runs.",
  },
  appId: {
    variable: "APP_ID",
    placeholder: "NUMBER",
    parse: parseInteger({ min: 1, max: Number.MAX_SAFE_INTEGER }),
    fallback: 0,
    usedBy: gitHubCommands,
    description: "GitHub App ID.",
  },
  privateKey: {
    variable: "PRIVATE_KEY",
    placeholder: "PEM",
    isSecret: true,
    usedBy: gitHubCommands,
    description: "GitHub App private key: PEM, PEM with \\n for newlines, or base64-encoded PEM.",
  },
  privateKeyPath: {
    variable: "PRIVATE_KEY_PATH",
    placeholder: "FILE",
    usedBy: gitHubCommands,
    description: "Path to the GitHub App private key.",
  },
  webhookSecret: {
    variable: "WEBHOOK_SECRET",
    placeholder: "TEXT",
    isSecret: true,
    usedBy: ["run"],
    description: "GitHub App webhook secret. Without it, the webhook endpoint is disabled.",
  },
  gitHubToken: {
    variable: "GITHUB_TOKEN",
    placeholder: "TOKEN",
    isSecret: true,
    usedBy: [...gitHubCommands, "wait"],
    description: "GitHub token, used instead of a GitHub App.",
    descriptionFor: { wait: "Any token that can read commit statuses, such as the workflow token." },
  },
  gheHost: {
    variable: "GHE_HOST",
    placeholder: "HOST",
    usedBy: [...gitHubHostCommands, "setup", "wait"],
    description: "GitHub Enterprise hostname, such as github.example.com or acme.ghe.com. Default: github.com.",
  },
  gheSshHost: {
    variable: "GHE_SSH_HOST",
    placeholder: "HOST",
    parse: parseHostName,
    usedBy: gitHubHostCommands,
    description: "Hostname in the SSH URLs of GitRepos, if it differs from the GitHub hostname.",
  },
  gitHubApiUrl: {
    variable: "GITHUB_API_URL",
    placeholder: "URL",
    parse: parseUrl,
    usedBy: [...gitHubHostCommands, "setup", "wait"],
    description: "Base URL of the GitHub API. Default: derived from GHE_HOST.",
  },
  extraAuthorities: {
    variable: "NODE_EXTRA_CA_CERTS",
    placeholder: "FILE",
    usedBy: [...gitHubCommands, "setup", "wait"],
    description: "PEM file with additional CA certificates to trust for GitHub and webhook receivers. Read at startup.",
  },
  agentCheckinIntervalMs: {
    flag: "agent-checkin-interval",
    variable: "AGENT_CHECKIN_INTERVAL",
    placeholder: "DURATION",
    parse: parseDurationWithin({ minMs: 1_000, maxMs: checkinIntervalMaxMs }),
    fallback: limits.checkinIntervalDefaultMs,
    usedBy: ["run", "render", "send", "explain", "board", "replay"],
    description:
      "Fleet's agentCheckinInterval, which determines when a cluster is considered offline. A longer interval in Fleet's ConfigMap takes precedence. Default: 15m.",
  },
  requireSecretLabel: {
    flag: "require-secret-label",
    fallback: false,
    usedBy: egressCommands,
    alwaysOnRemedy:
      'Remove the flag, and label the Secrets that "signalman doctor" lists with signalman.dev/secret=true. Never label the credentials of a cluster or a GitRepo.',
    description: "Has no effect. Notifications can use only Secrets with the label signalman.dev/secret=true.",
  },
  appMetrics: {
    flag: "app-metrics",
    fallback: false,
    usedBy: ["run"],
    description:
      "Exports gauges for failing apps and offline clusters, which expose app and cluster names to anyone who can read the metrics.",
  },
  strictEgress: {
    flag: "strict-egress",
    fallback: false,
    usedBy: egressCommands,
    description: "Blocks private addresses for the URLs of the platform too, and not only for those of tenants.",
  },
  allowEgress: {
    flag: "allow-egress",
    variable: "SIGNALMAN_ALLOW_EGRESS",
    placeholder: "CIDR|HOST",
    parse: parseAllowedEgress,
    isList: true,
    fallback: [],
    usedBy: [...egressCommands, "render", "check", "setup", "wait"],
    description:
      "Allows requests to addresses and hosts (including subdomains) that are otherwise blocked, and credentials over http:// to them. Can be repeated.",
  },
  repositoryPolicy: {
    flag: "repository-policy",
    variable: "REPOSITORY_POLICY",
    placeholder: "NAMESPACE=OWNER/NAME",
    parse: parseRepositoryGrant,
    isList: true,
    fallback: [],
    usedBy: ["run", "render", "send", "explain"],
    description:
      "Allows GitRepos in a namespace to report to a repository: OWNER/NAME on any host, or HOST:OWNER/NAME. Append :comments to allow only comments. * and ? are wildcards. Required outside fleet-default and fleet-local. Can be repeated.",
  },
  ...proxySettings,
  ...workloadSettings,
  host: {
    flag: "host",
    variable: "HOST",
    placeholder: "ADDRESS",
    usedBy: ["run"],
    description: "Address that both servers listen on. Default: all IPv4 and IPv6 addresses.",
  },
  port: {
    flag: "port",
    variable: "PORT",
    placeholder: "NUMBER",
    parse: parseInteger({ min: 0, max: 65_535 }),
    fallback: 3000,
    usedBy: ["run", "demo", "setup"],
    description: "Port of the web page. 0 picks a free port. Default: 3000.",
    descriptionFor: { run: "Port for GitHub webhooks. 0 picks a free port. Default: 3000." },
  },
  opsPort: {
    flag: "ops-port",
    variable: "OPS_PORT",
    placeholder: "NUMBER",
    parse: parseInteger({ min: 0, max: 65_535 }),
    fallback: 9090,
    usedBy: ["run"],
    description: "Port for /metrics, /healthz and /readyz. 0 picks a free port. Default: 9090.",
  },
  logLevel: {
    flag: "log-level",
    variable: "LOG_LEVEL",
    placeholder: "LEVEL",
    parse: parseOneOf(logLevels),
    fallback: "info",
    usedBy: ["run", "demo"],
    description: `Log level: ${logLevels.join(", ")}. Default: info.`,
  },
  ...subcommandSettings,
  ...historySettings,
} as const satisfies Readonly<Record<string, Setting>>;

export type SettingName = keyof typeof settingsTable;

type OneValueOf<S extends Setting> = S extends { readonly parse: (text: string) => infer Value }
  ? Value
  : S extends { readonly placeholder: string }
    ? string
    : boolean;
type ValueOf<S extends Setting> = S extends { readonly isList: true } ? readonly OneValueOf<S>[] : OneValueOf<S>;

/** The value of every setting: from its flag, else its variable, else the default. `--no-x` sets `x` to false. */
export type Settings = { readonly [Name in SettingName]: ValueOf<(typeof settingsTable)[Name]> };
