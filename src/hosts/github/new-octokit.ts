import type { Octokit } from "@octokit/rest";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { withApiVersion } from "./versioned-fetch.ts";

/** A client for the REST API at `baseUrl`, and for the GraphQL API of the same server. The library is loaded on first use. */
export async function newOctokit({ baseUrl, fetch, token }: { baseUrl: string; fetch: Fetch; token?: string }): Promise<Octokit> {
  const { Octokit } = await import("@octokit/rest");
  return new Octokit({ auth: token, baseUrl, request: { fetch: withApiVersion(fetch) }, log: silentOctokitLog });
}

/** Octokit logs requests and deprecations to the console. Signalman logs its own requests, with their outcome. */
const noop = () => {};
export const silentOctokitLog = { debug: noop, info: noop, warn: noop, error: noop };
