import { createHttpClient, type HttpClient } from "../http/client.ts";
import type { Settings } from "../settings/settings.ts";

/** The HTTP client, with the configured egress guard and proxies. For `beforeSend`, see HttpClientOptions. */
export function createConfiguredHttpClient(
  settings: Settings & { isInteractive?: true },
  beforeSend: () => void = () => {},
): HttpClient {
  const { strictEgress, allowEgress, httpsProxy, httpProxy, noProxy, isInteractive = false } = settings;
  return createHttpClient({
    beforeSend,
    egress: { strict: strictEgress, allow: allowEgress, isInteractive },
    proxies: { https: httpsProxy, http: httpProxy, except: noProxy },
  });
}
