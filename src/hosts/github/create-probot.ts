import type { Probot } from "probot";
import type { Fetch } from "../../http/guarded-fetch.ts";
import type { Log } from "../../telemetry/log.ts";
import { withApiVersion } from "./versioned-fetch.ts";

export interface CreateProbotOptions {
  readonly appId: number;
  /** PEM. */
  readonly privateKey: string;
  /** "" if no webhooks are received. */
  readonly webhookSecret: string;
  /** The base URL of the REST API. */
  readonly baseUrl: string;
  readonly fetch: Fetch;
  readonly log: Log;
}

/** Creates a GitHub App that is ready for requests. Probot is loaded only if an App is used. */
export async function createProbot(options: CreateProbotOptions): Promise<Probot> {
  const { appId, privateKey, webhookSecret, baseUrl, fetch, log } = options;
  const { Probot, ProbotOctokit } = await import("probot");
  const request = { fetch: withApiVersion(fetch) };
  const probot = new Probot({
    appId,
    privateKey,
    ...(webhookSecret === "" ? {} : { secret: webhookSecret }),
    baseUrl,
    // core/delivery handles retries and rate limits. The retry plugin would repeat a POST whose response was lost.
    Octokit: ProbotOctokit.defaults((defaults: object) => ({
      ...defaults,
      retry: { enabled: false },
      throttle: { enabled: false },
      request,
    })),
    // Probot logs each error three times, with the webhook's body, signed or not. `listenToHooks` logs the errors instead.
    log: log.child({}, { level: "fatal" }),
    request,
  });
  await probot.ready();
  return probot;
}
