import type { HostAccount } from "../core/destination/account.ts";
import type { PastRollout, RolloutHistory } from "../core/history/rollout-history.ts";
import type { DestinationIo } from "../destinations/destination.ts";
import type { HttpRequest } from "../http/request.ts";
import { maskedSecret } from "../secrets/masked-secret.ts";
import type { SlotMemories } from "../engine/slot-memories.ts";
import { shownHeaders } from "../hosts/github/assumed-github.ts";
import { assumedSite } from "./assumed-site.ts";
import type { AssumedHosts } from "../hosts/assumed-hosts.ts";
import { type KeptHistory, historyName } from "../core/history/kept-history.ts";
import { resourcePath } from "../kubernetes/resource-path.ts";
import { resources } from "../kubernetes/resources.ts";
import { toHistoryObject } from "../kubernetes/rollout-history-object.ts";
import type { HistoryStore } from "../ports/ports.ts";
import type { SiteSettings } from "../core/destination/hosts/github-site.ts";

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
  readonly settings: SiteSettings;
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
    histories: assumedHistories(slots, onRequest),
    secret: async () => maskedSecret,
    inSlot: (slot, work) => slots.inSlot(slot, work),
  };
}

/** Keeps each history in a slot. A write is shown with its newest rollouts as they read, in place of the compressed text of all. */
function assumedHistories(slots: SlotMemories, onRequest: AssumedIoOptions["onRequest"]): HistoryStore {
  return {
    update: (place, change) => {
      const address = { namespace: place.namespace, name: historyName(place) };
      return slots.inSlot(resourcePath(resources.rolloutHistories, address), async (known) => {
        const before = JSON.parse(known.get() ?? "null") as KeptHistory | null;
        const kept = change(before);
        if (kept === null) return;
        known.set(JSON.stringify(kept));
        const object = toHistoryObject(kept);
        const former = new Map(before?.history.bundles?.map((it) => [it.bundle.name, it]));
        const bundles = kept.history.bundles?.map((it) => ({ ...it, rollouts: changedRollouts(it, former.get(it.bundle.name)) }));
        const readable = { rollouts: changedRollouts(kept.history, before?.history), bundles };
        const path = resourcePath(resources.rolloutHistories, before === null ? { namespace: place.namespace } : address);
        onRequest({
          method: before === null ? "POST" : "PUT",
          url: `https://kubernetes.default.svc${path}`,
          headers: { "content-type": "application/json" },
          body: JSON.stringify({ ...object, spec: { ...object.spec, ...readable } }),
        });
      });
    },
  };
}

/** The newest rollout, and the older ones as far as the write changes them. */
function changedRollouts(
  { rollouts }: Pick<RolloutHistory, "rollouts">,
  before?: Pick<RolloutHistory, "rollouts">,
): readonly PastRollout[] {
  return rollouts.slice(
    0,
    Math.max(
      0,
      rollouts.findLastIndex((it) => before?.rollouts.includes(it) !== true),
    ) + 1,
  );
}
