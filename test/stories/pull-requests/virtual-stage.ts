import { Dice } from "../../../simulator/simulation/dice.ts";
import { SimulatedWatch } from "../../../simulator/simulation/simulated-watch.ts";
import { WatchedObjects } from "../../../simulator/simulation/watched-objects.ts";
import type { FleetVersion } from "../../../simulator/world/fleet-model.ts";
import { type FleetTimings, recordedTimings } from "../../../simulator/world/fleet-timings.ts";
import type { VirtualClock } from "../../../src/clock/virtual-clock.ts";
import { MemoryDeliveryStore } from "../../../src/commands/replay/memory-delivery-store.ts";
import type { DeliveryDocument } from "../../../src/core/delivery/stream/delivery-document.ts";
import { allowAnyRepository } from "../../../src/core/notification/resolving/repository-policy.ts";
import { type CoreState, newCoreState } from "../../../src/core/state/core-state.ts";
import type { WorkloadAccess } from "../../../src/core/workloads/access.ts";
import type { DestinationIo } from "../../../src/destinations/destination.ts";
import { Actor } from "../../../src/engine/actor.ts";
import { Engine } from "../../../src/engine/engine.ts";
import { SlotMemories } from "../../../src/engine/slot-memories.ts";
import { connectHosts } from "../../../src/hosts/connect-hosts.ts";
import { TokenClients } from "../../../src/hosts/github/token-clients.ts";
import { GitReader } from "../../../src/hosts/git-reader.ts";
import type { HttpRequest, HttpResponse } from "../../../src/http/request.ts";
import { BundleContentCache } from "../../../src/kubernetes/versions/bundle-versions.ts";
import { Downstream } from "../../support/workloads/downstream.ts";
import { Inbox } from "./inbox.ts";
import { namespace, StagedFleet } from "./staged-fleet.ts";
import type { TeamHost } from "./team-host.ts";
import { KeptHistories } from "../scenarios/kept-histories.ts";
import type { NotificationReport } from "../../../src/core/state/core-effect.ts";

/** Longer than a poll, the grace period of an error and the settle time together. */
const restMs = 300_000;

interface StoredNotification {
  readonly metadata: { readonly uid: string; readonly creationTimestamp: string };
  status?: object;
}

/**
 * Signalman's engine with its default timings and its real git host clients, which connect to the host over HTTP on loopback. The
 * clock is paused while a request or git runs.
 */
export class VirtualStage {
  readonly fleet: StagedFleet;
  readonly pollingIntervalMs = 15_000;
  readonly receiverUrl = "https://receiver.example.com";
  readonly #inbox = new Inbox();
  /** The bodies that the receiver got, one for each `webhook-id`. */
  readonly webhooks = this.#inbox.bodies;
  /** The method and the path of each request to the host. */
  readonly requested: string[] = [];
  /** The last status of each Notification, by its name. */
  readonly reports = new Map<string, NotificationReport>();
  /** `--board-url`, from the next start on. */
  boardUrl = "";
  readonly histories = new KeptHistories();
  /** Intercepts Signalman's requests to the host. `pass` forwards the request. */
  front = (_request: { readonly url: URL; readonly body: string }, pass: () => Promise<Response>) => pass();
  /** Intercepts Signalman's requests to the receiver. `take` executes the request. */
  receiver = (_request: HttpRequest, take: () => HttpResponse) => take();
  /** The value of a webhook's Secret. Without it, each Secret has the host's token. */
  readSecret: ((reference: { readonly name: string }) => string) | undefined;
  /** Changes the Deliveries that a process loads at its start. */
  loaded = (documents: readonly DeliveryDocument[]) => documents;
  /** Enables the gauge of failing apps, from the next `restart`. */
  exportsApps = false;
  readonly downstream: Downstream;
  state!: CoreState;
  #engine!: Engine;
  readonly #clock: VirtualClock;
  readonly #host: TeamHost;
  readonly #cluster: string;
  readonly #objects: WatchedObjects;
  readonly #watch: SimulatedWatch;
  readonly #store = new MemoryDeliveryStore();
  /** The last version of each, as the API server has it. */
  readonly #notifications = new Map<string, StoredNotification>();
  /** A recreated Notification has a different uid. */
  readonly #deleted: string[] = [];
  #generation = 0;
  readonly #abort = new AbortController();
  readonly #defects: string[] = [];

