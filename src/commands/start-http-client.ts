import { createHttpClient, type HttpClient } from "../http/client.ts";
import type { Settings } from "../settings/settings.ts";

/** The HTTP client, with the configured egress guard and proxies. For `onDeparture`, see HttpClientOptions. */
export function startHttpClient(settings: Settings & { isInteractive?: true }, onDeparture: () => void = () => {}): HttpClient {
  const { strictEgress, allowEgress, httpsProxy, httpProxy, noProxy, isInteractive = false } = settings;
  return createHttpClient({
    onDeparture,
    egress: { strict: strictEgress, allow: allowEgress, isInteractive },
    proxies: { https: httpsProxy, http: httpProxy, except: noProxy },
  });
}
