import { lookup as systemLookup } from "node:dns";
import { type EgressGuard, EgressRefusedError } from "./egress.ts";
import type { DnsResolver } from "./resolve.ts";
import { shareLookups } from "./share-lookups.ts";

/**
 * Resolves a name once, and rejects it if ANY of its addresses is blocked. The caller connects to the returned addresses without
 * another lookup, which prevents DNS rebinding. On success there is at least one address.
 */
export function createCheckedLookup(guard: EgressGuard, resolve: DnsResolver = systemLookups): DnsResolver {
  return (hostname, callback) =>
    resolve(hostname, (error, addresses) => {
      if (error !== null) return callback(error, []);
      if (addresses.length === 0) {
        return callback(Object.assign(new Error(`no address for ${hostname}`), { code: "ENOTFOUND" }), []);
      }
      for (const { address } of addresses) {
        const reason = guard.getBlockReason(hostname, address);
        if (reason !== null) return callback(new EgressRefusedError(hostname, reason), []);
      }
      callback(null, addresses);
    });
}

/** Shared by the whole process, like the threads that run the lookups. */
export const systemLookups = shareLookups((hostname, callback) => systemLookup(hostname, { all: true }, callback));
