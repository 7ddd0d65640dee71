import type { Notification } from "./notification.ts";
import type { ClusterMatch } from "../rule.ts";
import type { WrittenDestination } from "./written-destination.ts";

export type WrittenTiming = NonNullable<Notification["spec"]["timing"]>;

/** The settings for judging clusters that a spec of either kind, or one of its targets, may have. */
interface WrittenStandards {
  readonly suspend?: boolean | undefined;
  readonly timing?: WrittenTiming | undefined;
  readonly modified?: "failure" | "ignore" | undefined;
  readonly maxOffline?: number | string | undefined;
}

/** One entry of `spec.targets`, of either kind, as it is written. */
export interface WrittenTarget extends WrittenStandards {
  readonly name: string;
  readonly match?: ClusterMatch | undefined;
  readonly destinations?: readonly WrittenDestination[] | undefined;
}

/** The part of a `spec`, of either kind, that becomes rules. */
export interface WrittenSpec extends WrittenStandards {
  readonly destinations?: readonly WrittenDestination[] | undefined;
  readonly targets?: readonly WrittenTarget[] | undefined;
}
