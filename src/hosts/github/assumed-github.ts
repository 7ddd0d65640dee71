import { internalHeaders } from "./paced-fetch.ts";

/** The login of the assumed App: comments are found by author and marker. */
export const assumedBotLogin = "signalman[bot]";

interface Entry {
  readonly id: number;
  readonly [field: string]: unknown;
}

/**
 * Entries that are created with POST and can be listed. The path and the body identify an entry's list. The path patterns capture
 * the repository and, as `of`, the list's parent. `entryPath` is the path for editing an entry.
 */
interface Collection {
  readonly postPath: RegExp;
  readonly listPath: RegExp;
  readonly entryPath?: RegExp;
  /** The field of an entry's body that names its list: the SHA, if the path has none. */
  readonly listedBy?: string;
  readonly newestFirst: boolean;
  /** The field of the answer that holds the list; absent: the list is the answer. */
  readonly field?: string;
}

const collections: Readonly<Record<string, Collection>> = {
  statuses: {
    postPath: /\/repos\/([^/]+\/[^/]+)\/statuses\/(?<of>[0-9a-f]+)$/,
    listPath: /\/repos\/([^/]+\/[^/]+)\/commits\/(?<of>[0-9a-f]+)\/status$/,
    newestFirst: true,
    field: "statuses",
  },
  comments: {
    postPath: /\/repos\/([^/]+\/[^/]+)\/issues\/(?<of>\d+)\/comments$/,
    listPath: /\/repos\/([^/]+\/[^/]+)\/issues\/(?<of>\d+)\/comments$/,
    entryPath: /\/repos\/[^/]+\/[^/]+\/issues\/comments\/(\d+)$/,
    newestFirst: false,
  },
  checkRuns: {
    postPath: /\/repos\/([^/]+\/[^/]+)\/check-runs$/,
    listPath: /\/repos\/([^/]+\/[^/]+)\/commits\/(?<of>[0-9a-f]+)\/check-runs$/,
    entryPath: /\/repos\/[^/]+\/[^/]+\/check-runs\/(\d+)$/,
    listedBy: "head_sha",
    newestFirst: true,
    field: "check_runs",
  },
  deployments: {
    postPath: /\/repos\/([^/]+\/[^/]+)\/deployments$/,
    listPath: /\/repos\/([^/]+\/[^/]+)\/deployments$/,
    newestFirst: true,
  },
  deploymentStatuses: {
    postPath: /\/repos\/([^/]+\/[^/]+)\/deployments\/(?<of>\d+)\/statuses$/,
    listPath: /\/repos\/([^/]+\/[^/]+)\/deployments\/(?<of>\d+)\/statuses$/,
    newestFirst: true,
  },
};
/** `repository_dispatch`: nothing is kept of it. */
const dispatchesPath = /\/repos\/[^/]+\/[^/]+\/dispatches$/;

/** GitHub as `replay` and `render` assume it: every write succeeds, ids are invented, lists hold what was written before. */
export class AssumedGitHub {
  /** "statuses owner/name sha", "comments owner/name number", … → entries, oldest first. Bounded by what one replay writes. */
  readonly #lists = new Map<string, Entry[]>();
  #lastId = 0;

  /** Octokit's `request.fetch`. */
  readonly fetch = async (input: string | URL | Request, init: RequestInit = {}): Promise<Response> => {
    const url = typeof input === "string" ? input : input instanceof URL ? input.href : input.url;
    const method = init.method ?? "GET";
    const body: unknown = typeof init.body === "string" && init.body !== "" ? JSON.parse(init.body) : null;
    const { status, answer } = this.#answer(method, new URL(url), body as Record<string, unknown> | null);
    return new Response(answer === null ? null : JSON.stringify(answer), {
      status,
      headers: { "content-type": "application/json; charset=utf-8" },
    });
  };

  #answer(method: string, url: URL, body: Record<string, unknown> | null): { status: number; answer: unknown } {
    const path = url.pathname;
    if (dispatchesPath.test(path)) return { status: 204, answer: null };
    for (const [kind, collection] of Object.entries(collections)) {
      const { postPath, listPath, entryPath, newestFirst, field } = collection;
      const post = method === "POST" ? postPath.exec(path) : null;
      if (post !== null) return { status: 201, answer: this.#add(listOf({ kind, collection, match: post, body }), body ?? {}) };
      const edited = method === "PATCH" ? entryPath?.exec(path) : null;
      if (edited) return { status: 200, answer: this.#edit(Number(edited[1]), body ?? {}) };
      const listed = method === "GET" ? listPath.exec(path) : null;
      if (listed === null) continue;
      const page = this.#page(listOf({ kind, collection, match: listed, body: null }), url).filter((it) => isAsked(it, url));
      const entries = newestFirst ? page.toReversed() : page;
      return { status: 200, answer: field === undefined ? entries : { total_count: entries.length, [field]: entries } };
    }
    return { status: 200, answer: {} };
  }

  #add(list: string, fields: Record<string, unknown>): Entry {
    this.#lastId += 1;
    const entry = {
      ...fields,
      id: this.#lastId,
      user: { login: assumedBotLogin, type: "Bot" },
      app: { slug: "signalman" },
      creator: { login: assumedBotLogin },
    };
    this.#lists.set(list, [...(this.#lists.get(list) ?? []), entry]);
    return entry;
  }

  #edit(id: number, fields: Record<string, unknown>): Entry | null {
    for (const [list, entries] of this.#lists) {
      const index = entries.findIndex((it) => it.id === id);
      const entry = entries[index];
      if (entry === undefined) continue;
      const edited = { ...entry, ...fields };
      this.#lists.set(list, entries.with(index, edited));
      return edited;
    }
    return null;
  }

  /** One page holds all that a replay writes; later pages are empty. */
  #page(list: string, url: URL): readonly Entry[] {
    return Number(url.searchParams.get("page") ?? "1") > 1 ? [] : (this.#lists.get(list) ?? []);
  }
}

function listOf({
  kind,
  collection,
  match,
  body,
}: {
  kind: string;
  collection: Collection;
  match: RegExpExecArray;
  body: Record<string, unknown> | null;
}): string {
  const named = collection.listedBy === undefined || body === null ? match.groups?.["of"] : body[collection.listedBy];
  return `${kind} ${match[1]} ${typeof named === "string" ? named : ""}`;
}

/** True if the entry passes the filters in the list's query. */
function isAsked(entry: Entry, { searchParams }: URL): boolean {
  const asked = { sha: entry["ref"], environment: entry["environment"], task: entry["task"], check_name: entry["name"] };
  return Object.entries(asked).every(([name, value]) => !searchParams.has(name) || searchParams.get(name) === value);
}

/** Headers as they are shown: lower case, secrets masked. */
export function shownHeaders(headers: RequestInit["headers"]): Record<string, string> {
  const shown: Record<string, string> = {};
  for (const [name, value] of new Headers(headers))
    if (!internalHeaders.includes(name)) shown[name] = name === "authorization" ? "***" : value;
  return shown;
}
