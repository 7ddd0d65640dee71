import { limits } from "../../core/limits.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";

/**
 * A `fetch` for repeated reads. It uses ETags, so unchanged responses do not count against GitHub's limit (github-facts §1.7).
 */
export function createPollingFetch(fetch: Fetch): Fetch {
  const cache = new Map<string, { readonly headers: Headers; readonly body: string }>();
  return async (input, init = {}) => {
    const { url } = new Request(input);
    const cached = cache.get(url);
    const headers = new Headers(init.headers);
    if (cached !== undefined) headers.set("if-none-match", cached.headers.get("etag") ?? "");
    const timeout = AbortSignal.timeout(limits.gitHubRequestMs);
    const response = await fetch(input, { ...init, headers, signal: AbortSignal.any([init.signal ?? timeout, timeout]) });
    if (response.status === 304 && cached !== undefined) return new Response(cached.body, cached);
    if (response.status !== 200 || !response.headers.has("etag")) return response;
    const entry = { headers: response.headers, body: await response.text() };
    // A body that was cut off throws here, so that it is read again.
    if (entry.body.startsWith("{")) JSON.parse(entry.body);
    cache.set(url, entry);
    return new Response(entry.body, entry);
  };
}
