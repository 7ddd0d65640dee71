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
    "Keeps what each GitRepo runs on each stage, and its last rollouts, in a RolloutHistory. It has no fields, and takes none of events, when, unchanged and order.",
  );

export const historyEvents = [...hostEvents, "GitRepoDegraded", "GitRepoRemoved"] as const satisfies readonly EventType[];
