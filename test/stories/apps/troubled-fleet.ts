import { type DrawnFleet, estateOf } from "../random/fleet.ts";
import { startWorld, type WorldOptions } from "../stages/world.ts";
import { apps } from "./on-call.ts";
import { raised } from "./one-cause-world.ts";

export const production = ["c2", "c3", "c4"];
export type TroubledFleet = Awaited<ReturnType<typeof startTroubledFleet>>;

/** The README's install with a chat, a pager and the gauges. Cart and pay run on c1 (dev) and on three clusters of prod. */
export async function startTroubledFleet(
  division: DrawnFleet["division"] = "a GitRepo for each app",
  options: Partial<WorldOptions> = {},
) {
  const stages = { c1: "dev", c2: "prod", c3: "prod", c4: "prod" };
  const it = await startWorld({
    files: apps("cart", "pay"),
    when: "production",
    ...estateOf({ division, stages, hasNeighbour: false }, ["cart", "pay"]),
    ...options,
  });
  const { fleet } = it.stage;
  const minutes = (count: number) => it.pass(count * 60_000);
  await minutes(2);
  return {
    ...it,
    fleet,
    minutes,
    raise: (app: string, passMs = 180_000) => it.merge(`Raise ${app}`, raised([app], String(it.merges.length + 2)), passMs),
    setOnline: (clusters: readonly string[], isOnline: boolean) =>
      clusters.forEach((one) => fleet.setClusterOnline(one, isOnline)),
    /** `available` is a count such as "1/2", or "all". */
    setPods(app: string, clusters: readonly string[], available: string, { isError = false } = {}) {
      const change =
        available === "all" ? { isHealthy: true, pods: undefined } : { isHealthy: false, pods: { available, isError } };
      for (const cluster of clusters) fleet.mishaps.changeLive(it.placeOf(app, cluster), change);
    },
    /** For each page, whether its alert is still open. */
    calls: () => it.alerts.map((one) => (one.isOpen ? "open" : "ended")),
  };
}
