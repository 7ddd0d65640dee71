import { AsyncLocalStorage } from "node:async_hooks";
import { Octokit } from "@octokit/rest";
import type { Answer, Ask, Call } from "./simulated-git-hub-call.ts";

/** Where the requests of a message arrive. It follows all that the message awaits, so that one client serves every message of every world. */
export const askOfMessage = new AsyncLocalStorage<Ask>();

/** An Octokit for messages. It is dear to make, and to use for the first time. */
export function newOctokit(): Octokit {
  return octokitTo((call) => {
    const ask = askOfMessage.getStore();
    if (ask === undefined) throw new Error("GitHub is asked only while a message is sent");
    return ask(call);
  });
}

/** Octokit as the product has it, whose requests are handed over before they become HTTP: making that and reading it takes longer than all else that it does. */
export function octokitTo(ask: Ask): Octokit {
  const octokit = new Octokit();
  octokit.hook.wrap("request", async (_, options) => {
    const { status, headers, data } = await ask(callOf(options));
    if (status >= 400) throw refusal({ status, headers, data });
    return { status, headers, data, url: options.url } as never;
  });
  return octokit;
}

/** Octokit's own options, which are not parameters of GitHub's API. */
const ownOptions = new Set(["method", "url", "baseUrl", "headers", "mediaType", "request"]);

function callOf(options: { readonly method: string; readonly url: string; readonly [parameter: string]: unknown }): Call {
  const { method, url } = options;
  const inPath = new Set<string>();
  const path = url.replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    inPath.add(name);
    return encodeURIComponent(String(options[name]));
  });
  const others = Object.entries(options).filter(([name]) => !ownOptions.has(name) && !inPath.has(name));
  return method === "GET"
    ? {
        method,
        path,
        query: new URLSearchParams(others.map(([name, value]): [string, string] => [name, String(value)])),
        body: {},
      }
    : { method, path, query: new URLSearchParams(), body: Object.fromEntries(others) };
}

/** As Octokit's RequestError. */
function refusal({ data, ...response }: Answer): Error {
  const { message } = data as { message: string };
  return Object.assign(new Error(message), { status: response.status, response });
}
