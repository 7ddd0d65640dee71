import { Fleet } from "../../../simulator/world/fleet.ts";
import { MemoryGit } from "../../../simulator/world/fleet-content.ts";
import { fleetObjectsIn } from "../../../simulator/world/fleet-objects.ts";
import { recordedTimings, type FleetTimings } from "../../../simulator/world/fleet-timings.ts";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../../simulator/world/kubernetes-objects.ts";
import { seededRandom } from "../../../simulator/world/seeded-random.ts";
import { Inventory } from "../../../src/core/fleet/inventory.ts";
import { projectObject } from "../../../src/core/fleet/project.ts";
import type { RecordChange, FleetKind } from "../../../src/core/fleet/record.ts";
import { evaluateRollout, type RolloutEvaluation } from "../../../src/core/verdict/evaluate.ts";
import type { ReadyRule } from "../../../src/core/verdict/ready-rule/ready-rule.ts";
import { recordBranchHead } from "../../../src/core/verdict/tracking/commit-proof.ts";
import { newMemory, type RolloutMemory } from "../../../src/core/verdict/tracking/memory.ts";
import { updateMemory } from "../../../src/core/verdict/tracking/track.ts";
import { gitRepoName, TruthStory } from "./truth-story.ts";

export interface TruthWorldOptions {
  readonly seed: number;
  readonly rule?: ReadyRule;
  readonly settleMs?: number;
  readonly pollingIntervalMs?: number;
  /** Jobs and agents take up to 40 s, so that every window outlasts the settle time. */
  readonly isSlow?: boolean;
  /** GitHub reports which commit is the branch's head. */
  readonly hasGitHub?: boolean;
}

/** The result of a story. */
export interface TruthReport {
  /** The moments at which a false success was reported. */
  readonly lies: readonly string[];
  /** The verdict on the last commit, after a long quiet time. */
  readonly last: { readonly commit: string; readonly phase: string; readonly waitingFor: readonly string[] };
  readonly head: string;
  /** True if the clusters run the head at the end. */
  readonly isTrue: boolean;
  readonly successes: number;
}

const startMs = Date.UTC(2026, 10, 23, 12);
/** Watches of different kinds are not synchronized: lags of up to 250 ms were seen (fleet-facts §1.3). */
const watchLagMaxMs = 250;
const clusters = ["c1", "c2", "c3"];
const slowTimings: FleetTimings = {
  ...recordedTimings,
  podStart: [2_000, 40_000],
  clone: [20, 5_000],
  agentApply: [500, 40_000],
};

/**
 * Runs a random story in the simulated Fleet, observed by the product's own inventory, `updateMemory` and `evaluateRollout`, and
 * compares the verdicts with the ground truth. Whenever `evaluateRollout` first returns "ready" for a commit, every cluster must
 * really run that commit or a descendant of it.
 */
export function playTruthStory(options: TruthWorldOptions): TruthReport {
  const { seed, pollingIntervalMs = 2_000 } = options;
  const random = seededRandom(seed);
  const git = new MemoryGit();
  const world = new KubernetesObjects({ nowMs: startMs });
  world.create(kinds.namespace, { metadata: { name: "fleet-default" } }, { nowMs: startMs });
  let nowMs = startMs;
  const objects = fleetObjectsIn(world, () => nowMs);
  const fleet = new Fleet({ startMs, git, objects, random, timings: options.isSlow === true ? slowTimings : recordedTimings });
  const story = new TruthStory(fleet, git, random);
  const watcher = new Watcher(options, { fleet, git, story });
  world.subscribe(({ type, kind, object }) =>
    watcher.sees({ type, kind: kind.kind, object }, fleet.nowMs, random() * watchLagMaxMs),
  );
  for (const name of clusters) fleet.addCluster({ name });
  story.commitGood();
  fleet.addGitRepo({ name: gitRepoName, repo: "https://github.com/acme/shop.git", pollingIntervalMs });
  const pass = (untilMs: number) => {
    while (nowMs < untilMs) {
      nowMs = Math.min(untilMs, Math.max(nowMs, fleet.nextMs), Math.max(nowMs + 1, watcher.nextMs));
      fleet.advance(nowMs);
      watcher.look(nowMs);
    }
  };
  const acts = 3 + Math.floor(random() * 12);
  for (let act = 0; act < acts; act += 1) {
    // Often in the middle of a rollout, sometimes after it.
    pass(nowMs + Math.floor(random() * (random() < 0.7 ? 4_000 : 40_000)));
    story.act();
  }
  pass(nowMs + 1_000);
  story.mend();
  const quietMs = 45_000 + (options.isSlow === true ? 250_000 : 0) + 3 * Math.min(pollingIntervalMs, 45_000);
  // Without polling, a webhook announces the last commit.
  if (pollingIntervalMs > 45_000) fleet.webhook(gitRepoName, story.head);
  pass(nowMs + quietMs);
  return watcher.report();
}

interface SeenChange {
  readonly type: string;
  readonly kind: string;
  readonly object: unknown;
}

