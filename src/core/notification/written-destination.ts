import type { WrittenGitHub } from "./github/git-hub-types.ts";
import type { EventType } from "./rule.ts";
import type { WrittenWebhook } from "./written-webhook.ts";

/** One entry of `spec.destinations`, of either kind, as written. Absent fields come from the level above or are defaults. */
export interface WrittenDestination {
  readonly name: string;
  readonly events?: readonly EventType[] | undefined;
  readonly when?: string | undefined;
  readonly unchanged?: "report" | "skip" | undefined;
  readonly order?: "latest" | "every" | undefined;
  readonly suspend?: boolean | undefined;
  readonly github?: WrittenGitHub | undefined;
  readonly webhook?: WrittenWebhook | undefined;
}
