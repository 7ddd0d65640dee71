import { readFile } from "node:fs/promises";
import { formatDuration } from "../core/fields/duration.ts";
import { toOneLine } from "../core/text/one-line.ts";
import { systemClock } from "../clock/system-clock.ts";
import { getOwnGitHubUrls } from "../core/destination/hosts/github-urls.ts";
import { convertManifest, TransientError, type RegisteredApp } from "../hosts/github/convert-manifest.ts";
import { type AnonymousAccess, checkGitHubReachable } from "../hosts/github/reach-github.ts";
import type { Settings } from "../settings/settings.ts";
import { describeClusterError } from "./cluster-problem.ts";
import { RemedyBuilder } from "./doctor/remedies.ts";
import { buildAppManifest } from "./setup/app-manifest.ts";
import { AppSecret } from "./setup/app-secret.ts";
import { buildDonePage, buildErrorPage, buildRetryPage } from "./setup/pages.ts";
import { type RegistrationResult, runRegistration } from "./setup/registration.ts";
import { type CommandContext, defineCommand } from "./command.ts";
import { hasStatus } from "../kubernetes/kubernetes-error.ts";

/** The time for a user to read GitHub's page and press its button. GitHub's code is valid for an hour. */
const setupTimeoutMs = 900_000;

/**
 * `setup`: registers the GitHub App through GitHub's manifest flow and stores its keys in the Secret that deploy/ reads.
 * No secret is printed, logged or written to a file. Exit codes: 0 success; 1 failure; 2 wrong usage.
 */
export const setupCommand = defineCommand("setup", register, (error) => toOneLine(describeError(error)));

async function register({ settings, connections, signal, env, stdout, printNote }: CommandContext): Promise<number> {
  const secret = new AppSecret(await connections.kubernetes(), settings.namespace || "signalman");
  await secret.prepare(signal, () => stdout.write(`Created the namespace ${secret.namespace}.\n`));
  const { unguardedFetch: fetch } = await connections.http();
  const gitHub = { apiUrl: getOwnGitHubUrls(settings).apiUrl, fetch, now: () => systemClock.now() };
  // The browser may use a proxy that this process does not have. It would then register an App whose keys cannot be fetched.
  await checkGitHubReachable(gitHub, signal);
  const { organization, port } = settings;
  const owner = organization === "" ? "" : `/organizations/${encodeURIComponent(organization)}`;
  const appYaml = await readFile(new URL("../../app.yml", import.meta.url), "utf8");
  const complete = createCompleter({ settings, secret, gitHub, remedies: new RemedyBuilder(settings, env) });
  let last: AttemptResult | undefined;
  const isDone = await runRegistration(
    {
      port,
      gitHubPage: `${getOwnGitHubUrls(settings).webUrl}${owner}/settings/apps/new`,
      buildManifest: (redirectUrl) => buildAppManifest(appYaml, settings, redirectUrl),
      onReady: (url) =>
        stdout.write(`Open ${url} in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.\n`),
      complete: async (code) => {
        const before = last;
        last = await complete(code);
        if (last.problem !== undefined && last.problem !== before?.problem)
          printNote(toOneLine(`${last.problem} ${retryingNote}`));
        return last;
      },
      onLateCancel: () => printNote(tooLateMessage),
    },
    { cancelled: signal, expired: AbortSignal.timeout(setupTimeoutMs) },
  );
  if (isDone) stdout.write(last?.text ?? "");
  else printNote(last?.text ?? "");
  return isDone ? 0 : 1;
}

const tooLateMessage =
  "the GitHub App is already registered. Storing its keys first, because GitHub returns them only once. Press Ctrl-C again to exit now; then delete the GitHub App and run setup again.";

interface SetupContext {
  readonly settings: Settings;
  readonly secret: AppSecret;
  readonly gitHub: AnonymousAccess;
  readonly remedies: RemedyBuilder;
}

/** The result of one attempt. After "again", the page retries, and `text` is the message to print if the user gives up. */
interface AttemptResult extends RegistrationResult {
  readonly text: string;
  /** With "again": what went wrong. */
  readonly problem?: string;
}

/**
 * Returns the function that exchanges the code and stores the keys. It can be called again, and resumes where it stopped. A call
 * cannot be cancelled: the App exists, and GitHub returns its keys only once.
 */
