import { computeDesiredAlert, isBlocked } from "../../app/alert.ts";
import { computeAppHealth } from "../../app/health.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ReportedAppRecord, getAppRecordKey } from "../../delivery/stream/reported-apps.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import type { Rule } from "../../notification/rule.ts";
import { WakeTimer } from "../../verdict/wake-timer.ts";
import { wholeGitRepo } from "../../verdict/empty-values.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { type AppChange, buildNextRecord } from "./app-report-context.ts";
import { collectAppRecords, listUnsettledRecords } from "./app-records.ts";
import { groupIntoBatches } from "./batches.ts";
import { queueBatch } from "./queue-batch.ts";

interface MutedStream {
  /** An app's stream. */
  readonly stream: StreamState;
  readonly rule: Rule;
  readonly rollout: Rollout;
}

/**
 * Queues the resolves of a muted pager as its apps recover. They are sent when it is resumed. Without them, an outage that began
 * meanwhile would count as the old one, and would not page. Returns the time of the next check.
 */
export function resolveMutedAlerts(state: DeliveryState, { stream, rule, rollout }: MutedStream, now: number): number {
  const appRecords = collectAppRecords(state, { rule, identity: stream.identity });
  const timer = new WakeTimer(now);
  const recovered = listUnsettledRecords(appRecords, stream).filter((it) => hasRecovered(it, { rule, rollout, timer }));
  const changes = recovered.map((record): AppChange => {
    const { identity } = record;
    const before = appRecords.byKey.get(getAppRecordKey(record));
    const after = buildNextRecord(before, {
      identity,
      failure: undefined,
      ...(identity.bundle === wholeGitRepo && { isGone: true }),
    });
    return { event: "AppRecovered", before, after, cause: "", timing: "due", entries: [], changedBy: "" };
  });
  const { gitRepo, key, startedMs } = rollout;
  const base = composeEventMessage(
    { event: "AppRecovered", target: stream.identity.target, gitRepo, key, startedMs, failure: "" },
    now,
  );
  for (const batch of groupIntoBatches(changes)) queueBatch(appRecords, { batch, base }, now);
  return timer.nextMs;
}

function hasRecovered(
  { identity, clusterStage = "", failure }: ReportedAppRecord,
  { rule, rollout: whole, timer }: Omit<MutedStream, "stream"> & { readonly timer: WakeTimer },
): boolean {
  if (failure === undefined) return false;
  if (identity.bundle === wholeGitRepo) return !isBlocked(whole, true);
  const rollout = whole.stages?.verdicts().get(clusterStage) ?? whole;
  const bundle = rollout.targetBundles?.byName.get(identity.bundle);
  if (bundle === undefined) return false;
  const open = { harm: failure.harm ?? "down", clusters: failure.clusters };
  const health = computeAppHealth(bundle, rollout);
  return computeDesiredAlert(open, { bundle, health, settleMs: rule.timing.settleMs, timer }) === undefined;
}
