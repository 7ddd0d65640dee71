/**
 * The help of each subcommand, in the order in which a new user needs them. `summary` is its line in `signalman --help`, and
 * `details` continues it. `operands` and `examples` are what follows the subcommand's name.
 */
export const subcommandTexts = {
  demo: {
    operands: "",
    summary: "Runs Signalman against a simulated cluster, Fleet and GitHub",
    details: "Serves a page where you can watch and change the simulation.",
    examples: ["", "--once"],
  },
  doctor: {
    operands: "",
    summary: "Shows what Signalman will do in your fleet, and what blocks a message",
    details:
      "Lists stages, production, failing apps, git hosts and Helm values, and the remedy for each problem. It only reads. " +
      "Exit codes: 0 nothing found; 1 something cannot arrive; 2 wrong usage; 3 nothing found, but you may not read all that it checks.",
    examples: ["", "--context rancher -n fleet-default -o wide"],
  },
  setup: {
    operands: "",
    summary: "Creates the GitHub App, and stores its keys in a Secret",
    details: "Serves a local page where you review the permissions. The Secret is signalman-github-app. Prints no secrets.",
    examples: ["--organization acme", "--organization acme --public-url https://signalman.example.com"],
  },
  recipe: {
    operands: "[NAME]",
    summary: "Prints a ready Notification for Slack, PagerDuty or another service",
    details: "Its first lines name the Secret that it needs. Without a name, lists the recipes.",
    examples: ["", "slack | kubectl apply -f -", "pagerduty > pagerduty.yaml"],
  },
  preset: {
    operands: "[NAME]",
    summary: "Prints a webhook preset with its templates, for your own wording",
    details: "The output is a full Notification. Without a name, lists the presets.",
    examples: ["", "slack > slack.yaml"],
  },
  check: {
    operands: "FILE…",
    summary: "Validates Notifications without a cluster",
    details:
      "Reads files, folders, or - for the standard input. Exit codes: 1 errors found; 2 wrong usage or an unreadable file.",
    examples: ["slack.yaml", "notifications/ --output github"],
  },
  render: {
    operands: "FILE…",
    summary: "Prints the HTTP requests that Notifications would send",
    details: "Uses a sample rollout, masks secrets, and sends nothing. Only --gitrepo needs a cluster, credentials or a proxy.",
    examples: ["slack.yaml --event AppFailed --stage prod", "hook.yaml --event GitRepoReady --gitrepo fleet-default/shop"],
  },
  send: {
    operands: "FILE…",
    summary: "Sends a test message to the destinations of Notifications",
    details:
      "Prints each request and its result, and exits with 1 if one was not delivered. Does not affect the installed Signalman.",
    examples: ["slack.yaml --event AppFailed --stage prod", "hook.yaml --event BundleFailed --allow-egress 127.0.0.1"],
  },
  status: {
    operands: "[APP | NAMESPACE/GITREPO]",
    summary: "Shows what runs where, and since when",
    details: "Prints a table of apps and stages, from the history that a Notification keeps.",
    examples: ["", "web", "--pull-request 12"],
  },
  history: {
    operands: "[APP | NAMESPACE/GITREPO]",
    summary: "Lists rollouts, newest first",
    details: "Without a name, lists those of all apps.",
    examples: ["web", "-A --at 'yesterday 14:30'"],
  },
  explain: {
    operands: "[NAMESPACE/]GITREPO",
    summary: "Shows whether a GitRepo's commit is deployed, or what it waits for",
    details: "Exits with 1 if it is not deployed. If it can ask the git host, also shows a newer commit that Fleet has not seen.",
    examples: ["fleet-default/shop", "shop --notifications"],
  },
  board: {
    operands: "",
    summary: "Serves a web page of apps, stages and rollouts",
    details: "It only reads, with your kubeconfig.",
    examples: ["-A", "-n fleet-default --port 8080"],
  },
  wait: {
    operands: "",
    summary: "Waits until a commit is deployed, without access to the cluster",
    details:
      "Follows Signalman's commit status and prints each change. " +
      "Exit codes: 0 deployed, possibly as part of a newer commit; 1 failed or rolled back; 2 wrong usage, or GitHub rejected the request; 3 timed out.",
    examples: ['--context fleet/fleet-default/shop --repository acme/shop --commit "$(git rev-parse HEAD)"'],
  },
  record: {
    operands: "FILE",
    summary: "Records the cluster's Fleet objects, for a bug report",
    details: "Runs until you press Ctrl-C. The file has no Secrets and no contents of bundles.",
    examples: ["fleet.jsonl.gz"],
  },
  replay: {
    operands: "FILE…",
    summary: "Prints the requests that Notifications would send for a recording",
    details: "Prints one JSON line for each request. Sends nothing, and does not wait in real time.",
    examples: ["fleet.jsonl.gz --notification slack.yaml"],
  },
  run: {
    operands: "",
    summary: "Watches Fleet and reports deployments; the Helm chart starts this",
    details: "Also receives GitHub's webhooks. Runs until it is stopped.",
    examples: ["--no-app --log-level debug"],
  },
};

export type Subcommand = keyof typeof subcommandTexts;

export const subcommands = Object.keys(subcommandTexts) as readonly Subcommand[];
