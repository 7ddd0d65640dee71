import { useEffect, useState } from "preact/hooks";

const pollIntervalMs = 2_000;
const requestTimeoutMs = 12_000;

export interface PollState<Data> {
  /** The last response; null before the first. It is from an earlier URL if `url` differs from the one that was passed. */
  readonly data: Data | null;
  readonly url: string;
  /** When that response arrived. */
  readonly receivedMs: number;
  /** Why the last request failed, with the remedy; "" if it succeeded. */
  readonly failure: string;
}

/** Polls the board's server while the page is visible. Each request causes a render, which keeps "3 min ago" up to date. */
export function usePolling<Data>(url: string): PollState<Data> {
  const [state, setState] = useState<PollState<Data>>({ data: null, url: "", receivedMs: 0, failure: "" });
  useEffect(() => {
    const cleanup = new AbortController();
    const poll = async () => {
      while (!cleanup.signal.aborted) {
        const result = await fetchJson(url, cleanup.signal);
        if (cleanup.signal.aborted) return;
        if ("failure" in result) setState((before) => ({ ...before, ...result }));
        else setState({ data: result.data as Data, url, receivedMs: Date.now(), failure: "" });
        await waitForNextPoll(cleanup.signal);
      }
    };
    void poll();
    return () => cleanup.abort();
  }, [url]);
  return state;
}

async function fetchJson(url: string, signal: AbortSignal): Promise<{ data: unknown } | { failure: string }> {
  try {
    // A proxy whose login has expired redirects to another site, which this page may not fetch.
    const response = await fetch(url, {
      signal: AbortSignal.any([signal, AbortSignal.timeout(requestTimeoutMs)]),
      redirect: "manual",
    });
    const { ok, status, type, headers } = response;
    if (ok && headers.get("content-type")?.includes("json") === true) return { data: (await response.json()) as unknown };
    if (ok || type === "opaqueredirect" || status === 401 || status === 403)
      return { failure: "A proxy in front of the board rejected the request. Reload the page to log in again." };
    return { failure: `The board returned HTTP ${status}. Check that "signalman board" is running, and see its log.` };
  } catch {
    return { failure: 'The board is not responding. Check your connection and that "signalman board" is still running.' };
  }
}

/** Resolves after the poll interval. In a hidden tab, it resolves as soon as the tab is shown again. */
function waitForNextPoll(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const resume = () => {
      if (document.hidden) return;
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", resume);
      resolve();
    };
    const timer = setTimeout(resume, pollIntervalMs);
    document.addEventListener("visibilitychange", resume, { signal });
  });
}
