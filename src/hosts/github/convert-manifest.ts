import { limits } from "../../core/limits.ts";
import { classifyGitHubError } from "./failure.ts";
import { newOctokit } from "./new-octokit.ts";
import type { AnonymousAccess } from "./reach-github.ts";
import { getOctokitStatus } from "./error-status.ts";

/** A GitHub App's details, which GitHub returns only once, at registration. */
export interface RegisteredApp {
  readonly id: number;
  readonly name: string;
  /** https://github.com/apps/signalman */
  readonly url: string;
  /** PEM. */
  readonly privateKey: string;
  /** "" if the App has no webhook. */
  readonly webhookSecret: string;
}

/** GitHub did not respond, or the error is unrelated to the code. The code may still be unused. */
export class TransientError extends Error {
  override readonly name = "TransientError";
}

/**
 * Exchanges a manifest code for the App (POST /app-manifests/{code}/conversions). This works only once, and GitHub never returns
 * the keys again. Error messages contain neither the code nor the keys. The caller cannot abort, because the App already exists.
 */
export async function convertManifest(code: string, access: AnonymousAccess): Promise<RegisteredApp> {
  const octokit = await newOctokit({ baseUrl: access.apiUrl, fetch: access.fetch });
  const signal = AbortSignal.timeout(limits.gitHubRequestMs);
  let data;
  try {
    ({ data } = await octokit.rest.apps.createFromManifest({ code, request: { signal, redirect: "error" } }));
  } catch (error) {
    if (getOctokitStatus(error) === 404)
      throw new Error("GitHub rejected the code: it was already used or is more than an hour old", { cause: error });
    const { kind, reason } = classifyGitHubError(error, access.now());
    throw new (kind === "refused" ? Error : TransientError)(reason.replaceAll(code, "***"), { cause: error });
  }
  const { id, name, html_url: url, pem: privateKey, webhook_secret: webhookSecret } = data;
  const isApp = Number.isSafeInteger(id) && id > 0 && typeof privateKey === "string" && privateKey.includes("PRIVATE KEY-----");
  if (!isApp || !URL.canParse(url)) throw new Error("GitHub's response does not contain a GitHub App and its private key");
  return { id, name, url, privateKey, webhookSecret: webhookSecret ?? "" };
}
