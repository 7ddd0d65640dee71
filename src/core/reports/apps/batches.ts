import type { StreamState } from "../../delivery/stream/stream.ts";
import {
  type AppReportState,
  type ReportedAppRecord,
  isAppUnsettled,
  getAppRecordKey,
} from "../../delivery/stream/reported-apps.ts";
import { isManyApps } from "../../message/chat/joined-message.ts";
import type { WakeTimer } from "../../verdict/wake-timer.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import { type AppChange, countChangedBundles } from "./app-report-context.ts";
import { compareStageNames } from "../../fleet/stage-names.ts";

/**
 * How long a change may wait for other apps or the git host. Including storing and sending, an outcome is at most a minute late.
 */
const batchWaitMs = 45_000;
/** How long a warning waits for the Pods of the app's other stages, which are read at nearly the same time. */
const otherStagesMs = 10_000;

/** The changes of one event and cause. If their apps have an open alert or message, all have the same `appStream`. */
export interface ChangeBatch {
  readonly event: AppEvent;
  readonly appStream: StreamState | undefined;
  /** Sorted by bundle. Never empty. */
  readonly changes: readonly AppChange[];
  /** The apps that are likely to follow. */
  readonly expected: readonly AppChange[];
}

/**
 * These events are batched separately for each stage folder, such as `dev/shop` and `prod/shop`, because each folder is a bundle
 * with its own alert. Other events about both folders can share a message.
 */
const problemEvents: ReadonlySet<AppEvent> = new Set<AppEvent>(["AppFailed", "AppWarning", "AppRecovered"]);

export function groupIntoBatches(changes: readonly AppChange[]): readonly ChangeBatch[] {
  const getOpenStream = ({ before }: AppChange) => (before && isAppUnsettled(before.record) ? before.stream : undefined);
  const sorted = changes.toSorted((one, other) => compareApps(one.after, other.after));
  const groups = Map.groupBy(sorted, (it) =>
    JSON.stringify([
      it.event,
      it.cause,
      problemEvents.has(it.event) && it.after.identity.stage,
      getOpenStream(it)?.key,
      it.isUpdate,
    ]),
  );
  return [...groups.values()].flatMap((same) => {
    const { expected = [], due = [] } = Object.groupBy(same, (it) => (it.timing === "expected" ? "expected" : "due"));
    // A warning names one Pod failure for all its apps.
    const parts = [...Map.groupBy(due, (it) => (it.event === "AppWarning" ? it.details?.podFault : "")).values()];
    return parts.flatMap((part) =>
      part.slice(0, 1).map((first) => ({ event: first.event, appStream: getOpenStream(first), changes: part, expected })),
    );
  });
}

function compareApps(one: ReportedAppRecord, other: ReportedAppRecord): number {
  if (one.identity.bundle !== other.identity.bundle) return one.identity.bundle < other.identity.bundle ? -1 : 1;
  return compareStageNames(one.clusterStage ?? "", other.clusterStage ?? "");
}

/** True if so many apps fail for one reason that they share an alert. Fewer get one each. */
export function isMassFailure({ changes, expected }: Pick<ChangeBatch, "changes" | "expected">): boolean {
  return isManyApps(countChangedBundles([...changes, ...expected]));
}

function getWaitKey(event: AppEvent, { after }: AppChange): string {
  return `${event} ${getAppRecordKey(after)}`;
}

/** Delays changes for a short time, so that apps which change together get one message, with its pull requests. */
export class BatchWindow {
  /** The next value of `AppReportState.appWaits`. */
  readonly waits = new Map<string, number>();
  readonly #before: AppReportState["appWaits"];
  readonly #timer: WakeTimer;

  constructor({ appWaits }: AppReportState, timer: WakeTimer) {
    this.#before = appWaits;
    this.#timer = timer;
  }

  /**
   * Starts or continues the wait of this name, and returns when it began. The wait ends with the first evaluation that does not
   * call this.
   */
  markWaiting(name: string): number {
    const sinceMs = this.#before?.get(name) ?? this.#timer.now;
    this.waits.set(name, sinceMs);
    return sinceMs;
  }

  /** When the batch began to wait. */
  getStartMs({ event, changes }: ChangeBatch): number {
    return changes.reduce((ms, it) => Math.min(ms, this.#before?.get(getWaitKey(event, it)) ?? ms), this.#timer.now);
  }

  /** `awaitsDetails`: a response from the git host is pending. */
  isDue(batch: ChangeBatch, { awaitsDetails }: { readonly awaitsDetails: boolean }): boolean {
    const { event, changes, expected } = batch;
    const isUrgent = event === "AppFailed" || event === "AppWarning";
    // A problem waits for other apps only if they are so many that they would share an alert. A warning also waits briefly for
    // its own app's other stages.
    const awaitsOthers = expected.length > 0 && (!isUrgent || isMassFailure(batch));
    const isComplete = !awaitsDetails && !awaitsOthers && changes.every((it) => it.timing === "due");
    const isOfSameApp = (other: AppChange) => changes.some((it) => it.after.identity.bundle === other.after.identity.bundle);
    const awaitsOtherStages = event === "AppWarning" && expected.some(isOfSameApp);
    if (isComplete && !awaitsOtherStages) return true;
    const sinceMs = changes.reduce((ms, it) => Math.min(ms, this.markWaiting(getWaitKey(event, it))), Infinity);
    return this.#timer.hasPassed(sinceMs + (isComplete ? otherStagesMs : batchWaitMs));
  }
}
