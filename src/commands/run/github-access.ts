import type { Settings } from "../../settings/settings.ts";

interface GitHubAccess {
  /** `app` is true only if there is a secret to verify GitHub's webhooks. */
  readonly settings: Settings;
  /** A warning that names a disabled GitHub feature and how to enable it; "" if there is none. */
  readonly warning: string;
}

/** The GitHub access that the settings allow. Signalman starts without an App or its webhook secret: both may be added later. */
export function resolveGitHubAccess(settings: Settings): GitHubAccess {
  const { app, appId, gitHubToken, webhookSecret, restartOn } = settings;
  const access = { ...settings, app: app && webhookSecret !== "" };
  // The install manifests watch the App's Secret only if they expect one. Otherwise a destination's condition reports what is
  // missing.
  if (appId === 0 && gitHubToken === "") return { settings: access, warning: restartOn === "" ? "" : noAccountWarning };
  return { settings: access, warning: app && appId !== 0 && webhookSecret === "" ? noWebhooksWarning : "" };
}

const noAccountWarning =
  'Nothing is written to GitHub: no GitHub App or token is configured. "signalman setup" registers a GitHub App and stores its keys in the Secret signalman-github-app.';
const noWebhooksWarning =
  "The GitHub webhook endpoint is disabled because WEBHOOK_SECRET is not set. Notifications still work, but can be slower. If the GitHub App sends webhooks, set WEBHOOK_SECRET to its webhook secret.";
