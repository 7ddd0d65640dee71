import { namespace } from "../../../simulator/simulation/simulated-notification.ts";
import type { SimulatedWorld } from "../../../simulator/simulation/simulated-world.ts";

/** `cluster c1 to prod` gives it the label `stage`. */
export function changeCluster(world: SimulatedWorld, [name = "", state = "", stage = ""]: readonly string[]): void {
  const { fleet, offline, gitRepos } = world;
  if (state === "joins") return fleet.addCluster({ namespace, name, labels: stage === "" ? {} : { stage } });
  if (state === "to") return fleet.setClusterLabels(name, { stage });
  if (state === "leaves") return fleet.removeCluster(name);
  if (state === "offline" || state === "online") {
    if (state === "offline") offline.add(name);
    else offline.delete(name);
    world.tell(`${name} is ${state}`);
    fleet.setClusterOnline(name, state === "online");
    return;
  }
  if (!["ill", "ready", "modified", "unmodified"].includes(state))
    throw new Error(`no state "${state}". Allowed: joins, to, leaves, offline, online, ill, ready, modified, unmodified`);
  for (const gitRepo of gitRepos) {
    const paths = fleet.runs(name, gitRepo.name).keys();
    for (const path of paths) {
      const target = { gitRepo: gitRepo.name, path, cluster: name };
      if (state.endsWith("modified")) fleet.setWhole(target, state === "unmodified");
      else fleet.setHealthy(target, state === "ready");
    }
  }
}
