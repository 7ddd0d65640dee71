import type { HostAccount } from "../core/destination/account.ts";
import type { DestinationIo } from "../destinations/destination.ts";
import type { HttpRequest } from "../http/request.ts";
import { maskedSecret } from "../secrets/masked-secret.ts";
import type { SlotMemories } from "../engine/slot-memories.ts";
import { shownHeaders } from "../hosts/github/assumed-github.ts";
import { assumedSite, type GitHubSettings } from "./assumed-site.ts";
import type { AssumedHosts } from "../hosts/assumed-hosts.ts";

/** A request as `replay` and `render` show it. */
export interface ShownRequest {
  readonly method: string;
  readonly url: string;
  /** Names in lower case, in order; secrets masked. */
  readonly headers: Readonly<Record<string, string>>;
  /** The exact body; "" if there is none. */
  readonly body: string;
  /** Set by `render` and `send` for a request of `webhook.followUp`. */
  readonly isFollowUp?: true;
}

interface AssumedIoOptions {
  readonly slots: SlotMemories;
  readonly hosts: AssumedHosts;
  /** The settings that locate Signalman's own GitHub. */
  readonly settings: GitHubSettings;
  /** The account of the destination; null for Signalman's own. */
  readonly account: HostAccount | null;
  /** Gets every write before it is answered. */
  readonly onRequest: (request: ShownRequest) => void;
}

/**
 * I/O for destinations in commands that send nothing. `AssumedHosts` answers for git hosts, every webhook succeeds, and every
 * Secret exists with the value `maskedSecret`.
 */
export function assumedIo({ slots, hosts, settings, account, onRequest }: AssumedIoOptions): Omit<DestinationIo, "rows" | "now"> {
  return {
    host: hosts.of(account, {
      ownSiteOf: (host) => assumedSite(settings, host),
      onWrite: ({ method, url, headers, body }) => onRequest({ method, url, headers: shownHeaders(headers), body }),
    }),
    http: async ({ method, url, headers, body }: HttpRequest) => {
      onRequest({ method, url, headers: shownHeaders(headers), body });
      return { status: 200, headers: {}, body: "", isAssumed: true };
    },
    secret: async () => maskedSecret,
    inSlot: (slot, work) => slots.inSlot(slot, work),
  };
}
