import type { ClusterNotificationSpec, NotificationSpec } from "./schema.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";

/** A valid Notification or ClusterNotification as it was written: defaults are not filled in, levels not applied. */
export interface Notification {
  readonly identity: NotificationIdentity;
  readonly generation: number;
  /** `metadata.creationTimestamp`; 0 if absent (a file). */
  readonly creationMs: number;
  readonly spec: NotificationSpec | ClusterNotificationSpec;
}

/** A Notification that was never valid. It sends nothing until it is fixed. */
export interface InvalidNotification extends NotificationIdentity {
  /** The Notification without its destinations, if its targets can still be read (`readStages`). */
  readonly stages?: Notification | undefined;
  /** What it overrides, and for which GitRepos, as far as that can be read (`readSelection`). */
  readonly selection?: NotificationSelection | undefined;
}

export type NotificationSelection = Pick<NotificationSpec, "overrides" | "gitRepos" | "helmOps">;

/** A problem, and the Notification that has it. */
export interface NotificationProblem {
  readonly notification: NotificationIdentity;
  readonly problem: Problem;
  /** Set if the Notification still sends all its messages. */
  readonly isWarning?: true;
}
