import { limits } from "../../core/limits.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";

/** A `fetch` for repeated reads. It uses ETags, so unchanged answers do not count against GitHub's limit (github-facts §1.7). */
export function pollingFetch(fetch: Fetch): Fetch {
  const answers = new Map<string, { readonly headers: Headers; readonly body: string }>();
  return async (input, init = {}) => {
    const { url } = new Request(input);
    const known = answers.get(url);
    const headers = new Headers(init.headers);
    if (known !== undefined) headers.set("if-none-match", known.headers.get("etag") ?? "");
    const timeout = AbortSignal.timeout(limits.gitHubRequestMs);
    const response = await fetch(input, { ...init, headers, signal: AbortSignal.any([init.signal ?? timeout, timeout]) });
    if (response.status === 304 && known !== undefined) return new Response(known.body, known);
    if (response.status !== 200 || !response.headers.has("etag")) return response;
    const answer = { headers: response.headers, body: await response.text() };
    // A body that was cut off throws here, so that it is read again.
    if (answer.body.startsWith("{")) JSON.parse(answer.body);
    answers.set(url, answer);
    return new Response(answer.body, answer);
  };
}
