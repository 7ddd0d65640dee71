import { workload } from "../../simulator/world/fleet-tree-of-files.ts";
import type { Files } from "../../simulator/world/git-repository.ts";
import { listKeptHistories } from "../../src/commands/run/sweep-histories.ts";
import { toHistoryName, toReaderHistory } from "../../src/core/history/stored-history.ts";
import { getFailingApps } from "../../src/core/reconcile/failing-apps.ts";
import { plain, shipped } from "../stories/apps/on-call.ts";
import { askHistory, columnsOf } from "../support/samples/ask-history.ts";
import { readmeInstall } from "../support/samples/readme-install.ts";
import { type Story, type World, failsMs } from "./open-alerts-world.ts";

// A fleet with misleading names, and without `env` labels for its stages. The files in stored/guessed-stages match only this
// story.

const displayName = "management.cattle.io/cluster-display-name";
const clusters = {
  harbour: { env: "prod", "signalman.dev/stage": "prod" },
  mole: { role: "staging" },
  dock: { role: "production" },
  "quay-test": {},
  "quay-prod": {},
  pier: { team: "qa" },
  jetty: {},
  "c-7k2xq": { [displayName]: "dev" },
  "c-4hn8w": { [displayName]: "shop-staging" },
  "c-p5d2m": { [displayName]: "prod" },
  "c-x9r3t": { [displayName]: "lisbon", env: "dev" },
};

/** `on` lists clusters, each optionally with the name of Fleet's target: `CLUSTER=TARGET`. */
const gitRepos = [
  { name: "gitops-dev", path: "workbench", apps: ["editor", "forge"], on: ["harbour"] },
  { name: "data-integration", path: "pipes", apps: ["importer", "broker"], on: ["harbour", "c-x9r3t"] },
  { name: "ab-testing", path: "trials", apps: ["flags", "polls"], on: ["harbour"] },
  { name: "mirror-staging", path: "copies", apps: ["mirror"], on: ["harbour"] },
  { name: "wiki-dev", path: "envs/dev", apps: ["wiki"], on: ["harbour"] },
  { name: "wiki-prod", path: "envs/prod", apps: ["wiki"], on: ["harbour"] },
  { name: "town", path: "town", apps: ["news", "mail"], on: ["mole", "dock"] },
  { name: "gateway", path: "edge", apps: ["gateway"], on: ["quay-test", "quay-prod"] },
  { name: "ledger", path: "books", apps: ["ledger"], on: ["pier", "jetty=uat"] },
  { name: "market", path: "market", apps: ["cart", "pay"], on: ["c-7k2xq", "c-4hn8w", "c-p5d2m", "c-x9r3t"] },
];
const folders = gitRepos.flatMap(({ path, apps }) => apps.map((it) => `${path}/${it}`));

export function pagingProduction() {
  return {
    team: readmeInstall().spec,
    slack: plain(shipped("slack")),
    pagerduty: plain(shipped("pagerduty", { when: "production" })),
  };
}

export function running(tag: string): Files {
  return Object.fromEntries(folders.map((it) => [`${it}/main.yaml`, workload("main", `acme/${it.split("/").at(-1)}:${tag}`)]));
}

/** `place` is `FOLDER CLUSTER`. */
export function setHealthy({ stage }: World, place: string, isHealthy: boolean): void {
  const [path = "", cluster = ""] = place.split(" ");
  stage.fleet.setHealthy({ gitRepo: gitRepos.find((it) => path.startsWith(it.path))!.name, path, cluster }, isHealthy);
}

export function addGitRepo({ stage, host }: World, { name, path, on }: Omit<(typeof gitRepos)[number], "apps">): void {
  const targets = on
    .map((it) => it.split("="))
    .map(([clusterName = "", target = ""]) => ({ name: target, clusterName, matchLabels: {} }));
  stage.fleet.addGitRepo({ name, repo: host.url, branch: "main", paths: [path], targets });
}

interface Install {
  readonly notifications: Parameters<Story>[1];
  /** The names of the GitRepos. Default: all. */
  readonly only?: readonly string[];
  readonly afterStep?: Parameters<Story>[2];
}

/** Deploys the GitRepos, and then a change of all apps. */
export async function playInstall(world: World, { notifications, only, afterStep }: Install): Promise<void> {
  const { stage } = world;
  for (const [name, labels] of Object.entries(clusters)) stage.fleet.addCluster({ name, labels });
  for (const [name, spec] of Object.entries(notifications)) await stage.notify(name, spec);
  await world.merge("Begin", { ...Object.fromEntries(folders.map((it) => [`${it}/fleet.yaml`, "{}\n"])), ...running("1.0") });
  for (const it of gitRepos) if (only?.includes(it.name) !== false) addGitRepo(world, it);
  await stage.pass(120_000);
  await afterStep?.();
  await world.merge("Raise all", running("1.1"));
  await stage.pass(failsMs);
  await afterStep?.();
}

const outages = [
  "workbench/editor harbour",
  "pipes/importer harbour",
  "pipes/broker c-x9r3t",
  "copies/mirror harbour",
  "envs/dev/wiki harbour",
  "town/news mole",
  "town/mail mole",
  "town/mail dock",
  "edge/gateway quay-test",
  "books/ledger jetty",
  "market/cart c-7k2xq",
  "market/pay c-p5d2m",
];

/** Crashes apps in each kind of location, and blocks ab-testing. */
export const playOutages: Story = async (world, notifications, afterStep) => {
  await playInstall(world, { notifications, afterStep });
  await world.merge("Tidy", { "trials/flags/fleet.yaml": "dependsOn: [\n" });
  await world.stage.pass(failsMs);
  for (const it of outages) setHealthy(world, it, false);
  await world.stage.pass(failsMs);
  await afterStep?.();
};

export async function endOutages(world: World): Promise<void> {
  for (const it of outages) setHealthy(world, it, true);
  await world.merge("Mend", { "trials/flags/fleet.yaml": "{}\n" });
  await world.stage.pass(failsMs);
}

/** Removes and returns the received messages: the chat's first lines, and the pages as "trigger BUNDLE". */
export function takeNews({ posts }: World): readonly string[] {
  const lines = posts
    .splice(0)
    .map(({ body: { text, event_action: action, dedup_key: key } }) =>
      typeof key === "string" ? `${String(action)} ${key.split("/").findLast(Boolean)}` : String(text).split(" · ")[0]!,
    );
  return lines.sort();
}

/** The series of the gauge, as "pay prod true". */
export function series({ stage }: World): readonly string[] {
  return getFailingApps(stage.state)
    .apps.map((it) => `${it.name} ${it.stage} ${it.isProduction}`)
    .sort();
}

/**
 * An app's rows in `status`, after the histories that no stream maintains have been marked. Both "failed" and "degraded" are
 * "down".
 */
export function statusRows({ stage }: World, name: string): readonly string[] {
  const [kept, last] = [listKeptHistories(stage.state), { writer: "", sequence: 0, createdMs: 0 }];
  const histories = stage.histories.all.map((history) =>
    history.deletedMs !== undefined || kept.has(`${history.namespace}/${toHistoryName(history)}`)
      ? history
      : toReaderHistory({ history, last, unkeptMs: history.current.sinceMs }),
  );
  return columnsOf(askHistory("status", histories, { name }), "STAGE", "STATE").map((it) =>
    it.replace(/degraded|failed \w+/, "down"),
  );
}
