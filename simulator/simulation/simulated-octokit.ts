import { AsyncLocalStorage } from "node:async_hooks";
import { Octokit } from "@octokit/rest";
import type { Answer, Ask, Call } from "./simulated-github-call.ts";

/** The current message's request function. It follows the async context, so one client serves all messages and worlds. */
export const askOfMessage = new AsyncLocalStorage<Ask>();

/** An Octokit for messages. Its creation and its first use are expensive. */
export function newOctokit(): Octokit {
  return octokitTo((call) => {
    const ask = askOfMessage.getStore();
    if (ask === undefined) throw new Error("GitHub is asked only while a message is sent");
    return ask(call);
  });
}

/** The product's Octokit, with requests passed directly to `ask`. Building and parsing HTTP would take most of its time. */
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

/** Imitates Octokit's RequestError. */
function refusal({ data, ...response }: Answer): Error {
  const { message } = data as { message: string };
  return Object.assign(new Error(message), { status: response.status, response });
}
