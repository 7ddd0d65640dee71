/**
 * The help of each subcommand, in the order in which a new user needs them. `summary` is its line in `signalman --help`, and
 * `details` continues it. `operands` and `examples` are what follows the subcommand's name.
 */
export const subcommandTexts = {
  demo: {
    operands: "",
    summary: "Runs Signalman against a simulated cluster, Fleet and GitHub",
    details: "Serves a page where you can watch and control the simulation.",
    examples: ["", "--once"],
  },
  doctor: {
    operands: "",
    summary: "Checks your fleet for problems that block notifications",
    details:
      "Lists stages, failing apps, git hosts, required Helm values and a fix for each problem. Makes no changes. " +
      "Exit codes: 0 no errors; 1 errors found; 2 usage error; 3 no errors, but some checks were skipped.",
    examples: ["", "--context rancher -n fleet-default -o wide"],
  },
  setup: {
    operands: "",
    summary: "Creates the GitHub App and stores its keys in a Secret",
    details:
      "Serves a local page where you review the permissions. The Secret is named signalman-github-app. The keys are never printed.",
    examples: ["--organization acme", "--organization acme --public-url https://signalman.example.com"],
  },
  recipe: {
    operands: "[NAME]",
    summary: "Prints a ready-to-use Notification for Slack, PagerDuty or another service",
    details: "The header comment describes the required Secret. Without a name, lists the recipes.",
    examples: ["", "slack | kubectl apply -f -", "pagerduty > pagerduty.yaml"],
  },
  preset: {
    operands: "[NAME]",
    summary: "Prints a webhook preset and its templates, so you can customize them",
    details: "The output is a full Notification. Without a name, lists the presets.",
    examples: ["", "slack > slack.yaml"],
  },
  check: {
    operands: "FILE…",
    summary: "Validates Notifications without a cluster",
    details: "Reads files, folders or standard input (-). Exit codes: 1 errors found; 2 usage error or unreadable file.",
    examples: ["slack.yaml", "notifications/ --output github"],
  },
  render: {
    operands: "FILE…",
    summary: "Prints the HTTP requests that Notifications would send",
    details:
      "Uses a sample rollout, masks secrets, and sends nothing. Only --gitrepo requires a cluster, credentials or a proxy.",
    examples: ["slack.yaml --event AppFailed --stage prod", "hook.yaml --event GitRepoReady --gitrepo fleet-default/shop"],
  },
  send: {
    operands: "FILE…",
    summary: "Sends a test message to the destinations of Notifications",
    details: "Prints each request and its result, and exits with 1 if a delivery fails. Does not affect the installed Signalman.",
    examples: ["slack.yaml --event AppFailed --stage prod", "hook.yaml --event BundleFailed --allow-egress 127.0.0.1"],
  },
  status: {
    operands: "[APP | NAMESPACE/GITREPO]",
    summary: "Shows what is deployed in each stage, and since when",
    details: "Requires a Notification that records rollout history.",
    examples: ["", "web", "--pull-request 12"],
  },
  history: {
    operands: "[APP | NAMESPACE/GITREPO]",
    summary: "Lists rollouts, newest first",
    details: "Without a name, lists the rollouts of all apps.",
    examples: ["web", "-A --at 'yesterday 14:30'"],
  },
  explain: {
    operands: "[NAMESPACE/]GITREPO",
    summary: "Shows whether a GitRepo's commit is deployed, or what it is waiting for",
    details:
      "Exits with 1 if it is not deployed. With access to the git host, also shows a newer commit that Fleet has not picked up.",
    examples: ["fleet-default/shop", "shop --notifications"],
  },
  board: {
    operands: "",
    summary: "Serves a web page of apps, stages and rollouts",
    details: "The board is read-only and uses your kubeconfig.",
    examples: ["-A", "-n fleet-default --port 8080"],
  },
  wait: {
    operands: "",
    summary: "Waits until a commit is deployed, without access to the cluster",
    details:
      "Follows Signalman's commit status and prints each change. " +
      "Exit codes: 0 deployed, possibly as part of a newer commit; 1 failed or rolled back; 2 usage error, or the git host rejected the request; 3 timed out.",
    examples: ['--context fleet/fleet-default/shop --repository acme/shop --commit "$(git rev-parse HEAD)"'],
  },
  record: {
    operands: "FILE",
    summary: "Records the cluster's Fleet objects, for a bug report",
    details: "Runs until you press Ctrl-C. The file excludes Secrets and bundle contents.",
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
    summary: "Watches Fleet and reports deployments (started by the Helm chart)",
    details: "Also receives GitHub webhooks. Runs until stopped.",
    examples: ["--no-app --log-level debug"],
  },
};

export type Subcommand = keyof typeof subcommandTexts;

export const subcommands = Object.keys(subcommandTexts) as readonly Subcommand[];
