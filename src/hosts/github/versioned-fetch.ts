import type { Fetch } from "../../http/guarded-fetch.ts";

/** The REST API version that the code was written for. Without the header, GitHub chooses a version (github-facts §1.12). */
const apiVersion = "2022-11-28";

/** A `fetch` that adds GitHub's API version header to each request. */
export function withApiVersion(fetch: Fetch): Fetch {
  return async (input, init = {}) => {
    const headers = { ...Object.fromEntries(new Headers(init.headers)), "x-github-api-version": apiVersion };
    return await fetch(input, { ...init, headers });
  };
}
