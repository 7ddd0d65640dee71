import { escapeHtml } from "./escape-html.ts";

/** A page of `setup`. It has no scripts and no external resources. */
export interface SetupPage {
  readonly status: number;
  readonly title: string;
  /** HTML. */
  readonly body: string;
  /** Set if the browser should reload the page automatically. */
  readonly reloads?: true;
}

/** The page with the form that posts the manifest to `registerUrl`. Only a browser that is logged in to GitHub can post it. */
export function buildStartPage(registerUrl: string, manifest: Readonly<Record<string, unknown>>): SetupPage {
  const permissions = Object.entries(manifest["default_permissions"] as Readonly<Record<string, string>>);
  const rows = permissions.map(([name, level]) => `<li>${escapeHtml(name)}: ${escapeHtml(level)}</li>`);
  const { host } = new URL(registerUrl);
  return {
    status: 200,
    title: "Create Signalman's GitHub App",
    body:
      `<p>The GitHub App requests these permissions on the repositories where you install it:</p><ul>${rows.join("")}</ul>` +
      `<form method="post" action="${escapeHtml(registerUrl)}">` +
      `<input type="hidden" name="manifest" value="${escapeHtml(JSON.stringify(manifest))}">` +
      `<button>Continue to ${escapeHtml(host)}</button></form>`,
  };
}

export function buildDonePage({ name, installUrl }: { readonly name: string; readonly installUrl: string }): SetupPage {
  return {
    status: 200,
    title: `${name} is registered, and its keys are stored`,
    body: `<p><a href="${escapeHtml(installUrl)}">Install it on your repositories</a>. See the terminal for the next steps.</p>`,
  };
}

/** `text` describes the error in one or two sentences. */
export function buildErrorPage(status: number, text: string): SetupPage {
  return { status, title: "Setup failed", body: `<p>${escapeHtml(text)}</p>` };
}

/** The page for a transient error. */
export function buildRetryPage(problem: string): SetupPage {
  const body = `<p>${escapeHtml(problem)}</p><p>Keep this page open. It retries every few seconds.</p>`;
  return { status: 503, title: "Setup is not complete yet", body, reloads: true };
}

/** A reload may arrive while the previous attempt is still running. If that attempt fails, this page must trigger the retry. */
export const busyPage: SetupPage = {
  ...buildErrorPage(409, "A registration is already being processed. See the terminal for the result."),
  reloads: true,
};

export function renderSetupPage({ title, body, reloads }: SetupPage): string {
  const refresh = reloads === true ? '<meta http-equiv="refresh" content="3">' : "";
  const head = `<meta charset="utf-8">${refresh}<title>${escapeHtml(title)}</title>`;
  return `<!DOCTYPE html><html lang="en"><head>${head}</head><body><h1>${escapeHtml(title)}</h1>${body}</body></html>\n`;
}
