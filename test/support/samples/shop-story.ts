import {
  bundle,
  bundleDeployment,
  cluster,
  gitRepo,
  job,
  notification,
  type Stage,
  shaOf,
} from "../../../bench/rollout-objects.ts";
import type { BundleDeploymentRecord, BundleRecord } from "../../../src/core/fleet/bundle-record.ts";
import type { FleetKind, FleetRecord, GitRepoRecord, JobRecord } from "../../../src/core/fleet/record.ts";
import type { Message } from "../../../src/core/message/message.ts";
import type { EventType } from "../../../src/core/notification/rule.ts";
import type { CoreInput } from "../../../src/core/step.ts";
import { CorePlayer } from "./core-player.ts";
import { put } from "./rollout-inputs.ts";

const clusters = ["c0", "c1"] as const;
type ClusterName = (typeof clusters)[number];
const pollingIntervalMs = 15_000;
const checkinIntervalMs = 900_000;

interface Setting {
  /** The events to subscribe to; if absent, the default for webhooks. */
  readonly events?: readonly EventType[];
  /** Additional fields of the Notification's `spec`. */
  readonly spec?: object;
  /** The initial fields of the GitRepo's record. */
  readonly shown?: Partial<GitRepoRecord>;
}

/**
 * A story with one webhook and the GitRepo "shop", which deploys its branch to two clusters. At the start the commit "first" is
 * deployed. Changes reach the core with the next `pass`, in which Fleet polls and the agents check in.
 */
export class ShopStory {
  /** The fields of the GitRepo's record at each poll. */
  shown: Partial<GitRepoRecord>;
  /** Clusters whose agents are offline: they write nothing, and do not check in. */
  readonly silent = new Set<ClusterName>();
  readonly #notified: CoreInput;
  readonly #player: CorePlayer;
  /** The objects in the API server, by uid. */
  readonly #objects = new Map<string, readonly CoreInput[]>();
  readonly #names = new Map<string, string>();
  #news: CoreInput[] = [];
  #commit = "";
  #checkedInMs = 0;
  readonly #reportedMs = new Map<ClusterName, number>();

  constructor({ events, spec, shown = {} }: Setting = {}) {
    const { spec: _, ...object } = notification([]);
    const destinations = [{ name: "hook", ...(events && { events }), webhook: { url: "https://hooks.example.com" } }];
    this.#notified = { kind: "notification", change: { kind: "put", object: { ...object, spec: { destinations, ...spec } } } };
    this.shown = shown;
    this.#player = new CorePlayer();
    this.checkIn();
    this.push("first");
    this.restart();
    this.pass(60_000);
  }

  /** `prod: GitRepoReady second`, `BundleDeployed second c0`. */
  get told(): readonly string[] {
    return this.#player.notes.flatMap((note) => {
      if (note.kind !== "delivered") return [];
      const { target, event, commit, cluster } = note.message;
      const about = [event, this.#names.get(commit) ?? commit, cluster?.name ?? ""].join(" ").trim();
      return [target === "" ? about : `${target}: ${about}`];
    });
  }

  get delivered(): readonly Message[] {
    return this.#player.notes.flatMap((note) => (note.kind === "delivered" ? note.message : []));
  }

  /** The delivery error in the Notification's status. */
  get failing() {
    return this.#player.report?.failing ?? null;
  }

  get now(): number {
    return this.#player.now;
  }

  /** Makes the host report the commit with this name as the branch's head. */
  showHead(name: string): void {
    this.#player.head = this.commit(name);
  }

  get #rollout() {
    return { gitRepo: "shop", commit: this.#commit, repo: "https://git.example.com/acme/shop.git", clusters };
  }

  /** The SHA of the commit with this name. */
  commit(name: string): string {
    const sha = shaOf(name);
    this.#names.set(sha, name);
    return sha;
  }

  /** Fleet sees a commit. If its Job completes, the commit is applied on all clusters. */
  push(name: string, outcome: JobRecord["outcome"] = "complete"): void {
    this.#commit = this.commit(name);
    this.job(outcome);
    if (outcome === "complete") this.apply();
  }

  /** The commit's Job, or another one (`count`) that replaces it. Fleet deletes a completed Job. */
  job(outcome: JobRecord["outcome"], count = 1): void {
    const uidOf = (it: number) => `${this.#commit}-${it}`;
    const completedMs = outcome === "complete" ? this.#player.now : 0;
    this.#poll();
    this.remove("Job", uidOf(count - 1));
    this.#put(job(this.#rollout, { uid: "shop", generation: 1 }), uidOf(count), { outcome, completedMs });
    if (outcome === "complete") this.remove("Job", uidOf(count));
  }

  apply(): void {
    this.bundle();
    for (const it of clusters) this.deployment(it);
  }

  bundle(fields: Partial<BundleRecord> = {}): void {
    this.#put(bundle(this.#rollout), "shop-bundle", fields);
  }

  deployment(name: ClusterName, fields: Partial<BundleDeploymentRecord> = {}, stage: Stage = "ready"): void {
    if (!this.silent.has(name)) this.#reportedMs.set(name, this.#player.now);
    const reportedMs = this.reportedMs(name);
    this.#put(bundleDeployment(this.#rollout, name, stage), `shop-${name}`, { reportedMs, ...fields });
  }

  /** When the cluster's agent last wrote what it found. */
  reportedMs(name: ClusterName): number {
    return this.#reportedMs.get(name) ?? 0;
  }

  remove(recordKind: FleetKind, uid: string): void {
    if (this.#objects.delete(uid)) this.#news.push({ kind: "fleet", change: { kind: "remove", recordKind, uid } });
  }

  pass(ms: number): void {
    const player = this.#player;
    for (const endMs = player.now + ms; player.now < endMs;) {
      if (this.#objects.has("shop")) this.#poll();
      if (player.now - this.#checkedInMs >= checkinIntervalMs) this.checkIn();
      const news = this.#news;
      this.#news = [];
      player.pass(Math.min(pollingIntervalMs, endMs - player.now), ...news);
    }
  }

  /** Starts a new process. The old process did not see the changes since the last `pass`. */
  restart(): void {
    this.#news = [];
    this.#player.restart(this.#notified, ...[...this.#objects.values()].flat());
  }

  /** The agents that are online check in now. */
  checkIn(): void {
    this.#checkedInMs = this.#player.now;
    for (const it of clusters) if (!this.silent.has(it)) this.#put(cluster(it), it, { lastSeenMs: this.#player.now });
  }

  #poll(): void {
    const commit = this.#commit;
    const followed = { branch: "main", revision: "", lastPollingMs: this.#player.now };
    this.#put(gitRepo(this.#rollout), "shop", { commit, ...followed, ...this.shown });
  }

  #put(object: Parameters<typeof put>[0], uid: string, fields: Partial<FleetRecord>): void {
    const inputs = put(object, uid, fields);
    this.#objects.set(uid, inputs);
    this.#news.push(...inputs);
  }
}
