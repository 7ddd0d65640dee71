import type { LookupAddress } from "node:dns";

/** As `dns.lookup` with `all: true`. */
export type DnsResolver = (
  hostname: string,
  callback: (error: NodeJS.ErrnoException | null, addresses: readonly LookupAddress[]) => void,
) => void;