class Watcher {
  readonly #options: TruthWorldOptions;
  readonly #parts: { readonly fleet: Fleet; readonly git: MemoryGit; readonly story: TruthStory };
  readonly #inventory = new Inventory();
  readonly #memory: RolloutMemory;
  /** kind → the changes that its watch has not delivered yet, in order. */
  readonly #late = new Map<string, { readonly atMs: number; readonly change: SeenChange }[]>();
  readonly #lies: string[] = [];
  #wakeMs = Infinity;
  #said = "";
  #successes = 0;
  #last: RolloutEvaluation["rollout"] | null = null;

  constructor(options: TruthWorldOptions, parts: { fleet: Fleet; git: MemoryGit; story: TruthStory }) {
    this.#options = options;
    this.#parts = parts;
    this.#memory = newMemory(options.rule);
  }

  sees(change: SeenChange, nowMs: number, lagMs: number): void {
    const queue = this.#late.get(change.kind) ?? [];
    queue.push({ atMs: Math.max(queue.at(-1)?.atMs ?? 0, nowMs + Math.floor(lagMs)), change });
    this.#late.set(change.kind, queue);
  }

  get nextMs(): number {
    const next = [...this.#late.values()].map((queue) => queue[0]?.atMs ?? Infinity);
    return Math.min(this.#wakeMs, ...next);
  }

  /** Applies the received changes and evaluates again. */
  look(nowMs: number): void {
    let uid = this.#nowMs(nowMs);
    if (uid === "" && nowMs >= this.#wakeMs) uid = this.#memory.key?.gitRepoUid ?? "";
    const view = uid === "" ? null : this.#inventory.view(uid);
    if (view === null) return;
    updateMemory(this.#memory, view, nowMs);
    let judgement = this.#judge(view, nowMs);
    if (
      this.#options.hasGitHub === true &&
      judgement.wantsBranchHeadAfterMs !== null &&
      nowMs >= judgement.wantsBranchHeadAfterMs
    ) {
      const sha = this.#parts.git.head("", "main") ?? "";
      recordBranchHead(this.#memory, { sha, requestedMs: nowMs });
      judgement = this.#judge(view, nowMs);
    }
    this.#wakeMs = judgement.wakeAtMs;
    this.#check(judgement, nowMs);
  }

  report(): TruthReport {
    const { key, phase = "none", waitingFor = [] } = this.#last ?? {};
    const last = { commit: key?.commit ?? "", phase, waitingFor: waitingFor.map(({ code }) => code) };
    const { head } = this.#parts.story;
    return { lies: this.#lies, last, head, isTrue: this.#isTrue(head), successes: this.#successes };
  }

  /** Applies the changes that are due. Returns the GitRepo's uid if it was affected. */
  #nowMs(nowMs: number): string {
    let touched = "";
    for (const queue of this.#late.values()) {
      while (queue[0] !== undefined && queue[0].atMs <= nowMs) {
        const { change } = queue.shift()!;
        for (const uid of this.#inventory.apply(changeOf(change) ?? { kind: "remove", recordKind: "Job", uid: "none" }))
          touched = uid;
      }
    }
    return touched;
  }

  #judge(view: Parameters<typeof updateMemory>[1], nowMs: number): RolloutEvaluation {
    const { settleMs = 15_000 } = this.#options;
    const timing = { settleMs, errorGraceMs: 180_000, notReadyDeadlineMs: 600_000 };
    return evaluateRollout({ view, memory: this.#memory, timing, modified: "failure" }, nowMs);
  }

  #check({ rollout }: RolloutEvaluation, nowMs: number): void {
    this.#last = rollout;
    const said = rollout.phase === "ready" ? JSON.stringify(rollout.key) : "";
    if (said !== "" && said !== this.#said) {
      this.#successes += 1;
      const { commit } = rollout.key;
      if (!this.#isTrue(commit)) this.#lies.push(`${nowMs - startMs} ms: ${commit.slice(-4)} was called ready`);
    }
    this.#said = said;
  }

  /** The commit or a descendant is on every cluster. What was removed from an offline cluster may still be there: a documented limit. */
  #isTrue(commit: string): boolean {
    const { fleet, git, story } = this.#parts;
    return [...git.trees].some(([sha, tree]) => {
      if (!story.contains(sha, commit)) return false;
      return fleet.targets(gitRepoName).every((cluster) => {
        if (!story.mayHaveLeftovers(cluster)) return fleet.holds(cluster, gitRepoName, tree);
        const live = fleet.runs(cluster, gitRepoName);
        return [...tree].every(([path, { manifest }]) => live.get(path)?.manifest === manifest);
      });
    });
  }
}

function changeOf({ type, kind, object }: SeenChange): RecordChange | null {
  const record = projectObject(object, { kind: kind as FleetKind });
  if (record === null) return null;
  return type === "DELETED" ? { kind: "remove", recordKind: record.kind, uid: record.uid } : { kind: "put", record };
}
