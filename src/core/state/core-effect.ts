import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import type { Inquiry } from "../history/inquiry.ts";
import type { NotificationIdentity, Problem } from "../notification/rule.ts";
import type { HandoverEffect } from "../shards/take-over.ts";

/** What is to be written into a Notification's status; the writer keeps transition times. */
export interface NotificationReport {
  readonly notification: NotificationIdentity;
  readonly uid: string;
  readonly generation: number;
  /** Empty where the Notification is valid, and all of its destinations are sent. */
  readonly problems: readonly Problem[];
  /** True where it is invalid as a whole, so that nothing is sent; else each problem keeps back what it names. */
  readonly isRefused: boolean;
  /** What is worst of what keeps messages back, what is parked first: a condition and a Warning event; null where nothing does. */
  readonly failing: { readonly code: string; readonly message: string } | null;
  readonly streams: { readonly total: number; readonly pending: number; readonly failing: number };
  readonly lastSentMs: number;
  readonly lastError: string;
}

/** Something about a Notification that happened, and that nothing shows later: a Warning event. */
export interface NotificationWarning {
  readonly notification: NotificationIdentity;
  readonly uid: string;
  /** CamelCase, stable; docs/troubleshooting.md explains each. */
  readonly code: "Abandoned";
  readonly message: string;
}

/** Everything that the engine is to do: delivery's effects (their contract is on `DeliveryEffect`), questions, and what people are to see. */
export type CoreEffect =
  | DeliveryEffect
  | HandoverEffect
  /** Answered by exactly one `answered` input. */
  | { readonly kind: "ask"; readonly inquiry: Inquiry }
  | { readonly kind: "report"; readonly report: NotificationReport }
  | { readonly kind: "warn"; readonly warning: NotificationWarning };
