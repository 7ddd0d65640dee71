import { setTimeout as delay } from "node:timers/promises";
import type { Holding, Sending } from "../../../simulator/checkers/one-sender.ts";
import { type ForwardProxy, startForwardProxy } from "../../../simulator/faces/forward-proxy.ts";
import type { ProductProcess } from "../../../simulator/product-process.ts";
import type { Dice } from "../../../simulator/simulation/dice.ts";
import type { Stage } from "../stage.ts";
import { until } from "../until.ts";
import { type Followed, follow } from "../follow.ts";
import { type Relay, startRelay } from "./relay.ts";

const names = ["replica-a", "replica-b"] as const;
type Name = (typeof names)[number];

/** The longest time until the Lease's release is visible. A Lease expires after 15 s. */
const givenBackMs = 5_000;

interface Replica {
  readonly name: Name;
  /** The replica's relays to GitHub and to the receivers' proxy. They show which replica sent each request. */
  readonly relays: readonly [gitHub: Relay, proxy: Relay];
  product: ProductProcess;
}

/** Two replicas, each like a Pod whose container restarts, and their Lease. */
export class Replicas {
  readonly #stage: Stage;
  readonly #proxy: ForwardProxy;
  readonly #replicas: readonly Replica[];
  readonly #lease: Followed;
  readonly holdings: Holding[] = [];
  /** Process start times, in milliseconds since the epoch. A process may treat the state that it finds at start as old. */
  readonly startsMs: number[] = [];
  kills = 0;
  /** The exit codes of processes that were stopped gracefully during the run. */
  readonly exitCodes: (number | null)[] = [];

  private constructor(stage: Stage, proxy: ForwardProxy, relays: readonly Replica["relays"][]) {
    this.#stage = stage;
    this.#proxy = proxy;
    this.#lease = this.#followLease();
    this.#replicas = relays.map((own, index) => {
      const name = names[index] ?? names[0];
      return { name, relays: own, product: this.#start(name, own) };
    });
  }

  static async start(stage: Stage): Promise<Replicas> {
    const proxy = await startForwardProxy();
    const doors = async () => [await startRelay(stage.gitHubUrl), await startRelay(proxy.url)] as const;
    const replicas = new Replicas(stage, proxy, [await doors(), await doors()]);
    await until("a replica holds the lease", () => replicas.#holder() !== null);
    return replicas;
  }

  get sendings(): readonly Sending[] {
    return this.#replicas.flatMap(({ name, relays }) =>
      relays.flatMap(({ sent }) => sent.map((it) => ({ ...it, process: name }))),
    );
  }

  /** The last log lines of each replica, for debugging a failed test. */
  get lastWords(): string {
    return this.#replicas.map(({ name, product }) => `${name}:\n${product.log.slice(-15).join("\n")}`).join("\n");
  }

  /**
   * Kills and restarts a replica every few seconds until the run ends. Sometimes the holder is stopped, kept down or frozen until
   * the other replica takes over. Every second round waits for a working holder, and every fourth until it has `reported`.
   * Otherwise, on a slow machine, replicas may always die before they send anything.
   */
  async haunt(dice: Dice, { isOver, reported }: { isOver: () => boolean; reported: () => Promise<void> }): Promise<void> {
    for (let turn = 1; !isOver(); turn += 1) {
      await delay(dice.between(2_000, 6_000));
      const replica = dice.pick(this.#replicas);
      if (turn % 2 === 0) await until("a replica is at work", () => this.#isHolderAtWork);
      if (turn % 4 === 2) await reported();
      if (turn % 8 === 2) await this.#stopHolder();
      else if (turn % 8 === 4) await this.#freezeHolder();
      else await this.#kill(turn % 8 === 0 ? this.#holder() : replica, { isAway: turn % 8 === 0 });
    }
  }

  /** Kills both, and starts them again. */
  async killAll(): Promise<void> {
    for (const replica of this.#replicas) await this.#kill(replica, { isAway: false });
  }

  /** Returns the exit codes. A process that is still loading cannot handle SIGTERM yet, so it is waited for. */
  async end(): Promise<readonly (number | null)[]> {
    await Promise.all(this.#replicas.map(({ product }) => product.ready()));
    return await Promise.all(this.#replicas.map(({ product }) => product.stop()));
  }

  /** Stops and cleans up everything. */
  async stop(): Promise<void> {
    await Promise.all(this.#replicas.map(({ product }) => product.kill()));
    await this.#lease.stop();
    await Promise.all(this.#replicas.flatMap(({ relays }) => relays.map((it) => it.close())));
    await this.#proxy.close();
  }

  #start(name: Name, [gitHub, proxy]: Replica["relays"]): ProductProcess {
    this.startsMs.push(Date.now());
    return this.#stage.startProduct(name, { HTTP_PROXY: proxy.url, GITHUB_API_URL: gitHub.url });
  }

  #holder(): Replica | null {
    return this.#replicas.find(({ name }) => name === this.holdings.at(-1)?.process) ?? null;
  }

  get #isHolderAtWork(): boolean {
    return this.#holder()?.product.log.some((line) => line.includes("the caches are synced")) === true;
  }

  async #kill(replica: Replica | null, { isAway }: { isAway: boolean }): Promise<void> {
    if (replica === null) return;
    await replica.product.kill();
    this.kills += 1;
    if (isAway) await this.#otherThan(replica);
    replica.product = this.#start(replica.name, replica.relays);
  }

  /** Stops the replica as Kubernetes does. It must release its Lease, long before the Lease would expire. */
  async #stopHolder(): Promise<void> {
    const holder = this.#holder();
    if (holder === null) return;
    this.exitCodes.push(await holder.product.stop());
    await until(`${holder.name} has given its lease back`, () => this.#holder() !== holder, givenBackMs);
    holder.product = this.#start(holder.name, holder.relays);
  }

  /** Imitates a machine that freezes, then continues as if no time had passed. */
  async #freezeHolder(): Promise<void> {
    const holder = this.#holder();
    if (holder === null || holder.product.pid === 0) return;
    process.kill(holder.product.pid, "SIGSTOP");
    try {
      await this.#otherThan(holder);
    } finally {
      process.kill(holder.product.pid, "SIGCONT");
    }
  }

  async #otherThan({ name }: Replica): Promise<void> {
    await until(`another one than ${name} holds the lease`, () => this.holdings.at(-1)?.process !== name);
  }

  #followLease(): Followed {
    const path = "/apis/coordination.k8s.io/v1/namespaces/signalman/leases";
    return follow({ client: this.#stage.client, path }, ({ spec }) => {
      const holder = String(spec?.holderIdentity ?? "");
      const process = names.find((name) => holder.endsWith(name)) ?? "";
      if (process !== this.holdings.at(-1)?.process) this.holdings.push({ fromMs: Date.now(), process });
    });
  }
}
