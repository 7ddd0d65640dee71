import { parseNoProxy } from "../http/proxy-choice.ts";
import type { Setting } from "./setting.ts";
import { parseProxy } from "./setting-values.ts";
import type { Subcommand } from "./subcommands.ts";

/** The subcommands that call GitHub or a webhook's receiver. */
const usedBy: readonly Subcommand[] = ["run", "render", "send", "explain", "setup", "wait"];

/** The part of `settingsTable` about proxies. */
export const proxySettings = {
  httpsProxy: {
    variable: "HTTPS_PROXY",
    otherVariable: "https_proxy",
    placeholder: "URL",
    parse: parseProxy,
    isSecret: true,
    usedBy,
    description:
      "Proxy for HTTPS requests to GitHub and webhooks: http://HOST:PORT or https://HOST:PORT, optionally with USER:PASSWORD@.",
  },
  httpProxy: {
    variable: "HTTP_PROXY",
    otherVariable: "http_proxy",
    placeholder: "URL",
    parse: parseProxy,
    isSecret: true,
    usedBy,
    description: "Proxy for HTTP requests to GitHub and webhooks.",
  },
  noProxy: {
    variable: "NO_PROXY",
    otherVariable: "no_proxy",
    placeholder: "HOSTS",
    parse: parseNoProxy,
    fallback: [],
    usedBy,
    description: "Comma-separated hosts (including subdomains), IP addresses and CIDRs that bypass the proxy, or * for all.",
  },
} as const satisfies Readonly<Record<string, Setting>>;
