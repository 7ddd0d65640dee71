import type { Fetch } from "../../http/guarded-fetch.ts";
import type { RestAdapter } from "./rest-host.ts";

/** A fake server that accepts every write and generates its id. It stores what one replay writes. */
export class DryRunServer {
  /** An entry's id is its index in the list, plus 1. */
  readonly #entries: { readonly path: string; readonly fields: Record<string, unknown> }[] = [];

  createFetch(adapter: RestAdapter): Fetch {
    return async (input, init) => {
      const request = new Request(input, init);
      const url = new URL(request.url);
      const path = url.pathname;
      if (request.method === "GET") {
        const isLaterPage = Number(url.searchParams.get("page")) > 1;
        return Response.json(adapter.fakeResponse(url, (to) => (isLaterPage ? [] : this.#listPosted(to))));
      }
      const id = request.method === "POST" ? this.#entries.push({ path, fields: {} }) : Number(path.split("/").at(-1));
      return Response.json(Object.assign(this.#entries[id - 1]?.fields ?? {}, JSON.parse(init?.body as string), { id }));
    };
  }

  #listPosted(path: string): readonly Record<string, unknown>[] {
    return this.#entries.flatMap((it) => (it.path === path ? [it.fields] : [])).reverse();
  }
}
