import { randomBytes, timingSafeEqual } from "node:crypto";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { closeServer, listen, getServerUrl } from "../../http/listening.ts";
import { busyPage, renderSetupPage, type SetupPage, buildErrorPage, buildStartPage } from "./pages.ts";

export interface RegistrationResult {
  readonly page: SetupPage;
  readonly outcome: "done" | "failed" | "again";
}

interface Signals {
  readonly cancelled: AbortSignal;
  /** Aborts only the wait for the code. */
  readonly expired: AbortSignal;
}

export interface RegistrationOptions {
  readonly port: number;
  /** GitHub's page on which Apps are registered. */
  readonly gitHubPage: string;
  readonly buildManifest: (redirectUrl: string) => Readonly<Record<string, unknown>>;
  /** Called with the URL of the start page, once the server listens. */
  readonly onReady: (url: string) => void;
  /** Called with GitHub's code. After the outcome "again", it is called again on each reload. The returned page is shown. */
  readonly complete: (code: string) => Promise<RegistrationResult>;
  /** Called if the user cancels while `complete` runs. `complete` is not interrupted. */
  readonly onLateCancel: () => void;
}

/**
 * Serves the page from which the user posts the manifest to GitHub, and receives the code from GitHub's redirect. Resolves with
 * whether `complete` succeeded. Rejects if the port is unavailable, or with a signal's reason if that is aborted before the code
 * arrives. After that, the App exists.
 *
 * - The page is on 127.0.0.1, at a path that only the terminal shows, so other local users cannot start the flow.
 * - The redirect must carry the `state` from that page, so another site cannot inject its own App.
 * - Requests with another host name are rejected (DNS rebinding).
 * - Only one code is accepted.
 */
export async function runRegistration(options: RegistrationOptions, { cancelled, expired }: Signals): Promise<boolean> {
  const ended = Promise.withResolvers<boolean>();
  const state = randomBytes(32).toString("base64url");
  const secretPath = `/${randomBytes(16).toString("base64url")}`;
  let base = "";
  let acceptedCode = "";
  let isCompleting = false;
  const handleRequest = async (request: IncomingMessage): Promise<SetupPage> => {
    const url = URL.parse(request.url ?? "", base);
    if (request.headers.host !== new URL(base).host) return buildErrorPage(421, `Wrong host name. Use ${base}.`);
    if (request.method !== "GET" || url === null) return buildErrorPage(405, "Only GET requests are allowed.");
    if (url.pathname === secretPath)
      return buildStartPage(`${options.gitHubPage}?state=${state}`, options.buildManifest(`${base}/registered`));
    if (url.pathname !== "/registered") return buildErrorPage(404, "Open the URL shown in the terminal.");
    const code = url.searchParams.get("code") ?? "";
    if (!isTimingSafeEqual(url.searchParams.get("state") ?? "", state)) {
      return buildErrorPage(
        403,
        "This request does not belong to the running setup. Start again from the URL shown in the terminal.",
      );
    }
    if (!/^[\w-]{1,200}$/.test(code))
      return buildErrorPage(400, "GitHub sent no code. Start again from the URL shown in the terminal.");
    if (isCompleting || (acceptedCode !== "" && acceptedCode !== code)) return busyPage;
    acceptedCode = code;
    isCompleting = true;
    const { page, outcome } = await options.complete(code);
    if (outcome === "again" && !cancelled.aborted) isCompleting = false;
    else ended.resolve(outcome === "done");
    return page;
  };
  const server = createServer((request, response) => {
    request.resume();
    handleRequest(request).then((page) => sendPage(response, { page, gitHubPage: options.gitHubPage }), ended.reject);
  });
  const onAbort = () => {
    const { reason } = (cancelled.aborted ? cancelled : expired) as { reason: unknown };
    if (acceptedCode === "") ended.reject(reason instanceof Error ? reason : new Error("ended"));
    else if (cancelled.aborted && isCompleting) options.onLateCancel();
    else if (cancelled.aborted) ended.resolve(false);
  };
  await listen(server, { host: "127.0.0.1", port: options.port }).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    throw new Error(`port ${options.port} of 127.0.0.1 is in use. Choose another with --port; 0 picks a free port`, {
      cause: error,
    });
  });
  base = getServerUrl(server);
  for (const it of [cancelled, expired]) it.addEventListener("abort", onAbort, { once: true });
  try {
    if (cancelled.aborted) onAbort();
    else options.onReady(`${base}${secretPath}`);
    return await ended.promise;
  } finally {
    for (const it of [cancelled, expired]) it.removeEventListener("abort", onAbort);
    await closeServer(server);
  }
}

function isTimingSafeEqual(one: string, other: string): boolean {
  return Buffer.byteLength(one) === Buffer.byteLength(other) && timingSafeEqual(Buffer.from(one), Buffer.from(other));
}

function sendPage(response: ServerResponse, { page, gitHubPage }: { page: SetupPage; gitHubPage: string }): void {
  // `form-action` also applies to redirects after the form, and GitHub redirects back here.
  const policy = `default-src 'none'; form-action 'self' ${new URL(gitHubPage).origin}; frame-ancestors 'none'; base-uri 'none'`;
  response.writeHead(page.status, {
    "content-type": "text/html; charset=utf-8",
    "content-security-policy": policy,
    "cache-control": "no-store",
    "referrer-policy": "no-referrer",
    "x-content-type-options": "nosniff",
  });
  response.end(renderSetupPage(page));
}
