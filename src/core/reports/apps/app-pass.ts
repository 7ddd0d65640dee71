import type { AppsOn } from "../../app/apps-on.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { type ToldApp, recordKey, stagesOfRecord } from "../../delivery/stream/told-apps.ts";
import { type AppNews, appData } from "../../message/app-news.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { Alarm } from "../../verdict/alarm.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../../verdict/rollout.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import type { RecordInStream, AppRecords } from "./app-records.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import { stageOf } from "../../app/stage.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { mayAskFor } from "../../message/asks-for.ts";
import { stageData } from "../../message/stage-data.ts";
import type { Rule } from "../../notification/rule.ts";

/**
 * One pass over a GitRepo's apps in one target, for one rule. If clusters give stages, there is a further pass for each stage
 * (stage-passes.ts), whose `rollout` is the verdict on that stage alone.
 */
export interface AppPass {
  readonly appRecords: AppRecords;
  /** The GitRepo's own stream, whose journal and ledger have seen the rollout. */
  readonly stream: StreamState;
  readonly rollout: Rollout;
  readonly targetBundles: TargetBundles;
  /** "" unless the pass is about the clusters that give this stage. */
  readonly clusterStage: string;
  /** The stream's ledger, with the tags that the pass's clusters have. */
  readonly ledger: () => Ledger;
  readonly knowledge: Knowledge;
  readonly alarm: Alarm;
  /** False while the order of Fleet's commit is in doubt. Only what that commit has not changed can be news then. */
  readonly isAdmitted: boolean;
  /** True after a forced sync of this commit. Fleet then gives every bundle other options, which is no change of an app. */
  readonly isForced: boolean;
  /** The bundle of a record's key, in whichever pass has it. */
  readonly bundleOf: (key: string) => TargetBundle | undefined;
  readonly identityOf: AppsOn["identityOf"];
  /** The ledger's entries that changed a bundle, oldest first. */
  readonly entriesOf: (bundle: string) => readonly Entry[];
}

/** What has happened to one app, compared with what the receiver knows. */
export interface AppChange {
  readonly event: AppEvent;
  readonly before: RecordInStream | undefined;
  /** The pass that has found the change. Absent for a removal and for the whole GitRepo. */
  readonly pass?: AppPass | undefined;
  /** The app's record after this change is reported. */
  readonly after: ToldApp;
  /** Equal for changes that have one cause, and so may share a message. */
  readonly cause: string;
  /**
   * - due: the change is certain.
   * - early: the change has happened, but a moment later there may be more to say.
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
  /** Set for an AppFailed that only brings its open alert up to date. */
  readonly isUpdate?: true;
  /** Set with `isUpdate` if the outage has grown, and not only had another change. */
  readonly isWorse?: boolean;
  readonly details?: Partial<
    Omit<AppNews, "alertKey" | "cause" | "listed" | "listedStages" | "count" | "pushes" | "harm" | "mayHaveMoved">
  >;
}

export function endsOwnFailure({ before, after }: AppChange): boolean {
  return before?.record.failure !== undefined && after.failure === undefined;
}

/** The harm of the failure that the change reports or ends. */
export function harmIn(change: AppChange): AppNews["harm"] {
  if (endsOwnFailure(change)) return change.before?.record.failure?.harm;
  return change.event === "AppFailed" ? change.after.failure?.harm : undefined;
}

/** The app's record with these fields, as its next state. */
export function nextRecord(before: RecordInStream | undefined, fields: Partial<ToldApp> & Pick<ToldApp, "identity">): ToldApp {
  const { serial = 0, isGone, ...kept } = before?.record ?? {};
  return { landings: [], ...(isGone !== true && kept), ...fields, serial: serial + 1 };
}

/** One bundle, on the clusters of one pass. Each has a record. */
export interface Unit {
  readonly bundle: TargetBundle;
  readonly pass: AppPass;
}

export function recordOf({ bundle, pass }: Unit): RecordInStream | undefined {
  return pass.appRecords.byKey.get(recordKey(bundle.facts.name, pass.clusterStage));
}

/** The fields of a record that say which app it is about, and where. */
export function placeOf({ bundle, pass }: Unit): Pick<ToldApp, "identity" | "clusterStage" | "stages"> {
  const { rollout, clusterStage, appRecords } = pass;
  const identity = pass.identityOf(bundle.record);
  const own = rollout.stages?.ofBundle(identity.bundle) ?? [];
  // A bundle without clusters, such as a new one that Fleet cannot process, may be meant for any stage.
  const found = own.length > 0 || identity.stage !== undefined ? own : (rollout.stages?.all ?? []);
  const plain = found.length === 1 ? stageOf({ target: appRecords.rule.target, named: identity.stage }) : undefined;
  const stages = found.length === 0 || isSameValue(found[0], plain) ? undefined : found;
  return { identity, clusterStage: clusterStage || undefined, stages };
}

/** The number of bundles that the changes are about. A bundle can have a change in each stage. */
export function bundleCountOf(changes: readonly AppChange[]): number {
  return new Set(changes.map((it) => it.after.identity.bundle)).size;
}

/** False if the rule refuses every event with these fields about the app, in each of its stages. */
export function mayAskForApp(
  rule: Rule,
  record: Pick<ToldApp, "identity" | "stages">,
  known: Parameters<typeof mayAskFor>[1],
): boolean {
  const { app } = appData({ listed: [record.identity] });
  return stagesOfRecord(record, rule).some((it) => mayAskFor(rule, { ...known, app, ...stageData([it]) }));
}
