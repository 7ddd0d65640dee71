import type { Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../rollout/rollout.ts";
import type { StreamState } from "../stream/stream.ts";

/** The subject of one call of `consider`: a stream, the rule that it follows now, and its current rollout. */
export interface Pass {
  readonly stream: StreamState;
  readonly rule: Rule;
  readonly rollout: Rollout;
}
