import type { ObservedWorld } from "./observed-world.ts";

/** A promise that was not kept. */
export interface Violation {
  readonly promise: string;
  /** When, milliseconds since the epoch. */
  readonly ms: number;
  readonly text: string;
}

/** Checks one promise in a world that has reached its quiet end. */
export type Checker<World extends ObservedWorld = ObservedWorld> = (world: World) => readonly Violation[];
