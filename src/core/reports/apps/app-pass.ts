import type { AppsOn } from "../../app/apps-on.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import type { ToldApp } from "../../delivery/stream/told-apps.ts";
import type { AppNews } from "../../message/app-news.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import type { Alarm } from "../../verdict/alarm.ts";
import type { Rollout, TargetBundles } from "../../verdict/rollout.ts";
import type { AppEvent } from "../../event-schema/event-types.ts";
import type { RecordInStream, AppRecords } from "./app-records.ts";

/** One pass over a GitRepo's apps in one target, for one rule. */
export interface AppPass {
  readonly appRecords: AppRecords;
  /** The GitRepo's own stream, whose journal and ledger have seen the rollout. */
  readonly stream: StreamState;
  readonly rollout: Rollout;
  readonly targetBundles: TargetBundles;
  readonly knowledge: Knowledge;
  readonly alarm: Alarm;
  /** False while the order of Fleet's commit is in doubt. Only what that commit has not changed can be news then. */
  readonly isAdmitted: boolean;
  /** True after a forced sync of this commit. Fleet then gives every bundle other options, which is no change of an app. */
  readonly isForced: boolean;
  readonly identityOf: AppsOn["identityOf"];
  /** The ledger's entries that changed a bundle, oldest first. */
  readonly entriesOf: (bundle: string) => readonly Entry[];
}

/** What has happened to one app, compared with what the receiver knows. */
export interface AppChange {
  readonly event: AppEvent;
  readonly before: RecordInStream | undefined;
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
  readonly details?: Pick<AppNews, "isLater" | "removal" | "remark" | "podFault" | "isStillEdited">;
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
