import type { HostAccount } from "../core/destination/account.ts";
import type { PastRollout, RolloutHistory } from "../core/history/rollout-history.ts";
import type { DestinationIo } from "../destinations/destination.ts";
import type { HttpRequest } from "../http/request.ts";
import { maskedSecret } from "../secrets/masked-secret.ts";
import type { SlotMemories } from "../engine/slot-memories.ts";
import { maskRequestHeaders } from "../hosts/github/dry-run-github.ts";
import { guessGitHubUrls } from "./assumed-urls.ts";
import type { DryRunHosts } from "../hosts/dry-run-hosts.ts";
import { type StoredHistory, toHistoryName } from "../core/history/stored-history.ts";
import { toResourcePath } from "../kubernetes/resource-path.ts";
import { resources } from "../kubernetes/resources.ts";
import { toHistoryObject } from "../kubernetes/rollout-history-object.ts";
import type { HistoryStore } from "../ports/ports.ts";
import type { GitHubUrlSettings } from "../core/destination/hosts/github-urls.ts";

/** A request as `replay` and `render` show it. */
export interface ShownRequest {
  readonly method: string;
  readonly url: string;
  /** Sorted by name, with names in lower case and secrets masked. */
  readonly headers: Readonly<Record<string, string>>;
  /** The exact body; "" if there is none. */
  readonly body: string;
  /** Set by `render` and `send` for a request of `webhook.followUp`. */
  readonly isFollowUp?: true;
}

interface DryRunIoOptions {
  readonly slots: SlotMemories;
  readonly hosts: DryRunHosts;
  /** The settings that locate Signalman's own GitHub. */
  readonly settings: GitHubUrlSettings;
  /** The account of the destination; null for Signalman's own. */
  readonly account: HostAccount | null;
  /** Called for every write, before its response is simulated. */
  readonly onRequest: (request: ShownRequest) => void;
}

/**
 * I/O for destinations in commands that send nothing. `DryRunHosts` simulates the git hosts, every webhook succeeds, and every
 * Secret exists with the value `maskedSecret`.
 */
export function createDryRunIo({
  slots,
  hosts,
  settings,
  account,
  onRequest,
}: DryRunIoOptions): Omit<DestinationIo, "getRows" | "now"> {
  return {
    host: hosts.getHost(account, {
      getOwnUrls: (host) => guessGitHubUrls(settings, host),
      onWrite: ({ method, url, headers, body }) => onRequest({ method, url, headers: maskRequestHeaders(headers), body }),
    }),
    http: async ({ method, url, headers, body }: HttpRequest) => {
      onRequest({ method, url, headers: maskRequestHeaders(headers), body });
      return { status: 200, headers: {}, body: "", isAssumed: true };
    },
    histories: createDryRunHistoryStore(slots, onRequest),
    readSecret: async () => maskedSecret,
    withSlot: (slot, work) => slots.withSlot(slot, work),
  };
}

/**
 * Keeps each history in a slot. A write is shown with its newest rollouts as plain JSON, instead of the compressed text of all
 * rollouts.
 */
function createDryRunHistoryStore(slots: SlotMemories, onRequest: DryRunIoOptions["onRequest"]): HistoryStore {
  return {
    update: (location, change) => {
      const address = { namespace: location.namespace, name: toHistoryName(location) };
      return slots.withSlot(toResourcePath(resources.rolloutHistories, address), async (slot) => {
        const before = JSON.parse(slot.get() ?? "null") as StoredHistory | null;
        const updated = change(before);
        if (updated === null) return;
        slot.set(JSON.stringify(updated));
        const object = toHistoryObject(updated);
        const previousBundles = new Map(before?.history.bundles?.map((it) => [it.bundle.name, it]));
        const bundles = updated.history.bundles?.map((it) => ({
          ...it,
          rollouts: listChangedRollouts(it, previousBundles.get(it.bundle.name)),
        }));
        const readable = { rollouts: listChangedRollouts(updated.history, before?.history), bundles };
        const path = toResourcePath(resources.rolloutHistories, before === null ? { namespace: location.namespace } : address);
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

/** The newest rollout, and the older ones back to the oldest that the write changes. */
function listChangedRollouts(
  { rollouts }: Pick<RolloutHistory, "rollouts">,
  before?: Pick<RolloutHistory, "rollouts">,
): readonly PastRollout[] {
  const oldestChanged = rollouts.findLastIndex((it) => before?.rollouts.includes(it) !== true);
  return rollouts.slice(0, Math.max(0, oldestChanged) + 1);
}
