import { dueAlert, isBlocked } from "../../app/alert.ts";
import { healthOf } from "../../app/health.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ToldApp, recordKeyOf } from "../../delivery/stream/told-apps.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Rule } from "../../notification/rule.ts";
import { Alarm } from "../../verdict/alarm.ts";
import { wholeGitRepo } from "../../verdict/blanks.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { type AppChange, nextRecord } from "./app-pass.ts";
import { appRecordsOf, unsettledIn } from "./app-records.ts";
import { batchesOf } from "./batches.ts";
import { tell } from "./tell.ts";

interface Muted {
  /** An app's stream. */
  readonly stream: StreamState;
  readonly rule: Rule;
  readonly rollout: Rollout;
}

/**
 * Queues the resolves of a muted pager as its apps recover. They are sent when it is resumed. Without them, an outage that began
 * meanwhile would count as the old one, and page nobody. Returns the time at which to look again.
 */
export function resolveMutedAlerts(state: DeliveryState, { stream, rule, rollout }: Muted, now: number): number {
  const appRecords = appRecordsOf(state, { rule, identity: stream.identity });
  const alarm = new Alarm(now);
  const recovered = unsettledIn(appRecords, stream).filter((it) => hasRecovered(it, { rule, rollout, alarm }));
  const changes = recovered.map((record): AppChange => {
    const [{ identity }, before] = [record, appRecords.byKey.get(recordKeyOf(record))];
    const after = nextRecord(before, { identity, failure: undefined, ...(identity.bundle === wholeGitRepo && { isGone: true }) });
    return { event: "AppRecovered", before, after, cause: "", timing: "due", entries: [], changedBy: "" };
  });
  const { gitRepo, key, startedMs } = rollout;
  const base = composeNews({ event: "AppRecovered", target: stream.identity.target, gitRepo, key, startedMs, failure: "" }, now);
  for (const batch of batchesOf(changes)) tell(appRecords, { batch, base }, now);
  return alarm.nextMs;
}

function hasRecovered(
  { identity, clusterStage = "", failure }: ToldApp,
  { rule, rollout: whole, alarm }: Omit<Muted, "stream"> & { readonly alarm: Alarm },
): boolean {
  if (failure === undefined) return false;
  if (identity.bundle === wholeGitRepo) return !isBlocked(whole, true);
  const rollout = whole.stages?.verdicts().get(clusterStage) ?? whole;
  const bundle = rollout.targetBundles?.byName.get(identity.bundle);
  if (bundle === undefined) return false;
  const open = { harm: failure.harm ?? "down", clusters: failure.clusters };
  return dueAlert(open, { bundle, health: healthOf(bundle, rollout), settleMs: rule.timing.settleMs, alarm }) === undefined;
}
