import type { EventType } from "../event-schema/event-types.ts";

/** The events that a mark on a commit shows. Events after a commit was deployed do not rewrite its mark. */
export const markEvents = [
  "GitRepoDeploying",
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
] as const satisfies readonly EventType[];

/**
 * The events that destinations on a git host can subscribe to. A mark needs no GitRepoWaiting: its pending text has the same
 * information.
 */
export const hostEvents = [...markEvents, "GitRepoWaiting"] as const satisfies readonly EventType[];
