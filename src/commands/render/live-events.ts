import type { EventType } from "../../core/notification/rule.ts";
import type { RolloutPhase } from "../../core/verdict/rollout.ts";

/**
 * The events that follow from a GitRepo's current state, each with the rollout phase that it requires (null: any phase).
 * Rollbacks and removals are only visible while they happen, and events about one cluster need that cluster.
 */
export const phaseOfEvent = {
  GitRepoAdded: null,
  GitRepoDeploying: "deploying",
  GitRepoReady: "ready",
  GitRepoFailed: "failed",
  GitRepoDegraded: "failed",
} as const satisfies Partial<Record<EventType, RolloutPhase | null>>;

export type LiveEvent = keyof typeof phaseOfEvent;

export const liveEvents = Object.keys(phaseOfEvent) as readonly LiveEvent[];

export function isLiveEvent(event: EventType): event is LiveEvent {
  return Object.hasOwn(phaseOfEvent, event);
}
