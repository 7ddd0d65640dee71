import type { StreamState } from "../../delivery/stream/stream.ts";
import { type Apps, type ToldApp, isUnsettled, recordKeyOf } from "../../delivery/stream/told-apps.ts";
import { isMany } from "../../message/chat/joined-message.ts";
import type { Alarm } from "../../verdict/alarm.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import { type AppChange, bundleCountOf } from "./app-pass.ts";
import { byStageOrder } from "../../fleet/stage-words.ts";

/** How long news may wait for other apps or the git host. With storing and sending, an outcome is at most a minute late. */
const gatherMs = 45_000;
/** How long a warning waits for the Pods of the app's other stages, which are read at nearly the same time. */
const otherStagesMs = 10_000;

/** The changes of one event and cause. If their apps have an open alert or message, all have the same `appStream`. */
export interface Batch {
  readonly event: AppEvent;
  readonly appStream: StreamState | undefined;
  /** Sorted by bundle. Never empty. */
  readonly changes: readonly AppChange[];
  /** The apps that are likely to follow. */
  readonly expected: readonly AppChange[];
}

/** The folders of two stages are two bundles, and each has an alert of its own. A change of both can still be one message. */
const troubleEvents: ReadonlySet<AppEvent> = new Set<AppEvent>(["AppFailed", "AppWarning", "AppRecovered"]);

export function batchesOf(changes: readonly AppChange[]): readonly Batch[] {
  const appStreamOf = ({ before }: AppChange) => (before && isUnsettled(before.record) ? before.stream : undefined);
  const sorted = changes.toSorted((one, other) => compareApps(one.after, other.after));
  const alike = Map.groupBy(sorted, (it) =>
    JSON.stringify([
      it.event,
      it.cause,
      troubleEvents.has(it.event) && it.after.identity.stage,
      appStreamOf(it)?.key,
      it.isUpdate,
    ]),
  );
  return [...alike.values()].flatMap((same) => {
    const { expected = [], due = [] } = Object.groupBy(same, (it) => (it.timing === "expected" ? "expected" : "due"));
    // A warning names one fault for all its apps.
    const parts = [...Map.groupBy(due, (it) => (it.event === "AppWarning" ? it.details?.podFault : "")).values()];
    return parts.flatMap((part) =>
      part.slice(0, 1).map((first) => ({ event: first.event, appStream: appStreamOf(first), changes: part, expected })),
    );
  });
}

function compareApps(one: ToldApp, other: ToldApp): number {
  if (one.identity.bundle !== other.identity.bundle) return one.identity.bundle < other.identity.bundle ? -1 : 1;
  return byStageOrder(one.clusterStage ?? "", other.clusterStage ?? "");
}

/** True if so many apps fail for one reason that they share an alert. Fewer get one each. */
export function isMass({ changes, expected }: Pick<Batch, "changes" | "expected">): boolean {
  return isMany(bundleCountOf([...changes, ...expected]));
}

function waitName(event: AppEvent, { after }: AppChange): string {
  return `${event} ${recordKeyOf(after)}`;
}

/** Lets news wait for a short time, so that apps which change together get one message, with its pull requests. */
export class Gathering {
  /** The next value of `Apps.appWaits`. */
  readonly waits = new Map<string, number>();
  readonly #before: Apps["appWaits"];
  readonly #alarm: Alarm;

  constructor({ appWaits }: Apps, alarm: Alarm) {
    this.#before = appWaits;
    this.#alarm = alarm;
  }

  /** The time at which the wait of this name began. The wait ends with the first pass that does not call this. */
  sinceMs(name: string): number {
    const sinceMs = this.#before?.get(name) ?? this.#alarm.now;
    this.waits.set(name, sinceMs);
    return sinceMs;
  }

  /** Since when the batch has waited. */
  beganMs({ event, changes }: Batch): number {
    return changes.reduce((ms, it) => Math.min(ms, this.#before?.get(waitName(event, it)) ?? ms), this.#alarm.now);
  }

  /** `lacksDetails`: an answer of the git host is missing. */
  isDue(batch: Batch, { lacksDetails }: { readonly lacksDetails: boolean }): boolean {
    const { event, changes, expected } = batch;
    const isUrgent = event === "AppFailed" || event === "AppWarning";
    const awaitsOthers = expected.length > 0 && (!isUrgent || isMass(batch));
    const isComplete = !lacksDetails && !awaitsOthers && changes.every((it) => it.timing === "due");
    const isOfSameApp = (other: AppChange) => changes.some((it) => it.after.identity.bundle === other.after.identity.bundle);
    if (isComplete && !(event === "AppWarning" && expected.some(isOfSameApp))) return true;
    const sinceMs = changes.reduce((ms, it) => Math.min(ms, this.sinceMs(waitName(event, it))), Infinity);
    return this.#alarm.passed(sinceMs + (isComplete ? otherStagesMs : gatherMs));
  }
}
