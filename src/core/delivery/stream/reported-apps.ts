import type { Alert } from "../../app/alert.ts";
import type { AppIdentity } from "../../app/app-resolver.ts";
import { hostEvents } from "../../destination/event-types.ts";
import type { Rule } from "../../notification/rule.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import type { PodFailureKind } from "../../verdict/rollout.ts";
import { appEvents } from "../../event-schema/event-types.ts";
import { type Change, changeStream } from "./change.ts";
import type { Stage } from "../../verdict/stage.ts";
import { resolveStage } from "../../app/stage.ts";
import type { FailureExtent } from "../../app/extent.ts";

/**
 * What was reported to a receiver about each app of a GitRepo in a target. The GitRepo's own stream keeps the records of settled
 * apps. An app with a waiting message, an open failure or a reported rollout in progress is **held** by a separate stream, the
 * app's stream, which exists only for that time.
 *
 * Two streams may be stored in different Deliveries, so no change may need both writes. A record is therefore stored with the
 * message that it results from, and among an app's records the one with the greatest `serial` wins.
 */

export interface ReportedAppRecord {
  readonly identity: AppIdentity;
  /** Set if the record is only about those of the bundle's clusters that have this stage. A bundle then has several records. */
  readonly clusterStage?: string | undefined;
  /** Read them with `listRecordStages`. Absent if the target and the identity determine the stage. */
  readonly stages?: readonly Stage[] | undefined;
  /** Grows with each change of the app's state. */
  readonly serial: number;
  /** The app's content that was last deployed and healthy. Absent if there was none. */
  readonly ran?: BundleFacts | undefined;
  /** The landings that changed the app and need no further report, by `getEntryId`. */
  readonly landings: readonly string[];
  readonly failure?: ReportedFailure | undefined;
  /**
   * Set while the last message reports that the content `stamp` is deploying. `cause` is "" until a message explains the delay.
   */
  readonly underWay?: { readonly stamp: string; readonly cause: string } | undefined;
  /** Set after a warning about the Pods of the content `stamp`, until the app has an outcome or has stopped crashing. */
  readonly warning?: (Pick<ReportedFailure, "stamp" | "versions"> & { readonly fault: PodFailureKind }) | undefined;
  /** Set after a warning that some of the app's Pods are unavailable, until all are available again or the app has an outcome. */
  readonly isReduced?: true | undefined;
  /** Set once the app is removed. Such a record exists only to override older records of the app in other streams. */
  readonly isGone?: true | undefined;
}

/** The alert that the receiver has open. */
export interface ReportedFailure extends Omit<Alert, "harm">, FailureExtent {
  /** Absent in a record of an earlier version. */
  readonly harm?: Alert["harm"] | undefined;
  /** Identifies the content that fails; "" while Fleet has not shown it. */
  readonly stamp: string;
  /** A hash of the versions that fail. Absent in a record of an earlier release, and once a fix has run on other clusters. */
  readonly versions?: string | undefined;
  /** A key that is equal for all apps that fail for the same reason. */
  readonly cause: string;
  /** Set if the receiver has two alerts open: one for an edit, and one for the outage that followed it. */
  readonly isEscalated?: true | undefined;
  /**
   * The keys (`getAppRecordKey`) of the apps that are expected to fail for the same reason. Set only on the first app of an
   * alert.
   */
  readonly expected?: readonly string[] | undefined;
  /** Set if the rule did not select the failure. The failure is reported if the rule selects it later. */
  readonly isUnreported?: true | undefined;
}

export interface ReportedApps {
  /** The last commit that passed the check of git's order; "" in an app's stream. */
  readonly commit: string;
  /** The newer commit from which Fleet rolled back to `commit`; "" outside a rollback. */
  readonly rolledBackFrom: string;
  /** The GitRepo's `forceSyncGeneration` when `commit` came. */
  readonly forceSyncGeneration: number;
  /** By `getAppRecordKey`. */
  readonly records: ReadonlyMap<string, ReportedAppRecord>;
}

export interface AppReportState {
  /** Absent if the rule has no app events, and before the GitRepo is first evaluated. */
  readonly apps?: ReportedApps | undefined;
  /** Since when each update has waited for other apps or for the git host. Never stored. */
  readonly appWaits?: ReadonlyMap<string, number> | undefined;
}

const change: Change<AppReportState> = changeStream;

export const emptyReportedApps: ReportedApps = { commit: "", rolledBackFrom: "", forceSyncGeneration: 0, records: new Map() };

export function setReportedApps(stream: AppReportState, apps: ReportedApps | undefined): void {
  change(stream, { apps });
}

/** The Bundle's name, followed by the clusters' stage if there is one. A Bundle's name never contains `@`. */
export function toAppRecordKey(bundle: string, clusterStage = ""): string {
  return clusterStage === "" ? bundle : `${bundle}@${clusterStage}`;
}

export function getAppRecordKey({ identity, clusterStage }: Pick<ReportedAppRecord, "identity" | "clusterStage">): string {
  return toAppRecordKey(identity.bundle, clusterStage);
}

/** Never empty. */
export function listRecordStages(
  { stages, identity }: Pick<ReportedAppRecord, "identity" | "stages">,
  { target }: Pick<Rule, "target">,
): readonly Stage[] {
  return stages ?? [resolveStage({ target, named: identity.stage })];
}

/** Adds or replaces records, and drops those with the keys in `dropped`. */
export function putAppRecords(
  stream: AppReportState,
  records: readonly ReportedAppRecord[],
  dropped: readonly string[] = [],
): void {
  const { apps = emptyReportedApps } = stream;
  const all = new Map(apps.records);
  for (const it of records) all.set(getAppRecordKey(it), it);
  for (const it of dropped) all.delete(it);
  change(stream, { apps: { ...apps, records: all } });
}

export function setAppWaits(stream: AppReportState, appWaits: ReadonlyMap<string, number>): void {
  if (appWaits.size > 0 || stream.appWaits !== undefined)
    change(stream, { appWaits: appWaits.size === 0 ? undefined : appWaits });
}

/** Takes over the records of another process, except where our record has a greater `serial`. */
export function adoptAppRecords(stream: AppReportState, { apps }: AppReportState): void {
  if (apps === undefined) return;
  if (stream.apps === undefined) return setReportedApps(stream, apps);
  const own = stream.apps.records;
  putAppRecords(
    stream,
    [...apps.records.values()].filter((it) => it.serial >= (own.get(getAppRecordKey(it))?.serial ?? 0)),
  );
}

/** True if the receiver waits for another message about the app. */
export function isAppUnsettled({ failure, underWay }: ReportedAppRecord): boolean {
  return underWay !== undefined || (failure !== undefined && failure.isUnreported !== true);
}

/** The subject of an app's stream begins with this prefix. */
export const appSubjectPrefix = "app/";

export function isAppStream({ subject }: { readonly subject: string }): boolean {
  return subject.startsWith(appSubjectPrefix);
}

export function hasAppEvents({ events }: Pick<Rule, "events">): boolean {
  return appEvents.some((it) => events.has(it));
}

/** True if the rule has app events and no rollout events. The GitRepo's stream then only tracks commits for the apps. */
export function hasOnlyAppEvents(rule: Pick<Rule, "events">): boolean {
  return hasAppEvents(rule) && !rolloutEvents.some((it) => rule.events.has(it));
}

const rolloutEvents = [...hostEvents, "GitRepoDegraded"] as const;
