import type { IncomingMessage, ServerResponse } from "node:http";
import { pageHeaders } from "../../src/http/page-headers.ts";
import { startHttpFace } from "../faces/http-face.ts";
import type { DemoAct } from "./demo-acts.ts";
import type { DemoView } from "./demo-view.ts";
import { type Asset, loadPageAssets } from "./page-assets.ts";

export interface PageServerOptions {
  /** 0 picks a free port. */
  readonly port: number;
  /** Returns the page's current content. */
  readonly view: () => DemoView;
  /** The actions, by name. They run one at a time. */
  readonly acts: ReadonlyMap<string, DemoAct>;
  /** Called when the user presses a button, and so takes over from the story. */
  readonly onAct: () => void;
}

export interface PageServer {
  readonly url: string;
  /** Schedules an update for all open pages. */
  changed(): void;
  /** The number of connected browsers. */
  readonly viewers: number;
  close(): Promise<void>;
}

const securityHeaders = { ...pageHeaders, "cross-origin-opener-policy": "same-origin", "cache-control": "no-store" };

/** About ten updates a second are enough for a viewer, and Fleet writes in bursts. */
const sendEveryMs = 100;
/** More browsers than this on one demo indicate a mistake. */
const viewersMax = 20;

/** Serves the demo on 127.0.0.1: the page's files, the state as server-sent events at `/events`, and actions at `/acts/NAME`. */
export async function startPageServer(options: PageServerOptions): Promise<PageServer> {
  const server = new Server(options, await loadPageAssets());
  const { port } = options;
  const face = await startHttpFace((request, response) => server.answer(request, response), { port }).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    throw new Error(`Port ${port} is already in use. Pass --port=0 to use a free port.`, { cause: error });
  });
  server.host = new URL(face.url).host;
  return {
    url: face.url,
    changed: () => server.changed(),
    get viewers() {
      return server.viewers.size;
    },
    close: async () => {
      server.close();
      await face.close();
    },
  };
}

class Server {
  host = "";
  readonly viewers = new Set<ServerResponse>();
  readonly #options: PageServerOptions;
  readonly #assets: ReadonlyMap<string, Asset>;
  #timer: NodeJS.Timeout | null = null;
  #acting: Promise<unknown> = Promise.resolve();

  constructor(options: PageServerOptions, assets: ReadonlyMap<string, Asset>) {
    this.#options = options;
    this.#assets = assets;
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    for (const [name, value] of Object.entries(securityHeaders)) response.setHeader(name, value);
    const { method = "", url: path = "", headers } = request;
    // Another host name may belong to another site (DNS rebinding), whose pages must not read or act here.
    if (headers.host !== this.host) return end(response, 421, "Open this page at the URL that the demo printed.");
    const asset = this.#assets.get(path);
    if (method === "GET" && asset !== undefined) {
      response.writeHead(200, { "content-type": asset.contentType }).end(asset.text);
    } else if (method === "GET" && path === "/events") this.#follow(response);
    else if (method === "POST" && path.startsWith("/acts/")) await this.#act(request, response);
    else end(response, 404, "Not found.");
  }

  changed(): void {
    if (this.viewers.size === 0) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      const event = this.#event();
      for (const viewer of this.viewers) viewer.write(event);
    }, sendEveryMs);
  }

  close(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    for (const viewer of this.viewers) viewer.end();
  }

  async #act(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { url = "", headers } = request;
    if (headers.origin !== `http://${this.host}`) return end(response, 403, "Actions are accepted only from the demo page.");
    const act = this.#options.acts.get(url.slice("/acts/".length));
    if (act === undefined) return end(response, 404, "Unknown action.");
    this.#options.onAct();
    // 204 means done. 200 means that the request is valid but not possible now; the body has the reason for the user.
    const acting = this.#acting.then(act);
    this.#acting = acting.catch(() => {}); // this request gets the error; the next action still runs
    try {
      await acting;
      end(response, 204, "");
    } catch (error) {
      end(response, 200, error instanceof Error ? error.message : String(error));
    }
    this.changed();
  }

  #follow(response: ServerResponse): void {
    if (this.viewers.size >= viewersMax) return end(response, 503, `At most ${viewersMax} browsers can be connected at a time.`);
    response.writeHead(200, { "content-type": "text/event-stream" });
    response.write(`retry: 1000\n${this.#event()}`);
    this.viewers.add(response);
    response.once("close", () => this.viewers.delete(response));
    this.changed();
  }

  #event(): string {
    return `data: ${JSON.stringify(this.#options.view())}\n\n`;
  }
}

function end(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { "content-type": "text/plain; charset=utf-8" }).end(text);
}
