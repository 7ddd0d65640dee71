import { z } from "zod";
import type { EventType } from "../../event-schema/event-types.ts";
import { hostEvents } from "../event-types.ts";

/** The destination that keeps the rollouts of each GitRepo and target in a RolloutHistory. */
export interface HistoryConfig {
  readonly type: "history";
}

export const historySchema = z
  .strictObject({})
  .describe(
    "Records the current deployment and recent rollouts of each GitRepo and stage in a RolloutHistory. Has no fields. Cannot be combined with events, when, unchanged or order.",
  );

export const historyEvents = [...hostEvents, "GitRepoDegraded", "GitRepoRemoved"] as const satisfies readonly EventType[];
