import type { HostAccount } from "../core/destination/account.ts";
import type { DestinationIo } from "../destinations/destination.ts";
import type { SlotMemories } from "../engine/slot-memories.ts";
import type { HttpClient } from "../http/client.ts";
import type { HostOf } from "../hosts/connect-hosts.ts";

interface DestinationIoOptions {
  readonly hostOf: HostOf;
  readonly http: HttpClient;
  readonly secret: DestinationIo["secret"];
  readonly slots: SlotMemories;
}

/** The real I/O for the destinations of an account. The caller adds `rows` and `now`. */
export function destinationIo({
  hostOf,
  http,
  secret,
  slots,
}: DestinationIoOptions): (account: HostAccount | null) => Omit<DestinationIo, "rows" | "now"> {
  return (account) => ({
    host: hostOf(account),
    http: (request, signal) => http.request(request, signal),
    secret,
    inSlot: (slot, work) => slots.inSlot(slot, work),
  });
}
