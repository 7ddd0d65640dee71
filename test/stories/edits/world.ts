import { recordedTimings } from "../../../simulator/world/fleet-timings.ts";
import { treeOfFiles, workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import type { TeamHost } from "../pull-requests/team-host.ts";
import { VirtualStage } from "../pull-requests/virtual-stage.ts";
import { defaultName, findRoutes, type GitRepo, removeFilters, type Service, type Subject } from "./configuration.ts";
import { type History, minuteMs, type Outage } from "./history.ts";
import { Notifications } from "./notifications.ts";
import { Pager, urls } from "./pager.ts";
import { type Act, describeStep, type Step, type Story } from "./story.ts";

export const services: readonly Service[] = ["platform", "shop", "payments"];

/** An app that fails again sooner is flapping, which has rules of its own. */
const healthyMs = 20 * minuteMs;

/** Signalman cannot query this host, so these stories need neither git nor a server. */
const host = { url: "https://git.example.com/acme/deploy", apiUrl: "https://git.example.com/api", token: "unused" } as TeamHost;

/** Fleet, Signalman and a pager. It performs a story's steps, and records the history that the checker reads. */
export class EditedWorld {
  readonly stage: VirtualStage;
  readonly pager = new Pager();
  readonly log: { ms: number; text: string }[] = [];
  readonly #clock = new VirtualClock(Date.UTC(2026, 10, 23, 12));
  readonly #outages: Outage[] = [];
  readonly #states: History["states"][number][] = [];
  readonly #startsMs: number[] = [];
  readonly #notifications: Notifications;
  readonly #secrets = new Map([["url", urls.secret]]);
  readonly #story: Story;
  #envs: Story["envs"];
  #gitRepos: Story["gitRepos"];

  constructor(story: Story) {
    [this.#story, this.#envs, this.#gitRepos] = [story, story.envs, story.gitRepos];
    this.stage = new VirtualStage({ clock: this.#clock, host, seed: story.seed, fleetTimings: recordedTimings });
    this.#notifications = new Notifications(this.stage, story.isClusterWide === true);
    this.stage.receiver = (request) => this.pager.receive(request, this.nowMs);
    this.stage.readSecret = ({ name }) => this.#secrets.get(name)!;
    for (const service of services) this.#rotateSecret(service);
  }

  get nowMs(): number {
    return this.#clock.now();
  }

  get history(): History {
    return {
      outages: this.#outages,
      states: this.#states,
      startsMs: this.#startsMs,
      events: this.pager.events,
      endMs: this.nowMs,
    };
  }

  async start(): Promise<void> {
    const { fleet } = this.stage;
    const files = this.#gitRepos
      .flatMap((it) => it.apps)
      .flatMap((app) => [
        [`apps/${app}/fleet.yaml`, "{}\n"] as const,
        [`apps/${app}/app.yaml`, workload(app, `${app}:1`)] as const,
      ]);
    const [sha, tree] = ["a".repeat(40), treeOfFiles(new Map(files), { showsManifests: true })];
    fleet.serve({ host, heads: new Map([["main", sha]]), tags: new Map(), trees: new Map([[sha, tree]]) });
    for (const [name, env] of Object.entries(this.#envs))
      if (fleet.clusterNames.includes(name)) fleet.setClusterLabels(name, { env });
      else fleet.addCluster({ name, labels: { env } });
    for (const { name, apps, clusters, team } of this.#gitRepos) {
      const targets = writeTargets(clusters);
      const paths = apps.map((it) => `apps/${it}`);
      fleet.addGitRepo({ name, repo: host.url, paths, targets, labels: { team }, pollingIntervalMs: 30 * minuteMs });
    }
    this.#notifications.apply(defaultName, this.#story.spec);
    this.#recordState();
    // On a new cluster, an app has half an hour to start.
    await this.stage.pass(35 * minuteMs);
  }

  async perform(step: Step): Promise<void> {
    if (step.kind === "fail") await this.#waitUntilStable(step.apps);
    if (step.isWhileStopped === true) this.stage.kill();
    this.log.push({ ms: this.nowMs, text: describeStep(step) });
    this.#act(step);
    this.#recordState();
    if (step.isWhileStopped === true) await this.stage.pass(minuteMs);
    if (step.isWhileStopped === true || step.kind === "restart") {
      this.#startsMs.push(this.nowMs);
      await this.stage.restart(0);
    }
    await this.stage.pass(step.minutes * minuteMs);
  }

  /** The steps after which all is healthy and each pager works. */
  listRepairs(): readonly Step[] {
    const acts: Act[] = [
      { kind: "reconnect", clusters: Object.keys(this.#envs) },
      { kind: "recover", apps: this.#gitRepos.flatMap((it) => it.apps) },
      ...this.#listBrokenServices().map((service) => ({ kind: "rotateSecret", service }) as const),
      ...this.#gitRepos.filter((it) => it.isMuted).map((it) => ({ kind: "unmute", gitRepo: it.name }) as const),
      ...(this.pager.isDown ? [{ kind: "startPager" } as const] : []),
      ...this.#notifications.listRepairs(),
    ];
    return acts.map((act, index) => ({ ...act, minutes: index === acts.length - 1 ? 30 : 1 }));
  }

  [Symbol.dispose](): void {
    this.stage.stop();
  }

  #act(act: Act): void {
    const { fleet } = this.stage;
    switch (act.kind) {
      case "fail":
        return act.apps.forEach((app) => this.#fail(app, act.clusters));
      case "recover":
        return act.apps.forEach((app) => this.#recover(app));
      case "disconnect":
      case "reconnect":
        return act.clusters.forEach((cluster) => this.#setOnline(cluster, act.kind === "reconnect"));
      case "labelCluster":
        this.#envs = { ...this.#envs, [act.cluster]: act.env };
        return fleet.setClusterLabels(act.cluster, { env: act.env });
      case "labelGitRepo":
        this.#updateGitRepo(act.gitRepo, { team: act.team });
        return fleet.changeGitRepo(act.gitRepo, { labels: { team: act.team } });
      case "mute":
      case "unmute":
        this.#updateGitRepo(act.gitRepo, { isMuted: act.kind === "mute" });
        return fleet.annotateGitRepo(act.gitRepo, act.kind === "mute" ? { "signalman.dev/suspend": "true" } : {});
      case "untarget":
        return this.#untarget(act.gitRepo, act.cluster);
      case "create":
        return this.#notifications.apply(act.name, act.spec);
      case "edit":
        return this.#notifications.edit(act.name, act.change);
      case "delete":
        return this.#notifications.delete(act.name);
      case "restoreDefault":
        return this.#notifications.restoreDefault();
      case "stopPager":
      case "startPager":
        this.pager.isDown = act.kind === "stopPager";
        return;
      case "breakSecret":
        return void this.#secrets.set(act.service, "not-a-routing-key");
      case "rotateSecret":
        return this.#rotateSecret(act.service);
      default:
    }
  }

  #updateGitRepo(name: string, change: Partial<GitRepo>): void {
    this.#gitRepos = this.#gitRepos.map((it) => (it.name === name ? { ...it, ...change } : it));
  }

  /** Uninstalls a GitRepo's apps from a cluster, which ends their outages there. */
  #untarget(name: string, cluster: string): void {
    const { apps, clusters: before } = this.#gitRepos.find((it) => it.name === name)!;
    const clusters = before.filter((it) => it !== cluster);
    const outages = apps.flatMap((it) => this.#findOutage(it) ?? []).filter((it) => it.clusters.includes(cluster));
    // The history cannot express an outage that ends on only some of its clusters.
    if (clusters.length === 0 || !this.stage.fleet.isOnline(cluster) || outages.some((it) => it.clusters.length > 1)) return;
    for (const outage of outages) outage.toMs = this.nowMs;
    this.#updateGitRepo(name, { clusters });
    this.stage.fleet.changeGitRepo(name, { targets: writeTargets(clusters) });
  }

  #rotateSecret(service: Service): void {
    const key = `routing-key-${this.pager.services.size}`;
    this.pager.services.set(key, service);
    this.#secrets.set(service, key);
  }

  #fail(name: string, wanted: readonly string[]): void {
    const own = this.#gitRepos.find((it) => it.apps.includes(name))!.clusters;
    const clusters = wanted.filter((it) => own.includes(it) && this.stage.fleet.isOnline(it));
    if (clusters.length === 0 || this.#findOutage(name) !== undefined) return;
    this.#outages.push({ kind: "app", name, clusters, fromMs: this.nowMs, toMs: Infinity });
    this.#setHealthy({ kind: "app", name, clusters }, false);
  }

  /** An app stays down while one of its clusters is offline, because its recovery could not be observed. */
  #recover(name: string): void {
    const outage = this.#findOutage(name);
    if (outage === undefined || !outage.clusters.every((it) => this.stage.fleet.isOnline(it))) return;
    outage.toMs = this.nowMs;
    this.#setHealthy(outage, true);
  }

  #setHealthy({ name, clusters }: Subject, isHealthy: boolean): void {
    const gitRepo = this.#gitRepos.find((it) => it.apps.includes(name))!.name;
    for (const cluster of clusters) this.stage.fleet.setHealthy({ gitRepo, path: `apps/${name}`, cluster }, isHealthy);
  }

  #setOnline(name: string, isOnline: boolean): void {
    if (this.stage.fleet.isOnline(name) === isOnline) return;
    if (isOnline) this.#findOutage(name)!.toMs = this.nowMs;
    else this.#outages.push({ kind: "cluster", name, clusters: [name], fromMs: this.nowMs, toMs: Infinity });
    this.stage.fleet.setClusterOnline(name, isOnline);
  }

  #findOutage(name: string): Outage | undefined {
    return this.#outages.find((it) => it.name === name && it.toMs === Infinity);
  }

  async #waitUntilStable(apps: readonly string[]): Promise<void> {
    const ended = this.#outages.filter((it) => apps.includes(it.name) && it.toMs < Infinity);
    await this.stage.pass(Math.max(0, ...ended.map((it) => it.toMs + healthyMs - this.nowMs)));
  }

  #listBrokenServices(): readonly Service[] {
    return services.filter((it) => !this.pager.services.has(this.#secrets.get(it)!));
  }

  #recordState(): void {
    const configuration = { specs: this.#notifications.inEffect, envs: this.#envs, gitRepos: this.#gitRepos };
    const broken = this.#listBrokenServices();
    this.#states.push({
      fromMs: this.nowMs,
      findRoutes: (subject) => findRoutes(configuration, subject),
      findUnfilteredRoutes: (subject) => findRoutes(removeFilters(configuration), subject),
      accepts: (receiver) => !receiver.startsWith("mistyped/") && !broken.some((it) => receiver.endsWith(`/${it}`)),
      secrets: new Map(this.#secrets),
      isPagerDown: this.pager.isDown,
      isSuspended: this.#notifications.listRepairs().length > 0 || this.#gitRepos.some((it) => it.isMuted),
    });
  }
}

function writeTargets(clusters: readonly string[]) {
  return clusters.map((clusterName) => ({ name: clusterName, clusterName, matchLabels: {} }));
}
