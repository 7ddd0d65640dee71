import { bundle, bundleDeployment, cluster, gitRepo, job, shaOf } from "../../../bench/rollout-objects.ts";
import { Inventory } from "../../../src/core/fleet/inventory.ts";
import type { BundleDeploymentRecord } from "../../../src/core/fleet/bundle-record.ts";
import type { FleetRecord } from "../../../src/core/fleet/record.ts";
import { timingDefaults } from "../../../src/core/notification/resolving/defaults.ts";
import { evaluateRollout } from "../../../src/core/verdict/evaluate.ts";
import type { Rollout } from "../../../src/core/verdict/rollout.ts";
import type { EvaluationSettings } from "../../../src/core/verdict/scope.ts";
import { restoreMemory, serializeMemory } from "../../../src/core/verdict/tracking/stored-memory.ts";
import { recordBranchHead } from "../../../src/core/verdict/tracking/commit-proof.ts";
import { newMemory } from "../../../src/core/verdict/tracking/memory.ts";
import { updateMemory } from "../../../src/core/verdict/tracking/track.ts";
import { put } from "./rollout-inputs.ts";
import { errorOf } from "./fleet-errors.ts";

type Fields = Partial<BundleDeploymentRecord>;

/** One GitRepo on the clusters c0, c1, …, evaluated without streams. At the start the commit "first" runs everywhere. */
export class JudgedFleet {
  now = Date.UTC(2026, 10, 23, 12);
  readonly clusters: readonly string[];
  /** Clusters that do not check in. */
  readonly silent = new Set<string>();
  readonly #inventory = new Inventory();
  readonly #fields = new Map<string, Fields>();
  readonly #standards: EvaluationSettings;
  #memory = newMemory();
  #commit = "";

  constructor(count: number, standards: Partial<EvaluationSettings> = {}) {
    this.clusters = Array.from({ length: count }, (_, index) => `c${index}`);
    this.#standards = { timing: timingDefaults, modified: "failure", ...standards };
    this.push("first", this.clusters);
    this.pass(60_000);
  }

  /** A commit with new options for the clusters `changed`. Those that are online apply them. */
  push(name: string, changed: readonly string[] = []): void {
    this.#begin(name, {});
    this.#put(bundle(this.#rollout), "bundle");
    const id = `content:${name}`;
    for (const it of this.clusters) {
      const applied = this.silent.has(it) ? {} : { appliedDeploymentId: id, reportedMs: this.now };
      this.set(it, changed.includes(it) ? { deploymentId: id, stagedDeploymentId: id, ...applied } : {});
    }
  }

  /** A commit whose Job fails with this message. */
  pushUnreadable(name: string, message: string): void {
    this.#begin(name, { outcome: "failed", message: errorOf(message) });
  }

  /** A new attempt at the same commit. Fleet creates a Job for it when it observes the edit. */
  editGitRepo({ observedGeneration = 2 } = {}): void {
    this.#put(gitRepo(this.#rollout), "shop", { generation: 2, observedGeneration });
    if (observedGeneration === 2) this.#put(job(this.#rollout, { uid: "shop", generation: 2 }), "edited");
  }

  set(name: string, fields: Fields): void {
    const all = { contentName: "content", ...this.#fields.get(name), ...fields };
    this.#fields.set(name, all);
    this.#put(bundleDeployment(this.#rollout, name, "ready"), `on-${name}`, all);
  }

  fail(name: string, message = "no"): void {
    this.set(name, {
      appliedDeploymentId: "",
      reportedMs: this.now,
      helmRevision: 1,
      deployed: { status: "False", reason: "Error", message: errorOf(message) },
    });
  }

  /** Tracks the changes so far, and advances time without computing a verdict. */
  tick(ms: number): void {
    updateMemory(this.#memory, this.#view, this.now);
    this.now += ms;
  }

  pass(ms: number): Rollout {
    this.tick(ms);
    for (const it of this.clusters) if (!this.silent.has(it)) this.#put(cluster(it), it, { lastSeenMs: this.now });
    this.tick(0);
    return evaluateRollout({ view: this.#view, memory: this.#memory, ...this.#standards }, this.now).rollout;
  }

  /** The git host reports another commit as the head of the branch. */
  moveBranch(): void {
    recordBranchHead(this.#memory, { sha: shaOf("newer"), requestedMs: this.now });
  }

  restart(): void {
    this.#memory = restoreMemory(serializeMemory(this.#memory).text)!;
  }

  get #view() {
    return this.#inventory.view("shop")!;
  }

  get #rollout() {
    return { gitRepo: "shop", commit: this.#commit, repo: "https://git.example.com/acme/shop.git", clusters: this.clusters };
  }

  #begin(name: string, ofJob: Partial<FleetRecord>): void {
    this.#commit = shaOf(name);
    this.#put(gitRepo(this.#rollout), "shop");
    this.#put(job(this.#rollout, { uid: "shop", generation: 1 }), name, ofJob);
  }

  #put(object: Parameters<typeof put>[0], uid: string, fields: Partial<FleetRecord> = {}): void {
    for (const it of put(object, uid, fields))
      if (it.kind === "fleet" && it.change.kind === "put") this.#inventory.apply(it.change);
  }
}
