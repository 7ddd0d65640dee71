import { Dice } from "../../../simulator/simulation/dice.ts";
import { bundles } from "../bundles/estate.ts";
import { estateOf, fleetText, type Playing } from "../random/fleet.ts";
import { startWorld, type World } from "../stages/world.ts";
import { pausesMs, withOutages } from "./faults.ts";
import { type Happening, judgeSiblings } from "./judge-siblings.ts";
import { apps, failsMs, type Post } from "./on-call.ts";

export const siblings: readonly string[] = ["cart", "mail", "pay", "radio", "shop", "wiki"];
const fleet = { division: "a GitRepo for each app", stages: { c1: "prod", c2: "prod" }, hasNeighbour: false } as const;
/** This long after apps went down, their pages are being gathered and sent. */
const pagesMs = 610_000;

/** Most acts affect several GitRepos at once, and a fix often skips some of them. */
class Plot {
  readonly story = [fleetText(fleet)];
  readonly happenings: Happening[] = [];
  #blocked: readonly string[] = [];
  readonly #it: World;
  readonly #dice: Dice;
  readonly #outages: ReturnType<typeof withOutages>;

  constructor(it: World, dice: Dice) {
    const { receiver } = it.stage;
    it.stage.receiver = (request, take) => {
      const body = JSON.parse(request.body) as Post["body"];
      this.happenings.push({ kind: "request", path: new URL(request.url).pathname, body });
      return receiver(request, take);
    };
    [this.#it, this.#dice, this.#outages] = [it, dice, withOutages(it)];
  }

  async round(): Promise<void> {
    if (this.#dice.chance(0.15)) return await this.#block();
    for (let left = this.#dice.between(1, 3); left > 0; left -= 1) await this.#pause(await this.#act());
    await this.#rest();
  }

  async mendAll(): Promise<void> {
    await this.#pause(await this.#merge(siblings, "raises"));
    await this.#rest();
  }

  get #down(): readonly string[] {
    return siblings.filter((app) => this.#it.clusters.some((cluster) => !this.#it.liveOn(app, cluster)!.isHealthy));
  }

  #some(among: readonly string[]): readonly string[] {
    const [one, share] = [this.#dice.pick(among), this.#dice.pick([0, 0.7, 0.7, 1])];
    return among.filter((it) => it === one || this.#dice.chance(share));
  }

  async #act(): Promise<string> {
    const [it, dice, chosen] = [this.#it, this.#dice, this.#some(siblings)];
    const act = dice.weighted({ raises: 2, breaks: 1, crash: 3, heal: this.#down.length > 0 ? 3 : 0 });
    if (act === "raises" || act === "breaks") return await this.#merge(chosen, act);
    const clusters = act === "heal" ? it.clusters : [dice.pick(it.clusters)];
    for (const app of chosen) for (const cluster of clusters) it.setHealthy(app, cluster, act === "heal");
    if (act === "heal") this.happenings.push({ kind: "repair", troubles: troubles(chosen, "down") });
    return `${act} ${chosen.join(", ")} on ${clusters.join(", ")}`;
  }

  async #merge(chosen: readonly string[], act: "raises" | "breaks"): Promise<string> {
    const number = this.#it.merges.length + 1;
    const images = chosen.map((app) => [`apps/${app}`, `${act === "raises" ? "acme" : "nowhere"}/${app}:1.${number}`] as const);
    await this.#it.merge(`Change ${number}`, bundles(Object.fromEntries(images)), 0);
    this.happenings.push({ kind: "merge", number, apps: chosen, down: this.#down });
    if (act === "raises") this.happenings.push({ kind: "repair", troubles: troubles(chosen, "down") });
    return `#${number} ${act} ${chosen.join(", ")}`;
  }

  /** Fleet does not retry a failed Job by itself, so the GitRepos can be unblocked one group at a time. */
  async #block(): Promise<void> {
    this.#blocked = this.#some(siblings);
    await this.#runJobs(this.#blocked, "serverDown");
    await this.#free(this.#some(this.#blocked));
    if (this.#blocked.length > 0) await this.#free(this.#blocked);
  }

  async #free(chosen: readonly string[]): Promise<void> {
    this.#blocked = this.#blocked.filter((it) => !chosen.includes(it));
    this.happenings.push({ kind: "repair", troubles: troubles(chosen, "blocked") });
    await this.#runJobs(chosen, null);
  }

  async #runJobs(chosen: readonly string[], fault: "serverDown" | null): Promise<void> {
    const { mishaps } = this.#it.stage.fleet;
    for (const app of chosen) {
      mishaps.setChartFault(`apps/${app}`, fault);
      mishaps.renewSecret(app);
    }
    await this.#pause(`the charts' server ${fault === null ? "frees" : "blocks"} ${chosen.join(", ")}`);
    await this.#rest();
  }

  /** An outage and a crash are chosen independently, because only their combination causes a retry with different parts. */
  async #pause(text: string): Promise<void> {
    const [it, dice] = [this.#it, this.#dice];
    const [outage, outageMs] = [dice.weighted({ "": 2, receiverMs: 1, answersMs: 1 }), dice.pick([30_000, 200_000, 800_000])];
    const [pauseMs, restarts] = [dice.pick([...pausesMs, pagesMs]), dice.chance(0.4)];
    if (outage !== "") this.#outages[outage] = it.now() + outageMs;
    await it.pass(pauseMs);
    if (restarts) await it.stage.restart(0);
    this.story.push([text, outage && `${outage} ${outageMs}`, `${pauseMs} ms`, restarts && "restart"].filter(Boolean).join("; "));
  }

  async #rest(): Promise<void> {
    await this.#it.pass(failsMs);
    this.story.push("rest");
    this.happenings.push({ kind: "rest", troubles: [...troubles(this.#down, "down"), ...troubles(this.#blocked, "blocked")] });
  }
}

const troubles = (chosen: readonly string[], harm: "down" | "blocked") => chosen.map((app) => `${app} is ${harm}` as const);

/**
 * Runs a random story of six GitRepos, whose messages are joined and whose alerts are shared. At the end, everything is fixed.
 */
export async function playSiblings(seed: number, { sabotage }: Pick<Playing<World>, "sabotage"> = {}) {
  await using it = await startWorld({ files: apps(...siblings), seed, ...estateOf(fleet, siblings) });
  sabotage?.(it);
  const plot = new Plot(it, new Dice(seed).fork("siblings"));
  for (let round = 1; round <= 5; round += 1) await plot.round();
  await plot.mendAll();
  return { story: plot.story, happenings: plot.happenings, findings: judgeSiblings(siblings, plot.happenings) };
}
