import { type EventType, eventTypes } from "../core/notification/rule.ts";
import { suggestEvent } from "../core/notification/schema/suggest-event.ts";
import type { Setting } from "./setting.ts";
import {
  parseAppName,
  parseCommit,
  parseDurationWithin,
  parseGitHost,
  parseGitRepoName,
  parseLabels,
  parseName,
  parseOneOf,
  parseRepositoryName,
  parseUrl,
} from "./setting-values.ts";
import { hostNames } from "../core/destination/host-names.ts";
import type { Subcommand } from "./subcommands.ts";

/** GitHub ends a job on its hosted runners after 6 h; on a self-hosted runner a job may run for days. */
const waitMaxMs = 86_400_000;
const waitDefaultMs = 1_200_000;

/** How `check` prints what it found. */
export const checkOutputs = ["text", "json", "github"] as const;
/** The subcommands that take a Notification and an event. */
const testCommands: readonly Subcommand[] = ["render", "send"];

/** The type includes "", which is the value if the flag is not set. */
function parseEvent(text: string): EventType | "" {
  const event = eventTypes.find((it) => it === text);
  if (event === undefined) throw new Error(`is not an event type. ${suggestEvent(text)}`);
  return event;
}

/** The part of `settingsTable` that `run` does not use. */
export const subcommandSettings = {
  output: {
    flag: "output",
    placeholder: "FORMAT",
    parse: parseOneOf(checkOutputs),
    fallback: "text",
    usedBy: ["check"],
    description: "Output format: text, json or github (GitHub Actions annotations). Default: text.",
  },
  event: {
    flag: "event",
    placeholder: "EVENT",
    parse: parseEvent,
    usedBy: testCommands,
    isRequired: true,
    description: `Event type: ${eventTypes.join(", ")}.`,
  },
  gitRepo: {
    flag: "gitrepo",
    placeholder: "[NAMESPACE/]NAME",
    parse: parseGitRepoName,
    fallback: null,
    usedBy: testCommands,
    description:
      "Uses the current state of this GitRepo instead of the sample. App events combine one of its apps with sample data. Requires a kubeconfig.",
  },
  sampleApp: {
    flag: "app",
    placeholder: "NAME",
    usedBy: testCommands,
    description:
      "App name for app events. With --gitrepo, selects an app and uses its real namespace, labels and stage. Default for the sample: web.",
  },
  sampleAppNamespace: {
    flag: "app-namespace",
    placeholder: "NAME",
    usedBy: testCommands,
    description: "Namespace of the sample app. Default: shop.",
  },
  sampleAppLabels: {
    flag: "app-label",
    placeholder: "KEY=VALUE",
    parse: parseLabels,
    isList: true,
    fallback: [],
    usedBy: testCommands,
    description: "Label of the sample app. Can be repeated. Default: team=shop.",
  },
  sampleStage: {
    flag: "stage",
    placeholder: "NAME",
    usedBy: testCommands,
    description: "Stage of the sample. With --gitrepo, selects this stage.",
  },
  notificationName: {
    flag: "notification",
    placeholder: "NAME",
    usedBy: testCommands,
    description: "Selects a Notification or ClusterNotification by name.",
  },
  destination: {
    flag: "destination",
    placeholder: "NAME",
    usedBy: testCommands,
    description: "Selects destinations by name.",
  },
  renderOutput: {
    flag: "output",
    short: "o",
    placeholder: "FORMAT",
    parse: parseOneOf(["text", "json"] as const),
    fallback: "text",
    usedBy: testCommands,
    description: "Output format: text (.http file syntax) or json (JSON Lines). Default: text.",
  },
  explainOutput: {
    flag: "output",
    short: "o",
    placeholder: "FORMAT",
    parse: parseOneOf(["text", "json"] as const),
    fallback: "text",
    usedBy: ["explain"],
    description: "Output format: text or json. Default: text.",
  },
  explainNotifications: {
    flag: "notifications",
    fallback: false,
    usedBy: ["explain"],
    description: "Shows what Notifications send for the GitRepo and where each field is set, instead of the rollout.",
  },
  repository: {
    flag: "repository",
    variable: "GITHUB_REPOSITORY",
    placeholder: "OWNER/NAME",
    parse: parseRepositoryName,
    fallback: null,
    usedBy: ["wait"],
    description: "Repository that contains the commit. Required outside GitHub Actions, which sets the variable.",
  },
  commit: {
    flag: "commit",
    variable: "GITHUB_SHA",
    placeholder: "SHA",
    parse: parseCommit,
    usedBy: ["wait"],
    description: "Full SHA of the commit. Required outside GitHub Actions, which sets the variable to the workflow's commit.",
  },
  context: {
    flag: "context",
    placeholder: "NAME",
    usedBy: ["wait"],
    isRequired: true,
    description: "Context of the commit status: fleet/NAMESPACE/GITREPO, followed by any target name in parentheses.",
  },
  gitHost: {
    flag: "git-host",
    variable: "GIT_HOST",
    placeholder: "KIND",
    parse: parseGitHost,
    fallback: "github",
    usedBy: ["wait"],
    description: `Git host type: ${hostNames.join(", ")}. Default: github.`,
  },
  gitHostUrl: {
    flag: "api-url",
    variable: "GIT_HOST_API_URL",
    placeholder: "URL",
    parse: parseUrl,
    usedBy: ["wait"],
    description: "URL of a git host other than GitHub, in the same format as a destination's apiUrl.",
  },
  gitHostToken: {
    variable: "GIT_HOST_TOKEN",
    placeholder: "TOKEN",
    isSecret: true,
    usedBy: ["wait"],
    description: "Token that can read the repository at --api-url.",
  },
  waitBranch: {
    flag: "branch",
    variable: "GITHUB_REF_NAME",
    placeholder: "NAME",
    usedBy: ["wait"],
    description:
      "Branch to search for a newer deployed commit if Fleet skipped this commit. Default: the workflow's branch, or the default branch.",
  },
  waitTimeoutMs: {
    flag: "timeout",
    placeholder: "DURATION",
    parse: parseDurationWithin({ minMs: 1_000, maxMs: waitMaxMs }),
    fallback: waitDefaultMs,
    usedBy: ["wait"],
    description: "How long to wait for a final status before exiting with 3. Default: 20m.",
  },
  organization: {
    flag: "organization",
    placeholder: "NAME",
    parse: parseName({ max: 39 }),
    usedBy: ["setup"],
    description: "Organization that owns the GitHub App. Default: the signed-in GitHub user.",
  },
  appName: {
    flag: "app-name",
    placeholder: "NAME",
    parse: parseAppName,
    usedBy: ["setup"],
    description:
      "Unique name of the GitHub App. You can edit it on GitHub. Default: Signalman, followed by --organization and --name. A random suffix is added to truncated names and names without an organization.",
  },
  publicUrl: {
    flag: "public-url",
    placeholder: "URL",
    parse: parseUrl,
    usedBy: ["setup"],
    description:
      "Public URL of Signalman (your Ingress). GitHub sends webhooks to URL/api/github/webhooks. Without it, Signalman receives no webhooks.",
  },
  appExtras: {
    flag: "with",
    placeholder: "checks",
    parse: parseOneOf(["checks"] as const),
    isList: true,
    fallback: [],
    usedBy: ["setup"],
    description:
      "Allows the GitHub App to write check runs (checkRun). GitHub then creates a check suite on every push, so use it only if you need check runs.",
  },
  once: {
    flag: "once",
    fallback: false,
    usedBy: ["demo"],
    description: "Runs the demo scenario once, prints what was sent, and exits.",
  },
  notifications: {
    flag: "notification",
    placeholder: "FILE",
    isList: true,
    fallback: [],
    usedBy: ["replay"],
    isRequired: true,
    description: "File with the Notifications to apply. Can be repeated.",
  },
  commits: {
    flag: "commits",
    placeholder: "FILE",
    usedBy: ["replay"],
    description: "Git history as JSON Lines: {sha, parents, message, pullRequest?}. Default: the history in the recording.",
  },
  gitHubConfirms: {
    flag: "github-confirms",
    fallback: false,
    usedBy: ["replay"],
    description:
      "Simulates querying GitHub for the branch head, so successes are reported sooner. Otherwise, a later Fleet poll confirms the commit.",
  },
} as const satisfies Readonly<Record<string, Setting>>;
