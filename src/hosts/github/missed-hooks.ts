import type { Probot } from "probot";
import type { Clock } from "../../clock/clock.ts";
import type { RerunSupport } from "./rerun-support.ts";
import { requireCompleteList } from "./pagination.ts";

/** How often GitHub is polled for missed webhooks. Webhooks older than `hookMaxAgeMs` are no longer useful. */
export const hookPollMs = 60_000;
export const hookMaxAgeMs = 3_600_000;

interface MissedHooksOptions {
  readonly probot: Probot;
  readonly clock: Clock;
  readonly reruns: RerunSupport;
  /** False if another replica holds the Lease. That replica polls instead. */
  readonly isLeader: () => boolean;
  readonly onProblem: (error: unknown) => void;
}

type App = Awaited<ReturnType<Probot["auth"]>>;
type HookDelivery = Awaited<ReturnType<App["rest"]["apps"]["listWebhookDeliveries"]>>["data"][number];

/** Each poll overlaps the previous one by this much, because GitHub may list a delivery late, and clocks differ. */
const overlapMs = 300_000;
/** Pages of 100 deliveries that one poll reads. */
const pagesMax = 100;

/**
 * Polls GitHub for the webhooks that a user waits for ("Re-run" on a check), whether or not they arrived here. GitHub does not
 * retry webhooks (github-facts §1.9), many clusters block them, and a standby may have received them. Each webhook of the last
 * hour is tried at every poll until it is handled. After a restart some are handled again, which only repeats the same write.
 */
export function pollMissedHooks({ probot, clock, reruns, isLeader, onProblem }: MissedHooksOptions): void {
  /** The clicks of the last hour, by the id of their event. */
  const clicks = new Map<string, { readonly delivery: HookDelivery; isHandled: boolean }>();
  /** The start time of the last poll that read all of its pages. */
  let listedMs = -Infinity;
  const collectClicks = async (app: App) => {
    const startedMs = clock.now();
    for await (const delivery of listDeliveriesSince(app, Math.max(startedMs - hookMaxAgeMs, listedMs - overlapMs))) {
      if (isRerun(delivery) && !clicks.has(delivery.guid)) clicks.set(delivery.guid, { delivery, isHandled: false });
    }
    listedMs = startedMs;
  };
  const handle = async (app: App, { id, guid, event }: HookDelivery) => {
    const { data } = await app.rest.apps.getWebhookDelivery({ delivery_id: id });
    await probot.receive({ id: guid, name: event, payload: data.request.payload } as Parameters<Probot["receive"]>[0]);
  };
  const poll = async () => {
    const app = await probot.auth();
    await reruns.refresh(probot).catch(onProblem);
    try {
      if (reruns.isPossible) await collectClicks(app);
    } catch (error) {
      reruns.handleListError(error);
      onProblem(error);
    }
    for (const [guid, click] of [...clicks].toReversed()) {
      if (clock.now() - Date.parse(click.delivery.delivered_at) >= hookMaxAgeMs) clicks.delete(guid);
      else if (!click.isHandled) await handle(app, click.delivery).then(() => (click.isHandled = true), onProblem);
    }
  };
  const schedulePoll = () => {
    clock.wakeAt(clock.now() + hookPollMs, () => {
      void (isLeader() ? poll().catch(onProblem) : Promise.resolve()).then(schedulePoll);
    });
  };
  schedulePoll();
}

function isRerun({ event, action }: HookDelivery): boolean {
  return action === "rerequested" && (event === "check_run" || event === "check_suite");
}

/** The App's deliveries, newest first, to the end of the page that reaches back to `sinceMs`. */
async function* listDeliveriesSince(app: App, sinceMs: number): AsyncGenerator<HookDelivery> {
  let pages = 0;
  for await (const { data } of app.paginate.iterator(app.rest.apps.listWebhookDeliveries, { per_page: 100 })) {
    yield* requireCompleteList(data);
    pages += 1;
    if (pages === pagesMax || Date.parse(data.at(-1)?.delivered_at ?? "") < sinceMs) return;
  }
}
