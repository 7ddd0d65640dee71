import { demoNames, type DemoWorld } from "../demo-world.ts";
import type { Crash, ProductProcess } from "../product-process.ts";
import { eventOf, shownByFleet, statusContext } from "../story/expectation.ts";
import { kinds } from "../world/kubernetes-kind.ts";
import type { GitHubRequest } from "../world/github.ts";
import type { ReceivedRequest } from "../world/receiver.ts";
import type { StatusView } from "./demo-view.ts";

/** A report about a commit, and how many clusters ran the reported content at that moment. Times are since the epoch. */
export interface Said {
  readonly commit: string;
  readonly atMs: number;
  readonly held: number;
  /** Whether the clusters' true state confirmed a success at that time. */
  readonly isBorneOut: boolean;
}

export interface SaidBySignalman extends Said {
  readonly state: StatusView["state"];
  readonly description: string;
}

/** A crash, with the messages that were pending at that moment and those that arrived later. */
export interface OwedAtCrash {
  readonly crash: Crash;
  /** The sum of `pending` over the stored Deliveries. */
  readonly owed: number;
  /** The ids of the webhooks that the receiver had rejected. */
  readonly turnedAway: ReadonlySet<string>;
  /** The commits that had no accepted webhook yet. */
  readonly untold: ReadonlySet<string>;
  /** Commits whose status was left pending. */
  readonly pending: ReadonlySet<string>;
  readonly survivors: { readonly text: string; readonly atMs: number }[];
}

/** Each list keeps at most this many of its newest entries; the page shows only the last few. */
const keptMax = 200;

/**
 * Records facts that cannot be observed later:
 * - the reports of a naive reader, who assumes "`Ready` is True, so `status.commit` is deployed";
 * - Signalman's reports;
 * - how many clusters ran the commit at the time of each report;
 * - the commits that had no outcome yet when Fleet picked up another;
 * - the messages that were pending at a crash.
 */
export class Chronicle {
  readonly naive: Said[] = [];
  readonly signalman: SaidBySignalman[] = [];
  readonly crashes: OwedAtCrash[] = [];
  readonly overtaken = new Set<string>();
  #shown = "";
  readonly #world: DemoWorld;
  readonly #product: Pick<ProductProcess, "crashes">;
  readonly #endings: readonly (() => void)[];

  constructor(world: DemoWorld, product: Pick<ProductProcess, "crashes" | "onChange">) {
    this.#world = world;
    this.#product = product;
    this.#endings = [
      world.onChange(() => this.#readNaively()),
      world.onChange(() => this.#noteOvertaken()),
      world.gitHub.onRequest((request) => this.#hear(request)),
      world.receiver.onRequest((request) => this.#receive(request)),
      product.onChange(() => this.#noteCrash()),
    ];
  }

  stop(): void {
    for (const end of this.#endings) end();
  }

  #readNaively(): void {
    const shown = shownByFleet(this.#world);
    if (shown === null || shown.commit === "" || !shown.isReady || shown.commit === this.naive.at(-1)?.commit) return;
    const said = { commit: shown.commit, atMs: this.#world.gitHub.now(), held: this.#world.clustersWith(shown.commit) };
    keep(this.naive, { ...said, isBorneOut: this.#world.bearsOut(shown.commit, "") });
  }

  #noteOvertaken(): void {
    const before = this.#shown;
    this.#shown = shownByFleet(this.#world)?.commit ?? "";
    if (before === this.#shown) return;
    const status = this.#world.gitHub.latestStatuses(demoNames.repository, before).get(statusContext);
    if (status?.state === "pending") this.overtaken.add(before);
  }

  #hear({ method, path, body, status }: GitHubRequest): void {
    const commit = /\/statuses\/([0-9a-f]{40})$/.exec(path)?.[1];
    const { state, description = "", context } = (body ?? {}) as Partial<StatusView>;
    if (method !== "POST" || commit === undefined || state === undefined || status >= 300 || status === 0) return;
    if (state === "pending" || context !== statusContext) return;
    const atMs = this.#world.gitHub.now();
    const shown = shownByFleet(this.#world)?.commit ?? "";
    const isBorneOut = this.#world.bearsOut(shown, description, commit);
    keep(this.signalman, { commit, atMs, held: this.#world.clustersWith(shown, commit), isBorneOut, state, description });
    const crash = this.crashes.findLast(({ pending }) => pending.has(commit));
    const text = `status of ${commit.slice(0, 7)}: ${description}`;
    if (crash?.survivors.every((it) => it.text !== text)) crash.survivors.push({ text, atMs });
  }

  #receive({ status, headers, body }: ReceivedRequest): void {
    if (status < 200 || status >= 300) return;
    const { commit = "", summary = "" } = eventOf(body)?.data ?? {};
    const id = headers["webhook-id"] ?? "";
    const crash = this.crashes.findLast(({ turnedAway, untold }) => turnedAway.has(id) || untold.has(commit));
    crash?.survivors.push({ text: `webhook: ${summary}`, atMs: this.#world.receiver.now() });
  }

  /** Records the messages that are pending at a crash. The next process must find them in Kubernetes. */
  #noteCrash(): void {
    const crash = this.#product.crashes.at(-1);
    if (crash === undefined || this.crashes.some((it) => it.crash === crash)) return;
    const { gitHub, objects, receiver, repository } = this.#world;
    const deliveries = objects.list(kinds.delivery).items as readonly { readonly spec?: { readonly pending?: number } }[];
    const accepted = receiver.accepted();
    const came = new Set(accepted.map(({ headers }) => headers["webhook-id"]));
    const told = new Set(accepted.map(({ body }) => eventOf(body)?.data.commit));
    const untold = this.#world.commits().filter((sha) => !told.has(sha));
    const ids = receiver.requests.map(({ headers }) => headers["webhook-id"] ?? "").filter((id) => !came.has(id));
    const pending = repository.statuses
      .shas()
      .filter((sha) => gitHub.latestStatuses(demoNames.repository, sha).get(statusContext)?.state === "pending");
    const owed = deliveries.reduce((sum, { spec }) => sum + (spec?.pending ?? 0), 0);
    const sets = { turnedAway: new Set(ids), untold: new Set(untold), pending: new Set(pending) };
    keep(this.crashes, { crash, owed, ...sets, survivors: [] });
  }
}

function keep<T>(list: T[], item: T): void {
  if (list.push(item) > keptMax) list.shift();
}
