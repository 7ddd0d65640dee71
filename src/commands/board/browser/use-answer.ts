import { useEffect, useState } from "preact/hooks";

const askEveryMs = 2_000;
const patienceMs = 12_000;

export interface Asked<Answer> {
  /** The last answer; null before the first. It belongs to an earlier question if `question` is not the one that was passed. */
  readonly answer: Answer | null;
  readonly question: string;
  /** When that answer came. */
  readonly answeredMs: number;
  /** Why the last request brought no answer, with the remedy; "" if it did. */
  readonly failure: string;
}

/** Asks the board's server again and again while the page is visible. Each request redraws, which keeps "3 min ago" true. */
export function useAnswer<Answer>(question: string): Asked<Answer> {
  const [asked, setAsked] = useState<Asked<Answer>>({ answer: null, question: "", answeredMs: 0, failure: "" });
  useEffect(() => {
    const over = new AbortController();
    const follow = async () => {
      while (!over.signal.aborted) {
        const result = await ask(question, over.signal);
        if (over.signal.aborted) return;
        if ("failure" in result) setAsked((before) => ({ ...before, ...result }));
        else setAsked({ answer: result.answer as Answer, question, answeredMs: Date.now(), failure: "" });
        await nextTurn(over.signal);
      }
    };
    void follow();
    return () => over.abort();
  }, [question]);
  return asked;
}

async function ask(question: string, signal: AbortSignal): Promise<{ answer: unknown } | { failure: string }> {
  try {
    // A proxy whose login has expired redirects to another site, which this page may not ask.
    const response = await fetch(question, {
      signal: AbortSignal.any([signal, AbortSignal.timeout(patienceMs)]),
      redirect: "manual",
    });
    const { ok, status, type, headers } = response;
    if (ok && headers.get("content-type")?.includes("json") === true) return { answer: (await response.json()) as unknown };
    if (ok || type === "opaqueredirect" || status === 401 || status === 403)
      return { failure: "A proxy in front of the board rejected the request. Reload the page to log in again." };
    return { failure: `The board returned HTTP ${status}. Check that "signalman board" is running, and see its log.` };
  } catch {
    return { failure: 'The board is not responding. Check your connection and that "signalman board" is still running.' };
  }
}

/** Resolves after the pause. In a hidden tab it resolves only when the tab is shown again, and then at once. */
function nextTurn(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const turn = () => {
      if (document.hidden) return;
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", turn);
      resolve();
    };
    const timer = setTimeout(turn, askEveryMs);
    document.addEventListener("visibilitychange", turn, { signal });
  });
}
