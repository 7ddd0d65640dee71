import type { EventType } from "../rule.ts";
import type { WebhookSpec } from "./webhook-schema.ts";
import type { ErrorSetting } from "../../destination/error-policy.ts";
import type { HostSpecs } from "../../destination/host-spec.ts";

/**
 * One entry of `spec.destinations` of a Notification or ClusterNotification. Absent fields come from the level above or are
 * defaults.
 */
export interface DestinationSpec extends HostSpecs {
  readonly name: string;
  readonly events?: readonly EventType[] | undefined;
  readonly when?: string | undefined;
  readonly unchanged?: "report" | "skip" | undefined;
  readonly untargeted?: "removal" | "failure" | undefined;
  readonly errors?: ErrorSetting | undefined;
  readonly order?: "latest" | "every" | undefined;
  readonly suspend?: boolean | undefined;
  /** Only in a ClusterNotification. */
  readonly final?: boolean | undefined;
  /** Only in a ClusterNotification. */
  readonly overridable?: readonly string[] | undefined;
  readonly webhook?: WebhookSpec | undefined;
  readonly history?: object | undefined;
}