  constructor({
    clock,
    host,
    seed,
    workloadAccess,
    fleetVersion,
    fleetTimings = recordedTimings,
    cluster = "judged",
  }: {
    clock: VirtualClock;
    host: TeamHost;
    seed: number;
    workloadAccess?: WorkloadAccess | undefined;
    fleetVersion?: FleetVersion | undefined;
    fleetTimings?: FleetTimings;
    /** The uid of the management cluster. */
    cluster?: string;
  }) {
    const dice = new Dice(seed);
    const nowMs = () => clock.now();
    const objects = new WatchedObjects(nowMs);
    objects.projectOptions = { readContent: new BundleContentCache().get };
    const watch = new SimulatedWatch({ clock, dice: dice.fork("watch"), cuts: { rate: 0, mostMs: 0 }, nowMs, shard: "" });
    this.#clock = clock;
    this.#host = host;
    this.#cluster = cluster;
    this.#objects = objects;
    this.#watch = watch;
    watch.deliver = (changes) => changes.forEach((change) => this.#engine.feed({ kind: "fleet", change }));
    objects.join(watch);
    this.fleet = new StagedFleet({
      startMs: clock.now(),
      objects,
      random: dice.fork("fleet").random,
      version: fleetVersion,
      timings: fleetTimings,
    });
    this.downstream = new Downstream({ fleet: this.fleet, objects, clock, access: workloadAccess });
    this.#start([]);
  }

  get requests(): number {
    return this.requested.length;
  }

  stored(): Promise<readonly DeliveryDocument[]> {
    return this.#store.load();
  }

  /** Stores Deliveries as another process would have. */
  async store(documents: readonly DeliveryDocument[]): Promise<void> {
    for (const document of documents) await this.#store.save(document);
  }

  /** Stops Signalman until the next `restart`. Fleet and the host keep running. */
  kill(): void {
    this.#engine.stop();
  }

  /** Replaces Signalman with a process that has only the stored state. */
  async restart(passMs = restMs): Promise<void> {
    this.#engine.stop();
    this.#start(this.loaded(await this.#store.load()));
    await this.pass(passMs);
  }

  /** With the namespace "", a ClusterNotification. */
  async notify(name: string, spec: object, inNamespace = namespace): Promise<void> {
    this.applyNotification(name, spec, inNamespace);
    await this.pass(restMs);
  }

  /** Like `notify`, but no time passes. */
  applyNotification(name: string, spec: object, inNamespace = namespace): void {
    const generation = (this.#generation += 1);
    const former = this.#notifications.get(`${inNamespace}/${name}`);
    const metadata = {
      name,
      ...(inNamespace !== "" && { namespace: inNamespace }),
      uid: former?.metadata.uid ?? `${name}${"+".repeat(this.#deleted.filter((it) => it === name).length)}`,
      generation,
      creationTimestamp: former?.metadata.creationTimestamp ?? new Date(this.#clock.now()).toISOString(),
    };
    const kind = inNamespace === "" ? "ClusterNotification" : "Notification";
    const object = {
      apiVersion: "signalman.dev/v1alpha1",
      kind,
      metadata,
      spec,
      ...(former?.status && { status: former.status }),
    };
    this.#notifications.set(`${inNamespace}/${name}`, object);
    this.#engine.feed({ kind: "notification", change: { kind: "put", object } });
  }

  async deleteNotification(name: string): Promise<void> {
    this.removeNotification(name);
    await this.pass(restMs);
  }

  /** Like `deleteNotification`, but no time passes. */
  removeNotification(name: string, inNamespace = namespace): void {
    const uid = this.#notifications.get(`${inNamespace}/${name}`)?.metadata.uid ?? name;
    this.#notifications.delete(`${inNamespace}/${name}`);
    this.#deleted.push(name);
    const kind = inNamespace === "" ? "ClusterNotification" : "Notification";
    const notification = { kind, namespace: inNamespace, name, uid } as const;
    this.#engine.feed({ kind: "notification", change: { kind: "remove", notification } });
  }

  async pass(ms: number): Promise<void> {
    const clock = this.#clock;
    const endMs = clock.now() + ms;
    do {
      clock.moveTo(Math.min(clock.nextMs(), this.fleet.nextMs, endMs));
      this.fleet.advance(clock.now());
      await this.#engine.idle();
    } while (clock.now() < endMs);
    if (this.#defects.length > 0) throw new Error(this.#defects.join("\n"));
  }

  after(ms: number, act: () => void): void {
    this.#clock.wakeAt(this.#clock.now() + ms, () => {
      this.fleet.advance(this.#clock.now());
      act();
    });
  }

  /** Lets every agent check in. Only then can Signalman detect that an error has recurred. */
  async checkIn(): Promise<void> {
    await this.pass(900_000);
  }

  async rest(): Promise<void> {
    await this.pass(restMs);
  }

  stop(): void {
    this.#engine.stop();
    this.#abort.abort();
  }

  #start(documents: readonly DeliveryDocument[]): void {
    const clock = this.#clock;
    const isOwnHost = (name: string) => name === "github.com";
    this.state = newCoreState({
      shard: "",
      repositoryPolicy: allowAnyRepository,
      isOwnHost,
      canQueryGitHost: isOwnHost,
      workloadAccess: this.downstream.access,
      exportsApps: this.exportsApps,
      boardUrl: this.boardUrl,
    });
    const engine = new Engine({ state: this.state, clock, actor: this.downstream.around(this.#actor(this.#host)) });
    this.#engine = engine;
    engine.feed({ kind: "loaded", documents });
    for (const object of this.#notifications.values()) engine.feed({ kind: "notification", change: { kind: "put", object } });
    for (const change of this.#watch.begin(this.#objects.list())) engine.feed({ kind: "fleet", change });
    engine.feed({ kind: "synced" });
    engine.feed({ kind: "watched", span: { fromMs: clock.now(), untilMs: Infinity } });
  }

  /** A new process reads the last valid spec from the status. */
  #saveReport(report: NotificationReport): void {
    const { notification, uid, lastValid } = report;
    this.reports.set(notification.name, report);
    const stored = this.#notifications.get(`${notification.namespace}/${notification.name}`);
    if (stored?.metadata.uid === uid && lastValid !== undefined) stored.status = { lastValid };
  }

  #actor({ token, apiUrl }: TeamHost): Actor {
    const clock = this.#clock;
    const counted: typeof fetch = (input, init) => {
      const url = new URL(input instanceof Request ? input.url : input);
      this.requested.push(`${init?.method ?? "GET"} ${url.pathname}`);
      return this.front({ url, body: typeof init?.body === "string" ? init.body : "" }, () => fetch(input, init));
    };
    const clients = new TokenClients({ token, baseUrl: apiUrl, fetch: counted });
    const readSecret = async () => token;
    const getHost = connectHosts({
      gitHubClients: async () => clients,
      fetchTrusting: () => counted,
      readSecret,
      now: () => clock.now(),
    });
    const slots = new SlotMemories();
    const http: DestinationIo["http"] = async (request) =>
      this.receiver(request, () => {
        this.#inbox.take(request.headers, request.body);
        return { status: 204, headers: {}, body: "" };
      });
    return new Actor({
      clock,
      store: this.#store,
      host: new GitReader({ getHost, clock }),
      io: ({ rule }) => ({
        host: getHost(rule.account),
        http,
        readSecret: async (reference) => this.readSecret?.(reference) ?? token,
        histories: this.histories.store,
        withSlot: (slot, work) => slots.withSlot(slot, work),
      }),
      workloads: this.downstream.reader,
      slots,
      instance: { name: "", cluster: this.#cluster, shard: "" },
      note: (effect) => {
        if (effect.kind === "report") this.#saveReport(effect.report);
        if (effect.kind === "note" && effect.note.kind === "defect") this.#defects.push(effect.note.reason);
      },
      signal: this.#abort.signal,
    });
  }
}
