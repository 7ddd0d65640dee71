/** The purpose of each subcommand, and the arguments that it takes after its flags. */
export const subcommandTexts = {
  run: {
    operands: "",
    does: "Watches Fleet, reports what was deployed where, and receives GitHub's webhooks. Runs until it is stopped.",
  },
  demo: {
    operands: "",
    does: "Runs Signalman against a simulated cluster, Fleet and GitHub, with a page in the browser.",
  },
  doctor: {
    operands: "",
    does:
      "Shows what Signalman will do in your fleet: stages, production, apps in trouble, git hosts and Helm values. After the install, " +
      "also shows what keeps a message from arriving, with the remedy. It only reads. Exit codes: 0 nothing found; " +
      "1 something cannot arrive; 2 wrong usage; 3 nothing found, but you may not read all that it checks.",
  },
  check: {
    operands: "FILE…",
    does:
      "Checks Notifications without a cluster: files, folders, or - for the standard input. Prints one line per error, as " +
      "file:line:column: message [code]. Exits with 1 if there are errors, 2 for wrong usage or an unreadable file.",
  },
  render: {
    operands: "FILE…",
    does: "Prints the exact HTTP requests that Notifications would send for a sample rollout, or for a GitRepo's current state. Masks secrets. Sends nothing.",
  },
  send: {
    operands: "FILE…",
    does:
      "Tests a receiver by sending the requests that render prints, for a sample rollout or a GitRepo's current state. " +
      "Prints each result, and exits with 1 if a message was not delivered. Does not change what signalman run sends.",
  },
  recipe: {
    operands: "[NAME]",
    does: "Prints a recipe: a Notification for a service such as Slack, ready for kubectl apply. Without a name, lists the recipes.",
  },
  preset: {
    operands: "[NAME]",
    does: "Prints a webhook's preset as a full Notification, for your own wording. Without a name, lists the presets.",
  },
  explain: {
    operands: "[NAMESPACE/]GITREPO",
    does:
      "Shows whether a GitRepo's commit is deployed. If not, shows what it waits for and since when, and exits with 1. " +
      "If it can ask the git host, also shows a newer commit of the branch that Fleet has not seen. " +
      "With --notifications, shows what is sent for the GitRepo, and by which Notification.",
  },
  status: {
    operands: "[APP | NAMESPACE/GITREPO]",
    does:
      "Shows what runs where, and since when, as a table of apps and stages. With --pull-request or --commit, shows where " +
      "that change is, and where not yet. Reads the history that a Notification keeps.",
  },
  history: {
    operands: "[APP | NAMESPACE/GITREPO]",
    does: "Lists the rollouts of an app or a GitRepo, or of all, newest first. With --at, shows what ran at that time.",
  },
  board: {
    operands: "",
    does: "Serves a page that shows what runs where, each app's timeline, and each rollout. It only reads, with your kubeconfig.",
  },
  wait: {
    operands: "",
    does:
      "Waits until a commit is deployed, without access to the cluster. Follows Signalman's commit status and prints each change. " +
      "Exit codes: 0 deployed, possibly as part of a newer commit; 1 failed or rolled back; 2 wrong usage, or GitHub refused the request; 3 timed out.",
  },
  record: { operands: "FILE", does: "Writes a recording of the cluster's Fleet objects: no Secrets, no contents of bundles." },
  replay: {
    operands: "FILE…",
    does: "Runs Signalman on recordings, without waiting in real time, and prints every request that would be sent, one JSON line each.",
  },
  setup: {
    operands: "",
    does:
      "Creates the GitHub App and stores its keys in the Secret signalman-github-app. Serves a local page where you review " +
      "the GitHub App's permissions and continue to GitHub. Prints no secrets.",
  },
};

export type Subcommand = keyof typeof subcommandTexts;

export const subcommands = Object.keys(subcommandTexts) as readonly Subcommand[];
