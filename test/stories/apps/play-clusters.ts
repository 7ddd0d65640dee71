import { Dice } from "../../../simulator/simulation/dice.ts";
import { drawFleet, estateOf, fleetText, type Playing } from "../random/fleet.ts";
import { type Round, judgeClusters } from "./judge-clusters.ts";
import { startTroubledFleet, type TroubledFleet } from "./troubled-fleet.ts";

/** Longer than three check-ins, and the wait after a restart. */
const restMinutes = 65;

/**
 * Runs a random story of clusters that go offline, return and reboot. Cart is down in dev all the time. At the end, everything is
 * fixed.
 */
export async function playClusters(seed: number, { sabotage }: Pick<Playing<TroubledFleet>, "sabotage"> = {}) {
  const dice = new Dice(seed).fork("clusters");
  const fleet = drawFleet(seed, ["dev", "prod", "prod"]);
  await using it = await startTroubledFleet(fleet.division, { seed, ...estateOf(fleet, ["cart", "pay"]) });
  it.setPods("cart", ["c1"], "0/2");
  await it.minutes(15);
  sabotage?.(it);
  it.headlines();
  const [story, rounds, dead] = [[fleetText(fleet)], [] as Round[], new Set<string>()];
  for (let left = 5; left >= 0; left -= 1) {
    const acts = { dies: 3, reboots: 2, drains: 2, returns: dead.size > 0 ? 3 : 0 };
    const act = left === 0 || dead.size === it.clusters.length ? "returns" : dice.weighted(acts);
    const among = it.clusters.filter((one) => dead.has(one) === (act === "returns"));
    const one = among.length === 0 ? "" : dice.pick(among);
    const clusters = among.filter((other) => other === one || left === 0 || dice.chance(0.4));
    const callsBefore = it.alerts.length;
    await perform(it, { act, clusters, dice });
    const restartsAfter = dice.chance(0.4) ? dice.between(0, 46) : undefined;
    await it.minutes(restartsAfter ?? 0);
    if (restartsAfter !== undefined) await it.stage.restart(0);
    await it.minutes(restMinutes - (restartsAfter ?? 0));
    for (const cluster of clusters) dead[act === "dies" ? "add" : "delete"](cluster);
    story.push(`${clusters.join(", ")} ${act}${restartsAfter === undefined ? "" : `; restart after ${restartsAfter} min`}`);
    const told = { chat: it.headlines(), calls: it.alerts.length - callsBefore, open: it.openAlerts().length };
    rounds.push({ act, clusters, ...told });
  }
  return { story, findings: judgeClusters(fleet.stages, rounds) };
}

async function perform(it: TroubledFleet, { act, clusters, dice }: Pick<Round, "act" | "clusters"> & { dice: Dice }) {
  if (act === "dies" || act === "returns") return it.setOnline(clusters, act === "returns");
  if (act === "drains") {
    it.setPods("pay", clusters, dice.pick(["1/2", "7/8"]), { isError: dice.chance(0.5) });
    await it.minutes(dice.between(1, 8));
    return it.setPods("pay", clusters, "all");
  }
  // The agent may see the Pods go before it stops itself.
  if (dice.chance(0.5)) it.setPods("pay", clusters, "0/2");
  await it.pass(20_000);
  it.setOnline(clusters, false);
  await it.minutes(dice.between(1, 4));
  it.setPods("pay", clusters, "all");
  it.setOnline(clusters, true);
}
