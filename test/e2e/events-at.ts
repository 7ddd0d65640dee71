import type { ReceiverWorld } from "../../simulator/world/receiver.ts";
import { Places } from "../stories/scenarios/places.ts";

/**
 * The events that a receiver accepted at one path, in order. "2 GitRepoReady 1d0c3e2…" gives the sequence number (counted from
 * the stream's first event), the type and the commit.
 */
export function eventsAt(world: ReceiverWorld, path: string): readonly string[] {
  const places = new Places();
  return world
    .accepted()
    .filter((it) => it.path === path)
    .map(({ body }) => {
      const event = JSON.parse(body) as Event;
      return `${places.of(event)} ${event.type} ${event.data.commit}`;
    });
}

interface Event {
  readonly type: string;
  readonly stream: string;
  readonly sequence: number;
  readonly data: { readonly commit: string };
}
