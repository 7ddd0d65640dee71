import type { DnsResolver } from "./resolve.ts";

/**
 * Shares one lookup among all concurrent requests for a name; the requests in flight bound the list. Node has few threads for
 * lookups and cannot cancel them. One receiver with unresponsive name servers could otherwise block all new connections.
 */
export function shareLookups(resolve: DnsResolver): DnsResolver {
  const waiting = new Map<string, Parameters<DnsResolver>[1][]>();
  return (hostname, callback) => {
    const others = waiting.get(hostname);
    if (others !== undefined) return void others.push(callback);
    const all = [callback];
    waiting.set(hostname, all);
    resolve(hostname, (error, addresses) => {
      waiting.delete(hostname);
      for (const each of all) each(error, addresses);
    });
  };
}
