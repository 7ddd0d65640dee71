import { readFile } from "node:fs/promises";
import { formatDuration } from "../core/fields/duration.ts";
import { oneLine } from "../core/text/one-line.ts";
import { systemClock } from "../clock/system-clock.ts";
import { ownSite } from "../core/destination/hosts/github-site.ts";
import { convertManifest, PassingError, type RegisteredApp } from "../hosts/github/convert-manifest.ts";
import { type AnonymousAccess, reachGitHub } from "../hosts/github/reach-github.ts";
import type { Settings } from "../settings/settings.ts";
import { clusterProblem } from "./cluster-problem.ts";
import { Remedies } from "./doctor/remedies.ts";
import { appManifest } from "./setup/app-manifest.ts";
import { AppSecret } from "./setup/app-secret.ts";
import { donePage, refusalPage, retryPage } from "./setup/pages.ts";
import { type Completion, registration } from "./setup/registration.ts";
import { type Call, command } from "./command.ts";
import { hasStatus } from "../kubernetes/kubernetes-error.ts";

/** The time for a user to read GitHub's page and press its button. GitHub's code is valid for an hour. */
const setupMs = 900_000;

/**
 * `setup`: registers the GitHub App through GitHub's manifest flow and stores its keys in the Secret that deploy/ reads. No
 * secret is printed, logged or written to a file. Exit codes: 0 success; 1 failure; 2 wrong usage.
 */
export const setup = command("setup", register, (error) => oneLine(problemOf(error)));

async function register({ settings, connections, signal, env, stdout, say }: Call): Promise<number> {
  const secret = new AppSecret(await connections.kubernetes(), settings.namespace || "signalman");
  await secret.prepare(signal, () => stdout.write(`Created the namespace ${secret.namespace}.\n`));
  const { ownFetch: fetch } = await connections.http();
  const gitHub = { apiUrl: ownSite(settings).apiUrl, fetch, now: () => systemClock.now() };
  // The browser may have a proxy that this process lacks. It would then register an App whose keys cannot be fetched.
  await reachGitHub(gitHub, signal);
  const { organization, port } = settings;
  const owner = organization === "" ? "" : `/organizations/${encodeURIComponent(organization)}`;
  const appYaml = await readFile(new URL("../../app.yml", import.meta.url), "utf8");
  const complete = completing({ settings, secret, gitHub, remedies: new Remedies(settings, env) });
  let last: Completed | undefined;
  const isDone = await registration(
    {
      port,
      gitHubPage: `${ownSite(settings).webUrl}${owner}/settings/apps/new`,
      manifestFor: (redirectUrl) => appManifest(appYaml, settings, redirectUrl),
      onReady: (url) =>
        stdout.write(`Open ${url} in a browser on this machine, and continue to GitHub. Press Ctrl-C to cancel.\n`),
      complete: async (code) => {
        const before = last;
        last = await complete(code);
        if (last.trouble !== undefined && last.trouble !== before?.trouble) say(oneLine(`${last.trouble} ${keepsAsking}`));
        return last;
      },
      onTooLate: () => say(tooLate),
    },
    { cancelled: signal, expired: AbortSignal.timeout(setupMs) },
  );
  if (isDone) stdout.write(last?.text ?? "");
  else say(last?.text ?? "");
  return isDone ? 0 : 1;
}

const tooLate =
  "the GitHub App is already registered. Storing its keys first, because GitHub returns them only once. Press Ctrl-C again to exit now; then delete the GitHub App and run setup again.";

interface Registering {
  readonly settings: Settings;
  readonly secret: AppSecret;
  readonly gitHub: AnonymousAccess;
  readonly remedies: Remedies;
}

/** How a try ended. After "again", the page asks once more, and `text` is what holds if the user gives up. */
interface Completed extends Completion {
  readonly text: string;
  /** With "again": what went wrong. */
  readonly trouble?: string;
}

/**
 * Makes the function that exchanges the code and stores the keys. It can be called again, and goes on where it stopped. A call
 * cannot be cancelled: the App exists, and GitHub returns its keys only once.
 */
function completing(registering: Registering): (code: string) => Promise<Completed> {
  const { settings, secret, gitHub } = registering;
  let app: RegisteredApp | undefined;
  return async (code) => {
    try {
      app ??= await convertManifest(code, gitHub);
    } catch (error) {
      const trouble = `GitHub did not return the GitHub App's keys: ${problemOf(error)}.`;
      return failed({ trouble, remedy: again, mayPass: error instanceof PassingError });
    }
    try {
      await secret.store(app, variablesOf(settings));
    } catch (error) {
      const trouble = `${app.name} is registered (${app.url}), but its keys could not be stored in Secret ${secret.name}: ${problemOf(error)}.`;
      // Even a refusal can pass, because somebody can grant the right meanwhile. Only another Secret of that name stays.
      return failed({ trouble, remedy: byHand, mayPass: !hasStatus(error, 409) });
    }
    const installUrl = `${app.url}/installations/new`;
    const page = donePage({ name: app.name, installUrl });
    return { page, outcome: "done", text: nextSteps(app, installUrl, registering) };
  };
}

function failed({ trouble, remedy, mayPass }: { trouble: string; remedy: string; mayPass: boolean }): Completed {
  const text = oneLine(`${trouble} ${remedy}`);
  return mayPass
    ? { page: retryPage(trouble), outcome: "again", text, trouble }
    : { page: refusalPage(502, text), outcome: "failed", text };
}

const byHand =
  "The keys are lost. Generate a new private key and webhook secret in the GitHub App's settings and create the Secret manually (docs/reference/git-hosts.md#the-github-app), " +
  "or delete the GitHub App and run setup again.";

const keepsAsking = "Nothing is lost yet: the page in your browser retries every few seconds. Press Ctrl-C to cancel.";

/** The Secret's other keys: `run` reads each as a variable. */
function variablesOf({ gheHost, gitHubApiUrl }: Settings): Readonly<Record<string, string>> {
  return { ...(gheHost !== "" && { GHE_HOST: gheHost }), ...(gitHubApiUrl !== "" && { GITHUB_API_URL: gitHubApiUrl }) };
}

function nextSteps(
  { name, url, webhookSecret }: RegisteredApp,
  installUrl: string,
  { settings, secret, remedies }: Registering,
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
    `${oneLine(name)} is registered (${url}), and its keys are in Secret ${secret.name}. Next steps:`,
    ...steps.map((it, index) => `  ${index + 1}. ${it}`),
    ...(publicUrl === "" && settings.appExtras.includes("checks") ? [failingHooks] : []),
    `If Signalman is already running in namespace ${namespace}, it loads the keys automatically within two minutes.`,
    "",
  ].join("\n");
}

const failingHooks =
  'GitHub will list the GitHub App\'s webhooks as failed. Keep them enabled: Signalman reads "Re-run" requests from that list.';

const again = "Run setup again. If this attempt created a GitHub App, delete it on GitHub.";

function problemOf(error: unknown): string {
  const { name } = error as { name?: unknown };
  if (name === "TimeoutError") return `the browser did not return from GitHub within ${formatDuration(setupMs)}. ${again}`;
  if (name === "AbortError") return `canceled before the browser returned from GitHub. ${again}`;
  return clusterProblem(error);
}
