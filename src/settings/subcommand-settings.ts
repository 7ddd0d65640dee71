import { type EventType, eventTypes } from "../core/notification/rule.ts";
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
const trying: readonly Subcommand[] = ["render", "send"];
/** "": not given. */
const parseEvent: (text: string) => EventType | "" = parseOneOf(eventTypes);

/** The part of `settingsTable` that `run` does not use. */
export const subcommandSettings = {
  output: {
    flag: "output",
    placeholder: "FORM",
    parse: parseOneOf(checkOutputs),
    fallback: "text",
    usedBy: ["check"],
    description:
      "How errors are printed: text (file:line:column: message [code]), json (one object), github (annotations of GitHub Actions). Default: text.",
  },
  event: {
    flag: "event",
    placeholder: "EVENT",
    parse: parseEvent,
    usedBy: trying,
    isRequired: true,
    description: `Event type: ${eventTypes.join(", ")}.`,
  },
  gitRepo: {
    flag: "gitrepo",
    placeholder: "[NAMESPACE/]NAME",
    parse: parseGitRepoName,
    fallback: null,
    usedBy: trying,
    description:
      "Uses the current state of this GitRepo instead of the sample. For an app event, uses one of its apps in the sample. Needs a kubeconfig.",
  },
  triedApp: {
    flag: "app",
    placeholder: "NAME",
    usedBy: trying,
    description:
      "The app of an app event. With --gitrepo, one of its apps, with the real namespace, labels and stage. Default for the sample: web.",
  },
  triedAppNamespace: {
    flag: "app-namespace",
    placeholder: "NAME",
    usedBy: trying,
    description: "The namespace of the sample's app. Default: shop.",
  },
  triedAppLabels: {
    flag: "app-label",
    placeholder: "KEY=VALUE",
    parse: parseLabels,
    isList: true,
    fallback: [],
    usedBy: trying,
    description: "A label of the sample's app. Can be repeated. Default: team=shop.",
  },
  triedStage: {
    flag: "stage",
    placeholder: "NAME",
    usedBy: trying,
    description: "The stage of the sample. With --gitrepo, only this stage.",
  },
  notificationName: {
    flag: "notification",
    placeholder: "NAME",
    usedBy: trying,
    description: "Only the Notification or ClusterNotification of this name.",
  },
  destination: {
    flag: "destination",
    placeholder: "NAME",
    usedBy: trying,
    description: "Only the destinations of this name.",
  },
  renderOutput: {
    flag: "output",
    short: "o",
    placeholder: "FORM",
    parse: parseOneOf(["text", "json"] as const),
    fallback: "text",
    usedBy: trying,
    description: "How requests are printed: text (as in an .http file) or json (one line each). Default: text.",
  },
  explainOutput: {
    flag: "output",
    short: "o",
    placeholder: "FORM",
    parse: parseOneOf(["text", "json"] as const),
    fallback: "text",
    usedBy: ["explain"],
    description: "Output format: text or json (one object). Default: text.",
  },
  explainNotifications: {
    flag: "notifications",
    fallback: false,
    usedBy: ["explain"],
    description: "Shows instead what Notifications send for the GitRepo, and where each field comes from.",
  },
  repository: {
    flag: "repository",
    variable: "GITHUB_REPOSITORY",
    placeholder: "OWNER/NAME",
    parse: parseRepositoryName,
    fallback: null,
    usedBy: ["wait"],
    description: "The repository that has the commit. Required outside GitHub Actions, which sets the variable.",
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
    description: "Name of the commit's status, as GitHub shows it: fleet/NAMESPACE/GITREPO, with target.name in brackets.",
  },
  gitHost: {
    flag: "git-host",
    variable: "GIT_HOST",
    placeholder: "KIND",
    parse: parseGitHost,
    fallback: "github",
    usedBy: ["wait"],
    description: `The kind of git host: ${hostNames.join(", ")}. Default: github.`,
  },
  gitHostUrl: {
    flag: "api-url",
    variable: "GIT_HOST_API_URL",
    placeholder: "URL",
    parse: parseUrl,
    usedBy: ["wait"],
    description: "The address of a git host other than GitHub, as in a destination's apiUrl.",
  },
  gitHostToken: {
    variable: "GIT_HOST_TOKEN",
    placeholder: "TOKEN",
    isSecret: true,
    usedBy: ["wait"],
    description: "A token that can read the repository at --api-url.",
  },
  waitBranch: {
    flag: "branch",
    variable: "GITHUB_REF_NAME",
    placeholder: "NAME",
    usedBy: ["wait"],
    description:
      "The branch on which to look for a newer commit that deployed this one, if Fleet skipped it. Default: the workflow's branch, else the repository's default branch.",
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
    description: "The organization on GitHub that the GitHub App belongs to. Default: the user who is logged in to GitHub.",
  },
  appName: {
    flag: "app-name",
    placeholder: "NAME",
    parse: parseAppName,
    usedBy: ["setup"],
    description:
      "Name of the GitHub App. It must be unique on GitHub; you can change it on GitHub's page. Default: Signalman, then --organization and --name; with a random end if that is too long or has no organization.",
  },
  publicUrl: {
    flag: "public-url",
    placeholder: "URL",
    parse: parseUrl,
    usedBy: ["setup"],
    description:
      "URL at which GitHub reaches Signalman (your Ingress). Webhooks go to URL/api/github/webhooks. Without it, no webhooks arrive.",
  },
  appExtras: {
    flag: "with",
    placeholder: "checks",
    parse: parseOneOf(["checks"] as const),
    isList: true,
    fallback: [],
    usedBy: ["setup"],
    description:
      "checks lets the GitHub App write check runs (checkRun). GitHub then opens a check suite on every push, so use it only if you want check runs.",
  },
  once: {
    flag: "once",
    fallback: false,
    usedBy: ["demo"],
    description: "Plays the story to its end, prints what was sent, and exits.",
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
    description: "History of the repository: JSON lines {sha, parents, message, pullRequest?}. Default: the recording's own.",
  },
  gitHubConfirms: {
    flag: "github-confirms",
    fallback: false,
    usedBy: ["replay"],
    description:
      "Simulates asking GitHub for the branch head, so successes come sooner. Otherwise a later poll by Fleet confirms a commit.",
  },
} as const satisfies Readonly<Record<string, Setting>>;
