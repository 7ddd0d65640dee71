import { Dice } from "../../../simulator/simulation/dice.ts";
import { statesOf } from "../../../simulator/world/comment-table.ts";
import { recordedTimings } from "../../../simulator/world/fleet-timings.ts";
import { pausesMs, restMs, withOutages } from "../apps/faults.ts";
import { isOfJob, withJobAlert } from "../apps/judge-alerts.ts";
import type { Part } from "../bundles/estate.ts";
import { drawFleet, type DrawnFleet, estateOf, fleetText, type Playing } from "../random/fleet.ts";
import { judgeMishaps, type Told, type Truth } from "./judge-mishaps.ts";
import { release, type Shop, startShop } from "./world.ts";

const names = ["cart", "pay"];
/** Fleet has polled, and its Job has ended. Signalman can detect a manual deletion only from then on. */
const jobMs = 60_000;

/** The state that the story tracks in addition to the simulator's. */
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
  readonly #fleet: DrawnFleet;

  constructor(it: Shop, dice: Dice, fleet: DrawnFleet) {
    [this.#it, this.#dice, this.#fleet] = [it, dice, fleet];
  }

  get targeted(): readonly string[] {
    return this.#it.clusters.filter((it) => !this.unlabelled.has(it));
  }

  async act(act = this.#dice.weighted({ merge: 4, server: 2, sync: 3, delete: 2, label: 3 })): Promise<string> {
    const [it, app] = [this.#it, this.#dice.pick(names)];
    if (act === "label") return this.#relabel(this.#dice.pick(it.clusters));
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
    const blocksOnlyCache = it.fleetVersion === "0.17" || this.#fleet.division === "a GitRepo for each app";
    if (!this.isBlocked || blocksOnlyCache) this.deleted.clear();
    return act === "sync" ? "a forced sync" : `#${this.changed.length} raises ${app}`;
  }

  #relabel(cluster: string): string {
    const isBack = this.unlabelled.delete(cluster);
    if (!isBack) this.unlabelled.add(cluster);
    for (const it of this.deleted.values()) it.delete(cluster);
    this.#it.fleet.setClusterLabels(cluster, isBack ? { stage: this.#fleet.stages[cluster]! } : {});
    return `${cluster} ${isBack ? "gets" : "loses"} its label`;
  }
}

/** The tag that each cluster runs of each app. #1 sets the tag 2. */
function liveTags(it: Shop) {
  return it.clusters.flatMap((cluster) =>
    names.flatMap((app) => {
      const manifest = it.liveOn(app, cluster)?.manifest;
      return manifest === undefined ? [] : { cluster, app, tag: Number(new RegExp(`${app}:(\\d+)`).exec(manifest)![1]) };
    }),
  );
}

/** What the clusters run now, ran at the last steady state, and have run after any act. */
type Tags = Readonly<Record<"live" | "before" | "ever", ReturnType<typeof liveTags>>>;

function truthOf({ apps, clusters }: Part, plot: Plot, { live, before, ever }: Tags): Truth {
  const targeted = clusters.filter((it) => !plot.unlabelled.has(it));
  const isHere = (it: Tags["live"][number]) => apps.includes(it.app) && clusters.includes(it.cluster);
  const runsEverywhere = (app: string, tag: number) =>
    targeted.length > 0 && targeted.every((one) => live.some((it) => it.cluster === one && it.app === app && it.tag === tag));
  return {
    deleted: apps.filter((app) => clusters.some((it) => plot.deleted.get(app)?.has(it))),
    uninstalled: before.filter((it) => isHere(it) && plot.unlabelled.has(it.cluster) && !plot.deleted.has(it.app)),
    isBlocked: plot.isBlocked && apps.includes("cache"),
    hasClusters: targeted.length > 0,
    changes: plot.changed.map((app, index) => ({
      app,
      isHere: apps.includes(app),
      runs: runsEverywhere(app, index + 2),
      hasRun: ever.some((it) => isHere(it) && it.app === app && it.tag >= index + 2),
    })),
  };
}

async function toldOf({ gitRepo, context }: Part, it: Shop, hasJobAlert: boolean): Promise<Omit<Told, "chat">> {
  const changes = it.merges.map(async ({ number, sha }) => {
    const [comment, status] = [it.comment(number), (await it.host.statuses(sha)).get(context)];
    return { comment, row: statesOf(comment, gitRepo).join(), status: status ? `${status.state}: ${status.description}` : "" };
  });
  const paged = it.alerts.flatMap((one) => (one.isOpen && !isOfJob(one) ? [...(one.gitRepos.get(gitRepo)?.keys() ?? [])] : []));
  const last = it.posts.findLast(({ path, body }) => path === "/log" && String(body["stream"]).includes(`/${gitRepo}:`));
  return {
    openAlerts: [...(hasJobAlert ? ["/"] : []), ...paged.map((app) => `/${app}`)],
    changes: await Promise.all(changes),
    lastEvent: String(last?.body["type"]),
    statusText: it.sweptStatus(gitRepo).text(),
  };
}

async function judge(it: Shop, plot: Plot, tags: Tags): Promise<readonly string[]> {
  const chat = it.newPosts("/slack").map((post) => JSON.stringify(post));
  const parts = it.partsOf(["cache", ...names]).map((part) => ({ ...part, stage: "", truth: truthOf(part, plot, tags) }));
  const blocked = parts.filter(({ truth }) => truth.isBlocked && truth.hasClusters);
  const alerted = new Set(withJobAlert(it.alerts, blocked).map(({ gitRepo }) => gitRepo));
  const ofParts = parts.map(async (part) =>
    judgeMishaps(part.truth, { ...(await toldOf(part, it, alerted.has(part.gitRepo))), chat }),
  );
  return [...new Set((await Promise.all(ofParts)).flat())];
}

/** Runs valid changes among problems that no commit causes, and checks each GitRepo at each steady state. */
export async function playMishaps(seed: number, playing: Playing<Shop> = {}) {
  const [dice, fleet] = [new Dice(seed).fork("mishaps"), drawFleet(seed, ["dev", "prod"], playing.fleet)];
  const fleetVersion = dice.pick(["0.16", "0.16", "0.17"] as const);
  const fleetTimings = { ...recordedTimings, lostSyncs: 0.5 };
  await using it = await startShop({ ...estateOf(fleet, ["cache", ...names]), seed, fleetVersion, fleetTimings });
  await it.stage.notify("log", { destinations: [{ name: "log", webhook: { url: "https://receiver.example.com/log" } }] });
  const [plot, outages, story] = [new Plot(it, dice, fleet), withOutages(it), [fleetText(fleet), `Fleet ${fleetVersion}`]];
  // The log begins with the next commit.
  story.push(await plot.act("merge"));
  playing.sabotage?.(it);
  let before = liveTags(it);
  const ever = [...before];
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
    ever.push(...live);
    if (act % 2 === 1) continue;
    const findings = await judge(it, plot, { live, before, ever });
    story.push("rest");
    if (findings.length > 0) return { story, findings };
    before = live;
  }
  return { story, findings: [] };
}
