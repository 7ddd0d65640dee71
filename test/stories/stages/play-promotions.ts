import { Dice } from "../../../simulator/simulation/dice.ts";
import { apps, copied, failsMs, plain, shipped } from "../apps/on-call.ts";
import { neighbourName } from "../bundles/neighbour.ts";
import { drawFleet, estateOf, fleetText, type Playing } from "../random/fleet.ts";
import { blameIn, type Said } from "../random/fleet-twins.ts";
import { columnsOf } from "../../support/samples/ask-history.ts";
import type { Twin } from "./twins.ts";
import { chart, deploysMs, startWorld, tags, type World } from "./world.ts";

const names = ["cart", "web"];
/** An app whose version never changes. */
const bystander = "wiki";
/** Production has two spellings. */
const stages = ["dev", "prod", "test", "production"];
const firstTags = Object.fromEntries(stages.map((it) => [it, "1.0"]));
const mergeCount = 8;

/** Each act is followed by a rest, so that a twin in another fleet goes through the same states, whenever its GitRepos poll. */
class Plot {
  readonly story: string[] = [];
  readonly findings: string[] = [];
  readonly rests: { readonly after: string; readonly said: readonly Said[] }[] = [];
  readonly #versions = new Map(names.map((it) => [it, { ...firstTags }]));
  readonly #it: World;
  readonly #dice: Dice;

  constructor(it: World, dice: Dice) {
    [this.#it, this.#dice] = [it, dice];
  }

  async promote(): Promise<void> {
    const [it, dice, number] = [this.#it, this.#dice, this.#it.merges.length + 1];
    const [app, isBroken] = [dice.pick(names), dice.chance(0.3)];
    const chosen = [dice.pick(stages), ...stages.filter(() => dice.chance(0.2))];
    const changed = Object.fromEntries(chosen.map((stage) => [stage, `${number}.${isBroken ? "l" : "1"}`]));
    Object.assign(this.#versions.get(app)!, changed);
    const nextDoor = dice.weighted({ rests: 4, raises: 1, breaks: 1 });
    if (nextDoor !== "rests" && it.neighbour !== undefined) {
      this.story.push(`the neighbour ${nextDoor} its ${app}`);
      await it.neighbour.release(app, { isBroken: nextDoor === "breaks" });
    }
    await it.merge(`Change ${number}`, tags(app, changed), 0);
    await this.#rest(`#${number} ${app} ${JSON.stringify(changed)}`, isBroken ? failsMs : deploysMs);
    this.#judgePager(number);
    const cluster = `c${stages.indexOf(chosen[0]!) + 1}`;
    const then = dice.weighted({ nothing: 6, crash: 1, outage: 2 });
    if (then !== "nothing" && !isBroken) await this.#crash(then === "crash" ? [app] : [...names, bystander], cluster);
  }

  /** A failed Job blocks other changes only within its GitRepo, so the next change is its fix. */
  async breakJob(): Promise<void> {
    for (const text of ["a: [", "{}"]) {
      const { number } = await this.#it.merge("Job", { [`apps/${bystander}/fleet.yaml`]: `${text}\n` }, 0);
      await this.#rest(`#${number} fleet.yaml is ${text}`, 2 * deploysMs);
    }
  }

  async #crash(among: readonly string[], cluster: string): Promise<void> {
    const it = this.#it;
    const running = among.filter((app) => it.liveOn(app, cluster)!.isHealthy);
    for (const isHealthy of [false, true]) {
      for (const app of running) it.setHealthy(app, cluster, isHealthy);
      await this.#rest(`${isHealthy ? "heal" : "crash"} ${running.join(", ")} on ${cluster}`, failsMs / 2);
      if (running.length > 1) this.#judgeOutage();
    }
  }

  /** Each change touches one app, so an outage of several apps must not blame a deployed change. */
  #judgeOutage(): void {
    const [before, { after, said }] = [this.rests.at(-2)!, this.rests.at(-1)!];
    for (const [index, now] of said.entries()) {
      const earlier = before.said[index]!;
      if (!earlier.comments.includes("### ✅")) continue;
      const blames = [...blameIn(now)].filter((it) => ![...blameIn(earlier)].includes(it));
      if (!now.comments.includes("### ✅")) blames.push("is no longer deployed");
      this.findings.push(...blames.map((it) => `after ${after}, which is an outage: #${now.number} ${it}`));
    }
  }

  #judgePager(number: number): void {
    const failing = names.filter((name) =>
      Object.entries(this.#versions.get(name)!).some(([stage, version]) => stage.startsWith("prod") && version.endsWith("l")),
    );
    const open = this.#it.alerts.flatMap((it) => (it.isOpen ? [...it.gitRepos] : []));
    const paged = names.filter((name) => open.some(([gitRepo, named]) => gitRepo !== neighbourName && named.has(name)));
    if (paged.join() !== failing.join())
      this.findings.push(`after #${number}, production fails for [${failing.join()}], but [${paged.join()}] page`);
  }

  async #rest(after: string, ms: number): Promise<void> {
    const [it, restarts] = [this.#it, this.#dice.chance(0.2)];
    await it.pass(ms);
    if (restarts) await it.stage.restart();
    const chat = it.newPosts("/slack");
    const said = it.merges.map(async ({ number, sha }) => ({
      number,
      comments: it.comment(number),
      statuses: [...(await it.host.statuses(sha)).values()],
      chat,
      places: columnsOf(it.status({ pullRequest: number, repository: it.host.fullName }), "APP", "STAGE", "STATE"),
    }));
    this.story.push(restarts ? `${after}; restart` : after);
    this.rests.push({ after, said: await Promise.all(said) });
  }
}

/** The Slack recipe, which can mention every author of a story. */
function chatOfAll(): object {
  const spec = shipped("slack");
  for (let number = 1; number <= mergeCount; number += 1)
    Object.assign(spec.destinations[0]!.webhook.mentions, { [`author${number}`]: `U${number}` });
  return plain(spec);
}

/**
 * Runs a random story in which each stage has its own version, and some versions cannot be pulled. After each merge, a pager with
 * `when: production` must have alerts for exactly the apps that fail on production's clusters.
 */
export async function playPromotions(seed: number, playing: Playing<World> & { readonly hasStages?: boolean } = {}) {
  const { hasStages = false, sabotage } = playing;
  const [dice, fleet] = [new Dice(seed).fork("promotions"), drawFleet(seed, stages, playing.fleet)];
  const files = Object.assign(apps(bystander), ...names.map((it) => chart(it, firstTags))) as ReturnType<typeof apps>;
  await using it = await startWorld({ files, seed, ...estateOf(fleet, [...names, bystander]), hasStages, when: "production" });
  const log = copied("slack", { order: "every", webhook: { url: "https://receiver.example.com/log" } });
  await it.stage.notify("log", hasStages ? log : plain(log));
  await it.stage.notify("slack", chatOfAll());
  await sabotage?.(it);
  const plot = new Plot(it, dice);
  while (it.merges.length < mergeCount) await (it.merges.length === 4 && dice.chance(0.3) ? plot.breakJob() : plot.promote());
  const events = it.newPosts("/log").filter((event) => !String(event["stream"]).includes(`/${neighbourName}:`));
  const twin = { fleet, events, comments: it.merges.map(({ number }) => it.comment(number)) } as unknown as Twin;
  return { story: [fleetText(fleet), ...plot.story], findings: plot.findings, rests: plot.rests, ...twin };
}
