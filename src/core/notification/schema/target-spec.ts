import type { Notification } from "./notification.ts";
import type { ClusterMatch } from "../rule.ts";
import type { DestinationSpec } from "./destination-spec.ts";

export type TimingSpec = NonNullable<Notification["spec"]["timing"]>;

/** The settings for judging clusters that a spec of either kind, or one of its targets, may have. */
interface EvaluationSpec {
  readonly suspend?: boolean | undefined;
  readonly timing?: TimingSpec | undefined;
  readonly modified?: "failure" | "ignore" | undefined;
  readonly maxOffline?: number | string | undefined;
}

/** One entry of `spec.targets`, of either kind, as it is written. */
export interface TargetSpec extends EvaluationSpec {
  readonly name: string;
  readonly match?: ClusterMatch | undefined;
  readonly destinations?: readonly DestinationSpec[] | undefined;
}

/** The part of a `spec`, of either kind, that becomes rules. */
export interface LevelSpec extends EvaluationSpec {
  readonly destinations?: readonly DestinationSpec[] | undefined;
  readonly targets?: readonly TargetSpec[] | undefined;
}
