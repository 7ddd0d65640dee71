import { Dice } from "../../simulator/simulation/dice.ts";
import { recordedTimings } from "../../simulator/world/fleet-timings.ts";
import { pausesMs, restMs, withOutages } from "../apps/faults.ts";
import { judgeMishaps, type Told, type Truth } from "./judge-mishaps.ts";
import { release, type Shop, startShop } from "./world.ts";

const stages = { c1: "dev", c2: "prod", c3: "prod" };
const clusters = Object.keys(stages) as readonly (keyof typeof stages)[];
const names = ["cart", "pay"];
/** Fleet has polled, and its Job has ended. Signalman can tell a deletion by hand only from then on. */
const jobMs = 60_000;

/** What the story knows beside the simulator. */
class Plot {
  isServerDown = false;
  isBlocked = false;
  /** For each app without a Bundle, the clusters that have had their label ever since. */
  readonly deleted = new Map<string, Set<string>>();
  readonly unlabelled = new Set<string>();
  /** The app of each pull request. */
  readonly changed = ["pay"];
  readonly #it: Shop;
  readonly #dice: Dice;

  constructor(it: Shop, dice: Dice) {
    [this.#it, this.#dice] = [it, dice];
  }

  get targeted(): readonly string[] {
    return clusters.filter((it) => !this.unlabelled.has(it));
  }

  async act(act = this.#dice.weighted({ merge: 4, server: 2, sync: 3, delete: 2, label: 3 })): Promise<string> {
    const [it, app] = [this.#it, this.#dice.pick(names)];
    if (act === "label") return this.#relabel(this.#dice.pick(clusters));
    if (act === "server") {
      this.isServerDown = !this.isServerDown;
      it.setChartFault(this.isServerDown ? "serverDown" : null);
      return `the chart's server is ${this.isServerDown ? "down" : "back"}`;
    }
    if (act === "delete") {
      it.deleteBundle(app);
      this.deleted.set(app, this.deleted.get(app) ?? new Set(this.targeted));
      return `the Bundle of ${app} is deleted`;
    }
    if (act === "sync") it.forceSync();
    else await it.merge(`Raise ${app}`, release(app, this.changed.push(app) + 1), 0);
    await it.pass(jobMs);
    this.isBlocked = this.isServerDown;
    if (!this.isBlocked || it.fleetVersion === "0.17") this.deleted.clear();
    return act === "sync" ? "a forced sync" : `#${this.changed.length} raises ${app}`;
  }

  #relabel(cluster: keyof typeof stages): string {
    const isBack = this.unlabelled.delete(cluster);
    if (!isBack) this.unlabelled.add(cluster);
    for (const it of this.deleted.values()) it.delete(cluster);
    this.#it.fleet.setClusterLabels(cluster, isBack ? { stage: stages[cluster] } : {});
    return `${cluster} ${isBack ? "gets" : "loses"} its label`;
  }
}

/** The tag that each cluster runs of each app. #1 sets the tag 2. */
function liveTags(it: Shop) {
  return clusters.flatMap((cluster) =>
    names.flatMap((app) => {
      const manifest = it.fleet.runs(cluster, "house").get(`apps/${app}`)?.manifest;
      return manifest === undefined ? [] : { cluster, app, tag: Number(new RegExp(`${app}:(\\d+)`).exec(manifest)![1]) };
    }),
  );
}

async function toldIn(it: Shop): Promise<Told> {
  const changes = it.merges.map(async ({ number, sha }) => ({ comment: it.comment(number), status: await it.stateOn(sha) }));
  return {
    chat: it.newPosts("/slack").map((post) => JSON.stringify(post)),
    openAlerts: it.openAlerts(),
    changes: await Promise.all(changes),
    lastEvent: String(it.posts.findLast(({ path }) => path === "/log")?.body["type"]),
    statusText: it.sweptStatus().text(),
  };
}

/** Plays sound changes among troubles that no commit causes. `sabotage` breaks a rule on purpose. */
export async function playMishaps(seed: number, sabotage = (_it: Shop) => {}) {
  const dice = new Dice(seed).fork("mishaps");
  const fleetVersion = dice.pick(["0.16", "0.16", "0.17"] as const);
  await using it = await startShop({ stages, seed, fleetVersion, fleetTimings: { ...recordedTimings, lostSyncs: 0.5 } });
  await it.stage.notify("log", { destinations: [{ name: "log", webhook: { url: "https://receiver.example.com/log" } }] });
  const [plot, outages, story] = [new Plot(it, dice), withOutages(it), [`Fleet ${fleetVersion}`]];
  // The log begins with the next commit.
  story.push(await plot.act("merge"));
  sabotage(it);
  let before = liveTags(it);
  const highest = new Map(before.map(({ app, tag }) => [app, tag]));
  for (let act = 1; act <= 14; act += 1) {
    const [text, pauseMs, fault] = [
      await plot.act(),
      dice.pick(pausesMs.slice(1)),
      dice.weighted({ "": 6, restart: 2, outage: 2 }),
    ];
    await it.pass(pauseMs);
    if (fault === "restart") await it.stage.restart(jobMs);
    if (fault === "outage") outages[dice.pick(["receiverMs", "hostMs"] as const)] = it.now() + dice.between(5_000, 400_000);
    story.push(`${text}; ${pauseMs} ms; ${fault}`);
    if (act % 2 === 0) await it.pass(restMs);
    const live = liveTags(it);
    for (const { app, tag } of live) highest.set(app, Math.max(highest.get(app) ?? 0, tag));
    if (act % 2 === 1) continue;
    const { targeted } = plot;
    const runsEverywhere = (app: string, tag: number) =>
      targeted.length > 0 && targeted.every((one) => live.some((it) => it.cluster === one && it.app === app && it.tag === tag));
    const truth: Truth = {
      deleted: [...plot.deleted].flatMap(([app, lacking]) => (lacking.size > 0 ? app : [])),
      uninstalled: before.filter(({ app, cluster }) => plot.unlabelled.has(cluster) && !plot.deleted.has(app)),
      isBlocked: plot.isBlocked,
      hasClusters: targeted.length > 0,
      changes: plot.changed.map((app, index) => ({
        app,
        runs: runsEverywhere(app, index + 2),
        hasRun: (highest.get(app) ?? 0) >= index + 2,
      })),
    };
    const findings = judgeMishaps(truth, await toldIn(it));
    story.push("rest");
    if (findings.length > 0) return { story, findings };
    before = live;
  }
  return { story, findings: [] };
}
