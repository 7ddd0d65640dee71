import type { HostAccount } from "../core/destination/account.ts";
import type { DestinationIo } from "../destinations/destination.ts";
import type { SlotMemories } from "../engine/slot-memories.ts";
import type { HttpClient } from "../http/client.ts";
import type { HostResolver } from "../hosts/connect-hosts.ts";

interface DestinationIoOptions {
  readonly getHost: HostResolver;
  readonly http: HttpClient;
  readonly readSecret: DestinationIo["readSecret"];
  readonly slots: SlotMemories;
}

/** The real I/O for the destinations of an account. The caller adds `getRows` and `now`. */
export function createDestinationIoFactory({
  getHost,
  http,
  readSecret,
  slots,
}: DestinationIoOptions): (account: HostAccount | null) => Omit<DestinationIo, "getRows" | "now"> {
  return (account) => ({
    host: getHost(account),
    http: (request, signal) => http.request(request, signal),
    readSecret,
    withSlot: (slot, work) => slots.withSlot(slot, work),
  });
}
