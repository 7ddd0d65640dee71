import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import type { GitQuery } from "../git/query.ts";
import type { NotificationIdentity, Problem } from "../notification/rule.ts";
import type { SavedSpec } from "../notification/resolving/spec-in-effect.ts";
import type { HandoverEffect } from "../shards/take-over.ts";
import type { WorkloadRead } from "../workloads/workload-reads.ts";
import type { SecretNeed } from "./secret-needs.ts";

/** The content of a Notification's status; the writer keeps transition times. */
export interface NotificationReport {
  readonly notification: NotificationIdentity;
  readonly uid: string;
  readonly generation: number;
  /** Empty if the Notification is valid, and all of its destinations are sent. */
  readonly problems: readonly Problem[];
  /** Likely mistakes that block nothing. Absent if there are none. */
  readonly warnings?: readonly Problem[];
  /** True if the Notification was never valid, and sends nothing. */
  readonly isRejected: boolean;
  /** The spec in effect, to be saved in the status. Absent if there is none. */
  readonly lastValid?: SavedSpec;
  /**
   * Set if the current spec is rejected, and `lastValid` stays in effect. It has the problems of `lastValid`, each of which blocks
   * only the part that it names.
   */
  readonly fallback?: { readonly problems: readonly Problem[] };
  /** The worst reason why messages are not sent, parked ones first, or null. Becomes a condition and a Warning event. */
  readonly failing: { readonly code: string; readonly message: string } | null;
  readonly streams: { readonly total: number; readonly pending: number; readonly failing: number };
  readonly lastSentMs: number;
  readonly lastError: string;
}

/** A Warning event about a Notification, for an incident that no later status shows. */
export interface NotificationWarning {
  readonly notification: NotificationIdentity;
  /** Set if the event is shown on this GitRepo or HelmOp instead of the Notification. `uid` is then the uid of that object. */
  readonly gitRepo?: { readonly namespace: string; readonly name: string };
  readonly uid: string;
  /** CamelCase, stable; docs/reference/troubleshooting.md explains each. */
  readonly code: "Abandoned" | "NotReported" | "OtherWriter";
  readonly message: string;
}

/** The engine's work: delivery's effects (their contract is on `DeliveryEffect`), git queries, reports and warnings. */
export type CoreEffect =
  | DeliveryEffect
  | HandoverEffect
  /** Answered by exactly one `answered` input. */
  | { readonly kind: "ask"; readonly inquiry: GitQuery }
  /** Answered by exactly one `workloadsRead` input. No message waits for the result. */
  | { readonly kind: "readWorkloads"; readonly read: WorkloadRead }
  /** Answered by exactly one `secretsChecked` input, with a result for each need. */
  | { readonly kind: "checkSecrets"; readonly needs: readonly SecretNeed[] }
  | { readonly kind: "report"; readonly report: NotificationReport }
  | { readonly kind: "warn"; readonly warning: NotificationWarning };
