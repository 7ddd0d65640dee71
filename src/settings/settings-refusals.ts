import { siteAtHost, siteOfApi } from "../core/destination/hosts/github-site.ts";
import { generatesCode } from "./generates-code.ts";
import { ownPrivateKey } from "../secrets/private-key.ts";
import type { Subcommand } from "./subcommands.ts";
import type { SettingProblem } from "./setting-problem.ts";
import { trialInstance } from "./trial-instance.ts";
import type { Settings } from "./settings-table.ts";

/** Problems that prevent the start although each setting is valid by itself. */
export function refusals(subcommand: Subcommand, settings: Settings): readonly SettingProblem[] {
  const ofRun =
    subcommand === "run"
      ? [...partRefusals(settings), ...nameRefusals(settings), ...proxyRefusals(settings), ...runtimeRefusals()]
      : [];
  // Only run answers hooks.
  const app = subcommand === "run" && settings.app;
  return [
    ...gitHubRefusals({ ...settings, app }, subcommand),
    ...ofRun,
    ...hostRefusals(settings),
    ...workloadRefusals(settings),
  ];
}

/** `run` may start without an App or WEBHOOK_SECRET, because they can be added later (commands/run/github-access.ts). */
function gitHubRefusals(settings: Settings, subcommand: Subcommand): readonly SettingProblem[] {
  const { app, appId, privateKey, privateKeyPath, webhookSecret, gitHubToken } = settings;
  const problems: SettingProblem[] = [];
  const hasKey = privateKey !== "" || privateKeyPath !== "";
  const needsApp = appId !== 0 || (app && (hasKey || webhookSecret !== ""));
  const outsideOfApp = app ? ", or start with --no-app" : "";
  if (needsApp && appId === 0) problems.push(missing(`APP_ID is not set. Set it to the ID of the GitHub App${outsideOfApp}.`));
  if (needsApp && !hasKey) {
    problems.push(
      missing(`Neither PRIVATE_KEY nor PRIVATE_KEY_PATH is set. Set one of them to the GitHub App's private key${outsideOfApp}.`),
    );
  }
  if (privateKey !== "" && privateKeyPath !== "")
    problems.push(conflict("PRIVATE_KEY and PRIVATE_KEY_PATH are both set. Set only one of them."));
  else if (needsApp && hasKey) problems.push(...keyRefusals(settings));
  if (gitHubToken !== "" && needsApp) {
    const withoutApp = subcommand === "run" ? " and start with --no-app" : "";
    problems.push(
      conflict(`GITHUB_TOKEN is set and the GitHub App is enabled. Remove GITHUB_TOKEN, or unset APP_ID${withoutApp}.`),
    );
  }
  return problems;
}

function keyRefusals(settings: Settings): readonly SettingProblem[] {
  try {
    ownPrivateKey(settings);
    return [];
  } catch (error) {
    return [{ code: "InvalidSetting", message: `${(error as Error).message}.` }];
  }
}

function hostRefusals({ gheHost, gitHubApiUrl, gitHost }: Settings): readonly SettingProblem[] {
  if (gitHost !== "github") return [];
  const problems: SettingProblem[] = [];
  // GitHub Actions always sets GITHUB_API_URL, so both may be set if they agree.
  if (gheHost !== "" && gitHubApiUrl !== "" && siteAtHost(gheHost).apiUrl !== siteOfApi(gitHubApiUrl).apiUrl)
    problems.push(conflict("GHE_HOST and GITHUB_API_URL point to different APIs. Set only one of them."));
  if (gheHost !== "" && !/^[A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?(:\d+)?$/.test(gheHost)) {
    problems.push({ code: "InvalidSetting", message: "GHE_HOST is not a valid hostname. Omit https:// and any path." });
  }
  return problems;
}

function partRefusals({ app, watcher, webhookSecret }: Settings): readonly SettingProblem[] {
  if (watcher) return [];
  if (!app) return [conflict("--no-app and --no-watcher together leave nothing to run. Remove one of them.")];
  const message =
    "WEBHOOK_SECRET is not set or empty, so GitHub's webhooks cannot be verified. Set it to the GitHub App's webhook secret, or remove --no-watcher.";
  return webhookSecret === "" ? [missing(message)] : [];
}

function workloadRefusals({
  workloadWorkspaces,
  rancherUrl,
  rancherTokenFile,
  workloadKubeconfig,
}: Settings): readonly SettingProblem[] {
  if (rancherTokenFile !== "" && workloadKubeconfig !== "")
    return [conflict("--rancher-token-file and --workload-kubeconfig are both set. Set only one of them.")];
  if (rancherTokenFile !== "" && rancherUrl === "")
    return [missing("--rancher-token-file requires the Rancher URL. Set --rancher-url.")];
  if (rancherTokenFile + workloadKubeconfig !== "" && workloadWorkspaces.length === 0)
    return [missing("Reading workloads requires at least one workspace. Add --workload-workspace=fleet-default.")];
  if (rancherUrl + workloadKubeconfig === "" && workloadWorkspaces.length > 0)
    return [
      missing("--workload-workspace requires access to the downstream clusters. Set --rancher-url or --workload-kubeconfig."),
    ];
  return [];
}

function nameRefusals({ name }: Settings): readonly SettingProblem[] {
  if (name !== trialInstance) return [];
  const message = `SIGNALMAN_NAME (--name) is "${name}", which is reserved for "signalman send". Choose another name.`;
  return [{ code: "InvalidSetting", message }];
}

/** Only `run` has a NO_PROXY of its own. A terminal or a runner shares it with programs that know other forms, such as `<local>`. */
function proxyRefusals({ noProxy }: Settings): readonly SettingProblem[] {
  return noProxy
    .filter((it) => it.kind === "unreadable")
    .map(({ entry }) => ({
      code: "InvalidSetting",
      message: `NO_PROXY contains ${JSON.stringify(entry)}, which is not *, a CIDR, an IP address or a hostname. Example: "10.0.0.0/8,.example.com".`,
    }));
}

function missing(message: string): SettingProblem {
  return { code: "MissingSetting", message };
}

function conflict(message: string): SettingProblem {
  return { code: "SettingConflict", message };
}

function runtimeRefusals(): readonly SettingProblem[] {
  if (!generatesCode()) return [];
  const message =
    "This Node process can generate code from strings, which is unsafe with templates from tenants. Start Node with --disallow-code-generation-from-strings.";
  return [{ code: "UnsafeRuntime", message }];
}
