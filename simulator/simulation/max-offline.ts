import { Dice } from "./dice.ts";
import { hasClusterNews } from "./has-cluster-news.ts";
import type { NotificationMaker } from "./notification-of-world.ts";

/** The Notification's `maxOffline` in this seed's world. Only worlds with cluster events last until a cluster counts as offline. */
export function maxOfflineOf(seed: number): number {
  return hasClusterNews(seed) && new Dice(seed).fork("max offline").chance(0.5) ? 1 : 0;
}

export function withMaxOffline(make: NotificationMaker, maxOffline: number): NotificationMaker {
  return (state) => {
    const object = make(state) as { spec: object };
    return { ...object, spec: { ...object.spec, maxOffline } };
  };
}
