import { getGitHubUrlsByHost, getGitHubUrlsByApi } from "../core/destination/hosts/github-urls.ts";
import { canGenerateCode } from "./generates-code.ts";
import { loadOwnPrivateKey } from "../secrets/private-key.ts";
import type { Subcommand } from "./subcommands.ts";
import type { SettingProblem } from "./setting-problem.ts";
import { testInstanceName } from "./test-instance.ts";
import type { Settings } from "./settings-table.ts";

/** Problems that prevent the start although each setting is valid by itself. */
export function validateSettings(subcommand: Subcommand, settings: Settings): readonly SettingProblem[] {
  const runProblems =
    subcommand === "run"
      ? [...validateComponents(settings), ...validateName(settings), ...validateProxy(settings), ...validateRuntime()]
      : [];
  // Only `run` receives webhooks.
  const app = subcommand === "run" && settings.app;
  return [
    ...validateGitHub({ ...settings, app }, subcommand),
    ...runProblems,
    ...validateHost(settings),
    ...validateWorkloads(settings),
  ];
}

/** `run` may start without an App or WEBHOOK_SECRET, because they can be added later (commands/run/github-access.ts). */
function validateGitHub(settings: Settings, subcommand: Subcommand): readonly SettingProblem[] {
  const { app, appId, privateKey, privateKeyPath, webhookSecret, gitHubToken } = settings;
  const problems: SettingProblem[] = [];
  const hasKey = privateKey !== "" || privateKeyPath !== "";
  const needsApp = appId !== 0 || (app && (hasKey || webhookSecret !== ""));
  const noAppHint = app ? ", or start with --no-app" : "";
  if (needsApp && appId === 0)
    problems.push(newMissingProblem(`APP_ID is not set. Set it to the ID of the GitHub App${noAppHint}.`));
  if (needsApp && !hasKey) {
    problems.push(
      newMissingProblem(
        `Neither PRIVATE_KEY nor PRIVATE_KEY_PATH is set. Set one of them to the GitHub App's private key${noAppHint}.`,
      ),
    );
  }
  if (privateKey !== "" && privateKeyPath !== "")
    problems.push(newConflictProblem("PRIVATE_KEY and PRIVATE_KEY_PATH are both set. Set only one of them."));
  else if (needsApp && hasKey) problems.push(...validatePrivateKey(settings));
  if (gitHubToken !== "" && needsApp) {
    const withoutApp = subcommand === "run" ? " and start with --no-app" : "";
    problems.push(
      newConflictProblem(`GITHUB_TOKEN is set and the GitHub App is enabled. Remove GITHUB_TOKEN, or unset APP_ID${withoutApp}.`),
    );
  }
  return problems;
}

function validatePrivateKey(settings: Settings): readonly SettingProblem[] {
  try {
    loadOwnPrivateKey(settings);
    return [];
  } catch (error) {
    return [{ code: "InvalidSetting", message: `${(error as Error).message}.` }];
  }
}

function validateHost({ gheHost, gitHubApiUrl, gitHost }: Settings): readonly SettingProblem[] {
  if (gitHost !== "github") return [];
  const problems: SettingProblem[] = [];
  // GitHub Actions always sets GITHUB_API_URL, so both may be set if they agree.
  if (gheHost !== "" && gitHubApiUrl !== "" && getGitHubUrlsByHost(gheHost).apiUrl !== getGitHubUrlsByApi(gitHubApiUrl).apiUrl)
    problems.push(newConflictProblem("GHE_HOST and GITHUB_API_URL point to different APIs. Set only one of them."));
  if (gheHost !== "" && !/^[A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?(:\d+)?$/.test(gheHost)) {
    problems.push({ code: "InvalidSetting", message: "GHE_HOST is not a valid hostname. Omit https:// and any path." });
  }
  return problems;
}

function validateComponents({ app, watcher, webhookSecret }: Settings): readonly SettingProblem[] {
  if (watcher) return [];
  if (!app) return [newConflictProblem("--no-app and --no-watcher together leave nothing to run. Remove one of them.")];
  const message =
    "WEBHOOK_SECRET is not set or empty, so GitHub's webhooks cannot be verified. Set it to the GitHub App's webhook secret, or remove --no-watcher.";
  return webhookSecret === "" ? [newMissingProblem(message)] : [];
}

function validateWorkloads(settings: Settings): readonly SettingProblem[] {
  const { workloadWorkspaces, rancherUrl, rancherTokenFile, workloadKubeconfig } = settings;
  if (rancherTokenFile !== "" && workloadKubeconfig !== "")
    return [newConflictProblem("--rancher-token-file and --workload-kubeconfig are both set. Set only one of them.")];
  if (rancherTokenFile !== "" && rancherUrl === "")
    return [newMissingProblem("--rancher-token-file requires the Rancher URL. Set --rancher-url.")];
  if ((rancherTokenFile !== "" || workloadKubeconfig !== "") && workloadWorkspaces.length === 0)
    return [newMissingProblem("Reading workloads requires at least one workspace. Add --workload-workspace=fleet-default.")];
  if (rancherUrl === "" && workloadKubeconfig === "" && workloadWorkspaces.length > 0)
    return [
      newMissingProblem(
        "--workload-workspace requires access to the downstream clusters. Set --rancher-url or --workload-kubeconfig.",
      ),
    ];
  return [];
}

function validateName({ name }: Settings): readonly SettingProblem[] {
  if (name !== testInstanceName) return [];
  const message = `SIGNALMAN_NAME (--name) is "${name}", which is reserved for "signalman send". Choose another name.`;
  return [{ code: "InvalidSetting", message }];
}

/**
 * Only `run` has a NO_PROXY of its own. A terminal or a runner shares it with programs that accept other forms, such as
 * `<local>`.
 */
function validateProxy({ noProxy }: Settings): readonly SettingProblem[] {
  return noProxy
    .filter((it) => it.kind === "unreadable")
    .map(({ entry }) => ({
      code: "InvalidSetting",
      message: `NO_PROXY contains ${JSON.stringify(entry)}, which is not *, a CIDR, an IP address or a hostname. Example: "10.0.0.0/8,.example.com".`,
    }));
}

function newMissingProblem(message: string): SettingProblem {
  return { code: "MissingSetting", message };
}

function newConflictProblem(message: string): SettingProblem {
  return { code: "SettingConflict", message };
}

function validateRuntime(): readonly SettingProblem[] {
  if (!canGenerateCode()) return [];
  const message =
    "This Node process can generate code from strings, which is unsafe with templates from tenants. Start Node with --disallow-code-generation-from-strings.";
  return [{ code: "UnsafeRuntime", message }];
}
