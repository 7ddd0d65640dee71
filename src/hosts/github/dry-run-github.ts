import { toName, toObject, parseJson } from "../../core/fleet/raw-value.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { internalHeaders } from "./throttled-fetch.ts";

/** The login of the fake App. It is needed because comments are found by author and marker. */
export const dryRunBotLogin = "signalman[bot]";

type Fields = Record<string, unknown>;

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
  /** The field of the response that holds the list. If absent, the response is the list itself. */
  readonly field?: string;
}

const collections: Readonly<Record<string, Collection>> = {
  statuses: {
    postPath: /\/repos\/([^/]+\/[^/]+)\/statuses\/(?<of>[0-9a-f]+)$/,
    listPath: /\/repos\/([^/]+\/[^/]+)\/commits\/(?<of>[0-9a-f]+)\/statuses$/,
    newestFirst: true,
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
/** The path of `repository_dispatch` requests, which are not stored. */
const dispatchesPath = /\/repos\/[^/]+\/[^/]+\/dispatches$/;

/** A fake GitHub for `replay` and `render`: every write succeeds, ids are generated, and lists return what was written before. */
export class DryRunGitHub {
  /** "statuses owner/name sha", "comments owner/name number", … → entries, oldest first. Bounded by what one replay writes. */
  readonly #lists = new Map<string, readonly Fields[]>();
  /** An entry's id is its index here, plus 1. */
  readonly #entries: Fields[] = [];

  /** Octokit's `request.fetch`. */
  readonly fetch: Fetch = async (input, init = {}) => {
    const url = new URL(input instanceof Request ? input.url : input);
    const path = url.pathname;
    const { method = "GET" } = init;
    const body = toObject(typeof init.body === "string" ? parseJson(init.body) : null);
    if (dispatchesPath.test(path)) return new Response(null, { status: 204 });
    for (const [kind, { postPath, listPath, entryPath, listedBy, newestFirst, field }] of Object.entries(collections)) {
      const edited = method === "PATCH" ? entryPath?.exec(path) : null;
      if (edited) return Response.json(Object.assign(this.#entries[Number(edited[1]) - 1] ?? {}, body));
      const match = (method === "POST" ? postPath : listPath).exec(path);
      if (match === null) continue;
      const parent = match.groups?.["of"] ?? toName(listedBy && body[listedBy]);
      const list = `${kind} ${match[1]} ${parent}`;
      if (method === "POST") return Response.json(this.#add(list, body), { status: 201 });
      const page = this.#page(list, url).filter((it) => matchesQuery(it, url));
      const entries = newestFirst ? page.toReversed() : page;
      return Response.json(field === undefined ? entries : { total_count: entries.length, [field]: entries });
    }
    return Response.json({});
  };

  #add(list: string, fields: Fields): Fields {
    const entry = {
      ...fields,
      id: this.#entries.length + 1,
      user: { login: dryRunBotLogin, type: "Bot" },
      app: { slug: "signalman" },
      creator: { login: dryRunBotLogin },
    };
    this.#entries.push(entry);
    this.#lists.set(list, [...(this.#lists.get(list) ?? []), entry]);
    return entry;
  }

  /** One page holds all that a replay writes; later pages are empty. */
  #page(list: string, url: URL): readonly Fields[] {
    return Number(url.searchParams.get("page") ?? "1") > 1 ? [] : (this.#lists.get(list) ?? []);
  }
}

/** True if the entry passes the filters in the list's query. */
function matchesQuery(entry: Fields, { searchParams }: URL): boolean {
  const filters = { sha: entry["ref"], environment: entry["environment"], task: entry["task"], check_name: entry["name"] };
  return Object.entries(filters).every(([name, value]) => !searchParams.has(name) || searchParams.get(name) === value);
}

/** Headers for display: names in lower case, secrets masked. */
export function maskRequestHeaders(headers: RequestInit["headers"]): Record<string, string> {
  const masked: Record<string, string> = {};
  for (const [name, value] of new Headers(headers))
    if (!internalHeaders.includes(name)) masked[name] = name === "authorization" ? "***" : value;
  return masked;
}
