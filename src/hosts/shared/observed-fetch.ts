import type { Fetch } from "../../http/guarded-fetch.ts";

/** A write to a git host. `status` is null if there was no response. */
export interface HostWrite {
  readonly method: string;
  readonly url: string;
  readonly headers: RequestInit["headers"];
  readonly body: string;
  readonly status: number | null;
}

/** Calls `onWrite` for every write that was sent. Skips queries, and requests for installation tokens, which return a secret. */
export function observeWrites(fetch: Fetch, onWrite: (write: HostWrite) => void): Fetch {
  return async (input, init = {}) => {
    const url = typeof input === "string" ? input : input instanceof URL ? input.href : input.url;
    const { method = "GET", headers, body } = init;
    const isWrite = method !== "GET" && !url.endsWith("/graphql") && !url.endsWith("/access_tokens");
    const report = (status: number | null) => {
      if (isWrite) onWrite({ method, url, headers, body: typeof body === "string" ? body : "", status });
    };
    try {
      const response = await fetch(input, init);
      report(response.status);
      return response;
    } catch (error) {
      report(null);
      throw error;
    }
  };
}
