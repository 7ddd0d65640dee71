import type { Probot } from "probot";
import { limits } from "../core/limits.ts";
import type { Clock } from "../clock/clock.ts";

interface MissedHooksOptions {
  readonly probot: Probot;
  readonly clock: Clock;
  /** False if another replica holds the Lease. That replica polls instead. */
  readonly isWorking: () => boolean;
  readonly onProblem: (error: unknown) => void;
}

/**
 * Polls GitHub for the webhooks that a user waits for ("Re-run" on a check), whether or not they arrived here. GitHub does not
 * retry webhooks (github-facts §1.9), many clusters block them, and a standby may have received them. Each webhook of the last
 * hour is handled once. After a restart some are handled again, which only repeats the same write.
 */
export function fetchMissedHooks({ probot, clock, isWorking, onProblem }: MissedHooksOptions): void {
  /** Ids of the handled events. Those of the last poll are enough. */
  let handled: ReadonlySet<string> = new Set();
  const look = async () => {
    const app = await probot.auth();
    const request = { signal: AbortSignal.timeout(limits.gitHubRequestMs) };
    const { data } = await app.rest.apps.listWebhookDeliveries({ per_page: 100, request });
    const wanted = data.filter((it) => {
      const isYoung = clock.now() - Date.parse(it.delivered_at) < limits.hookMissedMs;
      return isYoung && it.action === "rerequested" && (it.event === "check_run" || it.event === "check_suite");
    });
    for (const { id, guid, event } of wanted.toReversed()) {
      if (handled.has(guid)) continue;
      const { data: delivery } = await app.rest.apps.getWebhookDelivery({ delivery_id: id, request });
      await probot.receive({ id: guid, name: event, payload: delivery.request.payload } as Parameters<Probot["receive"]>[0]);
    }
    handled = new Set(wanted.map((it) => it.guid));
  };
  const wakeLater = () => {
    clock.wakeAt(clock.now() + limits.hooksFetchedMs, () => {
      void (isWorking() ? look().catch(onProblem) : Promise.resolve()).then(wakeLater);
    });
  };
  wakeLater();
}
