/** A parsed Octokit request. */
export interface Call {
  readonly method: string;
  readonly path: string;
  readonly query: URLSearchParams;
  readonly body: Readonly<Record<string, unknown>>;
}

/** A response. Header names are lowercase. */
export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly data: unknown;
}

/** Sends a request to GitHub. Rejects if no response comes. */
export type Ask = (call: Call) => Promise<Answer>;

/** When a write took effect, and who sent it (ledger.ts). */
export interface Happening {
  readonly ms: number;
  readonly sinceMs: number;
  readonly process: number;
  readonly isLate: boolean;
}

export function answer(status: number, data: unknown, headers: Readonly<Record<string, string>> = {}): Answer {
  return { status, headers, data };
}

/** The requested page. */
export function pageOf<Entry>(entries: readonly Entry[], query: URLSearchParams): readonly Entry[] {
  const perPage = Number(query.get("per_page") ?? "30");
  const page = Number(query.get("page") ?? "1");
  return entries.slice((page - 1) * perPage, page * perPage);
}
