import type { ObservedWorld } from "./observed-world.ts";

/** A violation of one of the product's guarantees. */
export interface Violation {
  readonly promise: string;
  /** When it happened, in milliseconds since the epoch. */
  readonly ms: number;
  readonly text: string;
}

/** Checks one guarantee in a world that has ended and settled. */
export type Checker<World extends ObservedWorld = ObservedWorld> = (world: World) => readonly Violation[];
