import type { AppResolver } from "../../app/app-resolver.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ReportedAppRecord, toAppRecordKey, listRecordStages } from "../../delivery/stream/reported-apps.ts";
import { type AppUpdate, buildAppData } from "../../message/app-update.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { WakeTimer } from "../../verdict/wake-timer.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../../verdict/rollout.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import type { RecordInStream, AppRecords } from "./app-records.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import { resolveStage } from "../../app/stage.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { mayAcceptEvent } from "../../message/rule-filter.ts";
import { buildStageFields } from "../../message/stage-data.ts";
import type { Rule } from "../../notification/rule.ts";

/**
 * The inputs for reporting a GitRepo's apps in one target, for one rule. If the clusters have stages, each stage gets an
 * additional context (stage-contexts.ts), whose `rollout` is the verdict on that stage alone.
 */
export interface AppReportContext {
  readonly appRecords: AppRecords;
  /** The GitRepo's own stream, whose journal and ledger have already processed the rollout. */
  readonly stream: StreamState;
  readonly rollout: Rollout;
  readonly targetBundles: TargetBundles;
  /** The stage whose clusters this context covers; "" if it is not limited to a named stage. */
  readonly clusterStage: string;
  /** The stream's ledger, with the tags that apply to this context's clusters. */
  readonly ledger: () => Ledger;
  readonly graph: CommitGraph;
  readonly timer: WakeTimer;
  /** False while the order of Fleet's commit is unknown. Only apps that the commit has not changed can be reported then. */
  readonly isAdmitted: boolean;
  /** True after a forced sync of this commit. Fleet then changes the options of every bundle, which is not a change of an app. */
  readonly isForced: boolean;
  /** The bundle for a record's key, in any stage. */
  readonly getBundle: (key: string) => TargetBundle | undefined;
  readonly getIdentity: AppResolver["getIdentity"];
  /** The ledger's entries that changed a bundle, oldest first. */
  readonly getEntries: (bundle: string) => readonly Entry[];
}

/** What has happened to one app, compared with what was reported to the receiver. */
export interface AppChange {
  readonly event: AppEvent;
  readonly before: RecordInStream | undefined;
  /** The context in which the change was detected. Absent for a removal and for the whole GitRepo. */
  readonly context?: AppReportContext | undefined;
  /** The app's record after this change is reported. */
  readonly after: ReportedAppRecord;
  /** Equal for changes that have one cause, and so may share a message. */
  readonly cause: string;
  /**
   * - due: the change is certain.
   * - early: the change has happened, but more details may follow shortly.
   * - expected: the change has not happened yet. Changes of the same cause wait for it for a short time.
   */
  readonly timing: "due" | "early" | "expected";
  /** The landings to link to. */
  readonly entries: readonly Entry[];
  /** The commit to link to if the ledger has no landing; "" if no commit has changed the app. */
  readonly changedBy: string;
  /** The verdict that explains a failure or a wait. */
  readonly verdict?: Rollout | undefined;
  /** The apps to name, if the change is about the whole GitRepo. */
  readonly names?: readonly string[] | undefined;
  /** Set for an AppFailed that only updates its open alert. */
  readonly isUpdate?: true;
  /** Set with `isUpdate` if the outage has grown, and not only had another change. */
  readonly isWorse?: boolean;
  readonly details?: Partial<
    Omit<AppUpdate, "alertKey" | "cause" | "listed" | "listedStages" | "count" | "pushes" | "harm" | "mayHaveMoved">
  >;
}

/** True if the change ends this app's failure. Other apps of the same alert may still fail. */
export function endsOwnFailure({ before, after }: AppChange): boolean {
  return before?.record.failure !== undefined && after.failure === undefined;
}

/** The severity of the failure that the change reports or resolves. */
export function getChangeSeverity(change: AppChange): AppUpdate["harm"] {
  if (endsOwnFailure(change)) return change.before?.record.failure?.harm;
  return change.event === "AppFailed" ? change.after.failure?.harm : undefined;
}

/** The next version of the app's record, with these fields. */
export function buildNextRecord(
  before: RecordInStream | undefined,
  fields: Partial<ReportedAppRecord> & Pick<ReportedAppRecord, "identity">,
): ReportedAppRecord {
  const { serial = 0, isGone, ...kept } = before?.record ?? {};
  return { landings: [], ...(isGone !== true && kept), ...fields, serial: serial + 1 };
}

/** One bundle on the clusters of one context. Each instance has its own record. */
export interface AppInstance {
  readonly bundle: TargetBundle;
  readonly context: AppReportContext;
}

export function findAppRecord({ bundle, context }: AppInstance): RecordInStream | undefined {
  return context.appRecords.byKey.get(toAppRecordKey(bundle.facts.name, context.clusterStage));
}

/** The fields of a record that identify the app and its stages. */
export function getIdentityFields({
  bundle,
  context,
}: AppInstance): Pick<ReportedAppRecord, "identity" | "clusterStage" | "stages"> {
  const { rollout, clusterStage, appRecords } = context;
  const identity = context.getIdentity(bundle.record);
  const own = rollout.stages?.listForBundle(identity.bundle) ?? [];
  // A bundle without clusters, such as a new one that Fleet cannot process, may be meant for any stage.
  const found = own.length > 0 || identity.stage !== undefined ? own : (rollout.stages?.all ?? []);
  // `stages` is omitted if `listRecordStages` can derive it from the target and the identity.
  const derived = found.length === 1 ? resolveStage({ target: appRecords.rule.target, named: identity.stage }) : undefined;
  const stages = found.length === 0 || isSameValue(found[0], derived) ? undefined : found;
  return { identity, clusterStage: clusterStage || undefined, stages };
}

/** The number of bundles that the changes are about. A bundle can have a change in each stage. */
export function countChangedBundles(changes: readonly AppChange[]): number {
  return new Set(changes.map((it) => it.after.identity.bundle)).size;
}

/** False if the rule rejects every event with these fields about the app, in each of its stages. */
export function mayAcceptApp(
  rule: Rule,
  record: Pick<ReportedAppRecord, "identity" | "stages">,
  known: Parameters<typeof mayAcceptEvent>[1],
): boolean {
  const { app } = buildAppData({ listed: [record.identity] });
  return listRecordStages(record, rule).some((it) => mayAcceptEvent(rule, { ...known, app, ...buildStageFields([it]) }));
}
