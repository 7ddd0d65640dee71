import type { Notification } from "./notification.ts";
import type { ClusterMatch } from "../rule.ts";
import type { DestinationSpec } from "./destination-spec.ts";

export type TimingSpec = NonNullable<Notification["spec"]["timing"]>;

/** The settings for evaluating clusters that a spec, or one of its targets, may have. */
interface EvaluationSpec {
  readonly suspend?: boolean | undefined;
  readonly timing?: TimingSpec | undefined;
  readonly modified?: "failure" | "ignore" | undefined;
  readonly maxOffline?: number | string | undefined;
}

/** One entry of `spec.targets` of a Notification or ClusterNotification. */
export interface TargetSpec extends EvaluationSpec {
  readonly name: string;
  readonly match?: ClusterMatch | undefined;
  readonly destinations?: readonly DestinationSpec[] | undefined;
}

/** The part of a Notification's or ClusterNotification's `spec` that becomes rules. */
export interface LevelSpec extends EvaluationSpec {
  readonly destinations?: readonly DestinationSpec[] | undefined;
  readonly targets?: readonly TargetSpec[] | undefined;
}