function createCompleter(context: SetupContext): (code: string) => Promise<AttemptResult> {
  const { settings, secret, gitHub } = context;
  let app: RegisteredApp | undefined;
  return async (code) => {
    try {
      app ??= await convertManifest(code, gitHub);
    } catch (error) {
      const problem = `GitHub did not return the GitHub App's keys: ${describeError(error)}.`;
      return toFailedAttempt({ problem, remedy: rerunRemedy, canRetry: error instanceof TransientError });
    }
    try {
      await secret.store(app, getSecretVariables(settings));
    } catch (error) {
      const problem = `${app.name} is registered (${app.url}), but its keys could not be stored in Secret ${secret.name}: ${describeError(error)}.`;
      // Even a denied request can be retried, because somebody may grant the permission meanwhile. Only an existing Secret of
      // that name is permanent.
      return toFailedAttempt({ problem, remedy: manualRemedy, canRetry: !hasStatus(error, 409) });
    }
    const installUrl = `${app.url}/installations/new`;
    const page = buildDonePage({ name: app.name, installUrl });
    return { page, outcome: "done", text: formatNextSteps(app, installUrl, context) };
  };
}

function toFailedAttempt({ problem, remedy, canRetry }: { problem: string; remedy: string; canRetry: boolean }): AttemptResult {
  const text = toOneLine(`${problem} ${remedy}`);
  return canRetry
    ? { page: buildRetryPage(problem), outcome: "again", text, problem }
    : { page: buildErrorPage(502, text), outcome: "failed", text };
}

const manualRemedy =
  "The keys are lost. Generate a new private key and webhook secret in the GitHub App's settings and create the Secret manually (docs/reference/git-hosts.md#the-github-app), " +
  "or delete the GitHub App and run setup again.";

const retryingNote = "Nothing is lost yet: the page in your browser retries every few seconds. Press Ctrl-C to cancel.";

/** The Secret's other keys: `run` reads each as a variable. */
function getSecretVariables({ gheHost, gitHubApiUrl }: Settings): Readonly<Record<string, string>> {
  return { ...(gheHost !== "" && { GHE_HOST: gheHost }), ...(gitHubApiUrl !== "" && { GITHUB_API_URL: gitHubApiUrl }) };
}

function formatNextSteps(
  { name, url, webhookSecret }: RegisteredApp,
  installUrl: string,
  { settings, secret, remedies }: SetupContext,
): string {
  const { publicUrl } = settings;
  const { namespace } = secret;
  const hooks =
    webhookSecret === ""
      ? "GitHub did not create a webhook secret. Set one in the GitHub App's settings, and in the Secret as WEBHOOK_SECRET."
      : `GitHub sends webhooks to ${publicUrl}. Route that URL to the Service signalman in namespace ${namespace}, port 80.`;
  const values = { ...(publicUrl !== "" && { publicUrl }), ...(settings.name !== "" && { name: settings.name }) };
  const install = remedies.install("If Signalman is not installed yet", namespace, values);
  const steps = [
    `Install it on the repositories that your GitRepos use: ${installUrl}`,
    ...(publicUrl === "" ? [] : [hooks]),
    [install.message, ...install.commands].join("\n     "),
  ];
  return [
    `${toOneLine(name)} is registered (${url}), and its keys are in Secret ${secret.name}. Next steps:`,
    ...steps.map((it, index) => `  ${index + 1}. ${it}`),
    ...(publicUrl === "" && settings.appExtras.includes("checks") ? [failingHooksNote] : []),
    `If Signalman is already running in namespace ${namespace}, it loads the keys automatically within two minutes.`,
    "",
  ].join("\n");
}

const failingHooksNote =
  'GitHub will list the GitHub App\'s webhooks as failed. Keep them enabled: Signalman reads "Re-run" requests from that list.';

const rerunRemedy = "Run setup again. If this attempt created a GitHub App, delete it on GitHub.";

function describeError(error: unknown): string {
  const { name } = error as { name?: unknown };
  if (name === "TimeoutError")
    return `the browser did not return from GitHub within ${formatDuration(setupTimeoutMs)}. ${rerunRemedy}`;
  if (name === "AbortError") return `canceled before the browser returned from GitHub. ${rerunRemedy}`;
  return describeClusterError(error);
}
