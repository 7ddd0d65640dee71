import { Dice } from "../../../simulator/simulation/dice.ts";
import { bundles } from "../bundles/estate.ts";
import { drawFleet, estateOf, fleetText, type Playing } from "../random/fleet.ts";
import { beginFault, pausesMs, restMs, withOutages } from "./faults.ts";
import { judgeGauge, judgePager, type TrueHealth } from "./judge-alerts.ts";
import { apps, copiedPager, type OnCall, type Page, pagedApps, startOnCall, withTypo } from "./on-call.ts";

const names = ["cart", "mail", "pay", "radio", "wiki"];

interface World {
  isJobBroken: boolean;
  hasTypo: boolean;
}

/** Something happens to some apps on some clusters of a stage, so that failures grow and shrink. */
function changeClusters(it: OnCall, dice: Dice): string {
  const stage = dice.chance(0.8) ? "prod" : "staging";
  const all = it.clusters.filter((cluster) => it.targetOf(cluster) === stage);
  const clusters = dice.chance(0.4) ? all : [dice.pick(all)];
  const chosen = dice.chance(0.25) ? names : [dice.pick(names.slice(0, 3))];
  const acts = {
    crash: (app: string, cluster: string) => it.setHealthy(app, cluster, false),
    restart: (app: string, cluster: string) => it.setHealthy(app, cluster, true),
    edit: (app: string, cluster: string) => it.setWhole(app, cluster, false),
    delete: it.deleteWorkload,
    heal: (app: string, cluster: string) => (it.setHealthy(app, cluster, true), it.setWhole(app, cluster, true)),
  };
  const act = dice.weighted({ crash: 4, restart: 3, edit: 4, delete: 1, heal: 3 });
  for (const app of chosen) for (const cluster of clusters) acts[act](app, cluster);
  return `${act} ${chosen.join(", ")} on ${clusters.join(", ")}`;
}

async function actOnce(it: OnCall, { dice, world, tag }: { dice: Dice; world: World; tag: number }): Promise<string> {
  const act = dice.weighted({ clusters: 12, merge: 3, job: 1, typo: 2 });
  if (act === "clusters") return changeClusters(it, dice);
  if (act === "typo") {
    world.hasTypo = !world.hasTypo;
    await it.stage.notify("team", world.hasTypo ? withTypo(it.spec) : it.spec);
    return world.hasTypo ? "a typo in the Notification" : "the typo is mended";
  }
  if (act === "job") {
    world.isJobBroken = !world.isJobBroken;
    await it.merge("Job", { "apps/rules/fleet.yaml": world.isJobBroken ? "a: [\n" : "{}\n" }, 0);
    return world.isJobBroken ? "the Job fails" : "the Job is mended";
  }
  const app = dice.pick(names.slice(0, 3));
  const image = `${dice.weighted({ acme: 3, nowhere: 1 })}/${app}:${tag}`;
  await it.merge(image, bundles({ [`apps/${app}`]: image }), 0);
  return `merge ${image}`;
}

/** The clusters of a stage on which an app is down, and those on which it is only edited. */
function troubleOf(it: OnCall, app: string, clusters: readonly string[]) {
  const lives = clusters.map((cluster) => it.liveOn(app, cluster)!);
  const down = lives.filter((live) => !live.isHealthy || live.lacksWorkload === true).length;
  return { down, edited: lives.filter((live) => !live.isWhole).length };
}

/** An outage counts as unreported if it has more than twice the clusters that its last page counted. */
function judgeSize(it: OnCall, { app, gitRepo, stage }: TrueHealth, down: number): string[] {
  const last = it.posts
    .flatMap(({ path, body }) => (path === "/pagerduty" ? (body as unknown as Page) : []))
    .filter(
      (page) =>
        page.dedup_key.includes(`/${stage}/`) && pagedApps(page).some((one) => one.name === app && one.gitRepo === gitRepo),
    )
    .map((page) => JSON.stringify(page))
    .findLast((text) => /clusters|\(on /.test(text) || ofOutage.test(text));
  const counted = clustersCountedIn(last ?? "");
  return down > 2 * counted ? [`its growth is unheard: ${app} in ${stage} is down on ${down}, and ${counted} were told`] : [];
}

/** Runs a random series of outages for two pagers and the gauge, and checks them at each steady state. */
export async function playAlerts(seed: number, playing: Playing<OnCall> = {}) {
  const [dice, fleet] = [new Dice(seed).fork("alerts"), drawFleet(seed, ["staging", "prod"], playing.fleet)];
  const options = { files: apps(...names, "rules"), seed, exportsApps: true, ...estateOf(fleet, [...names, "rules"]) };
  await using it = await startOnCall(options, { copied: copiedPager() });
  const outages = withOutages(it);
  playing.sabotage?.(it);
  const [story, world, ranMs] = [[fleetText(fleet)], { isJobBroken: false, hasTypo: false }, new Map<number, number>()];
  const judge = () => {
    const all = names.flatMap(it.sharesOf).map((share, index) => {
      const { down, edited } = troubleOf(it, share.app, share.clusters);
      if (down === 0) ranMs.set(index, it.now());
      const harm = down > 0 ? "down" : edited > 0 ? "edited" : "none";
      return { ...share, harm, ranMs: ranMs.get(index) ?? 0, down } as const;
    });
    const blocked = world.isJobBroken ? it.sharesOf("rules") : [];
    return [
      ...judgePager(all, { alerts: it.alerts, pagesForEdits: false, blocked }),
      ...judgePager(all, { alerts: it.copiedAlerts, pagesForEdits: true, blocked }).map((text) => `copied: ${text}`),
      ...judgeGauge(all, it.gauge(), blocked),
      ...all.flatMap((health) => judgeSize(it, health, health.down)),
    ];
  };
  for (let act = 1; act <= 16; act += 1) {
    const [text, pauseMs, isRest] = [await actOnce(it, { dice, world, tag: act + 1 }), dice.pick(pausesMs), act % 2 === 0];
    const faultMs = dice.between(0, pauseMs);
    await it.pass(faultMs);
    story.push(`${text}; ${faultMs} ms; ${await beginFault(it, dice, outages)}; ${pauseMs} ms${isRest ? "; rest" : ""}`);
    await it.pass(pauseMs - faultMs + (isRest ? restMs : 0));
    const findings = isRest ? judge() : [];
    if (findings.length > 0) return { story, findings, posts: it.posts };
  }
  return { story, findings: [], posts: it.posts };
}

/** The page of an outage begins with its clusters: "c2, c4: 5 apps are no longer healthy". */
const ofOutage = /: (c\d(?:, c\d)*)(?: and (\d+) more)?: \d+ apps /;

/** The number of failing clusters in a page: its count, or else the number of names. Infinity if it has neither. */
function clustersCountedIn(page: string): number {
  const counted = /(\d+) of \d+ clusters/.exec(page)?.[1];
  const [, names, more = 0] = /\(on ([^()]*?)(?: and (\d+) more)?\)"/.exec(page) ?? ofOutage.exec(page) ?? [];
  return Number(counted ?? (names === undefined ? Infinity : names.split(", ").length + Number(more)));
}
