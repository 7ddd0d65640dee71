import { bundle, bundleDeployment, cluster, gitRepo, job, notification, shaOf } from "../../../bench/rollout-objects.ts";
import { put } from "./rollout-inputs.ts";
import type { CoreEffect } from "../../../src/core/state/core-effect.ts";
import { newCoreState } from "../../../src/core/state/core-state.ts";
import type { DeliveryDocument } from "../../../src/core/delivery/stream/delivery-document.ts";
import type { GitRepoRecord } from "../../../src/core/fleet/record.ts";
import { projectObject } from "../../../src/core/fleet/project.ts";
import { filterByShard } from "../../../src/core/fleet/filter-by-shard.ts";
import { allowAnyRepository } from "../../../src/core/notification/resolving/repository-policy.ts";
import { type CoreInput, getNextStepMs, step } from "../../../src/core/step.ts";

const startMs = Date.UTC(2026, 10, 23, 12);
const events = ["GitRepoDeploying", "GitRepoReady", "GitRepoFailed", "GitRepoRemoved", "GitRepoRolledBack", "GitRepoDegraded"];
const hook: CoreInput = {
  kind: "notification",
  change: {
    kind: "put",
    object: notification([{ name: "hook", events, webhook: { url: "https://hooks.example.com" } }], "failure"),
  },
};

/** The objects in a cluster, and the Deliveries that every shard has stored there. */
export class ShardedCluster {
  readonly documents = new Map<string, DeliveryDocument>();
  readonly shards: Shard[] = [];
  now = startMs;
  /** By GitRepo: its record, and the objects from its last Job, in the shard that it had then. */
  readonly #shown = new Map<string, GitRepoRecord>();
  readonly #brought = new Map<string, { readonly shard: string; readonly inputs: readonly CoreInput[] }>();

  /** Starts a process for the shard, replacing the previous one. */
  start(name: string, setting: Partial<Pick<Shard, "isSilent">> = {}): Shard {
    const shard = Object.assign(new Shard(this, name), setting);
    const before = this.shards.findIndex((it) => it.name === name);
    this.shards.splice(before === -1 ? this.shards.length : before, before === -1 ? 0 : 1, shard);
    const own = [...this.documents.values()].filter(({ spec }) => spec.shard === name);
    shard.feed({ kind: "loaded", documents: own }, hook, ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"));
    for (const gitRepo of this.#shown.values()) shard.see(gitRepo);
    for (const brought of this.#brought.values()) if (brought.shard === name) shard.feed(...brought.inputs);
    shard.feed({ kind: "synced" });
    return shard;
  }

  /** The GitRepo shows a commit, and its Job creates the bundles in the GitRepo's current shard. */
  deploy(commit: string, name = "shop"): void {
    const it = { gitRepo: name, commit: shaOf(commit), repo: `https://git.example.com/acme/${name}.git`, clusters: ["c0"] };
    const record = projectObject({ ...gitRepo(it), metadata: { ...gitRepo(it).metadata, uid: name, generation: 1 } });
    if (record?.kind !== "GitRepo") throw new Error("no GitRepo");
    const shard = this.#shown.get(name)?.shard ?? "";
    const inputs = [
      ...put({ ...job(it, { uid: name, generation: 1 }), kind: "Job" }, `${name}-job-${commit}`),
      ...put({ ...bundle(it), kind: "Bundle" }, `${name}-bundle`),
      ...put({ ...bundleDeployment(it, "c0", "ready"), kind: "BundleDeployment" }, `${name}-deployment`),
    ];
    this.#show({ ...record, shard });
    this.#brought.set(name, { shard, inputs });
    for (const each of this.shards) if (each.name === shard) each.feed(...inputs);
  }

  /** Changes the label of "shop"; the bundles stay where they are. */
  move(to: string): void {
    for (const gitRepo of this.#shown.values()) if (gitRepo.name === "shop") this.#show({ ...gitRepo, shard: to });
  }

  #show(gitRepo: GitRepoRecord): void {
    this.#shown.set(gitRepo.name, gitRepo);
    for (const shard of this.shards) shard.see(gitRepo);
  }

  pass(ms: number): void {
    for (const endMs = this.now + ms; this.now < endMs;) {
      this.now = Math.min(endMs, Math.max(this.now + 1, Math.min(...this.shards.map((it) => it.dueMs))));
      for (const shard of this.shards) shard.feed();
    }
  }
}

/** The core of one shard's process. Every save succeeds. */
class Shard {
  readonly told: string[] = [];
  readonly notes: string[] = [];
  /** Receivers do not respond. */
  isSilent = false;
  /** The cluster does not respond to queries for other shards' state. */
  isCutOff = false;
  /** Receivers reject all messages. */
  isTurnedAway = false;
  /** The sent messages by GitRepo: whether an earlier attempt may have arrived. */
  readonly verified = new Map<string, boolean[]>();
  readonly name: string;
  readonly #cluster: ShardedCluster;
  readonly #state;
  #onTheWire: CoreInput[] = [];

  constructor(world: ShardedCluster, name: string) {
    this.name = name;
    this.#cluster = world;
    this.#state = newCoreState({ shard: name, repositoryPolicy: allowAnyRepository });
  }

  get dueMs(): number {
    return getNextStepMs(this.#state);
  }

  see(record: GitRepoRecord): void {
    this.feed({ kind: "fleet", change: filterByShard({ kind: "put", record }, this.name) });
  }

  answer(): void {
    const answers = this.#onTheWire;
    this.#onTheWire = [];
    this.feed(...answers);
  }

  feed(...inputs: readonly CoreInput[]): void {
    for (let next = inputs, isFirst = true; isFirst || next.length > 0; isFirst = false)
      next = step(this.#state, next, this.#cluster.now).flatMap((effect) => this.#perform(effect));
  }

  #perform(effect: CoreEffect): CoreInput[] {
    const { documents } = this.#cluster;
    switch (effect.kind) {
      case "save": {
        const { namespace, name } = effect.document;
        documents.set(name, effect.document);
        return [{ kind: "saved", namespace, name }];
      }
      case "send": {
        const { message, stream } = effect.send;
        this.told.push(`${message.sequence - startMs / 1_000} ${message.event} ${message.relation}`);
        const { name } = message.gitRepo;
        this.verified.set(name, [...(this.verified.get(name) ?? []), effect.send.verify]);
        const refusal = { kind: "retry", reason: "503", notBeforeMs: this.#cluster.now + 30_000, endpointUntilMs: 0 } as const;
        const outcome = this.isTurnedAway ? refusal : ({ kind: "delivered" } as const);
        const answer: CoreInput = { kind: "sent", stream, outcome };
        if (this.isSilent) this.#onTheWire.push(answer);
        return this.isSilent ? [] : [answer];
      }
      case "takeOver": {
        const others = [...documents.values()].filter(({ spec }) => spec.shard !== this.name);
        const { gitRepoUids } = effect;
        if (this.isCutOff) return [{ kind: "takenOver", gitRepoUids, others: { kind: "unread", reason: "503" } }];
        return [{ kind: "takenOver", gitRepoUids, others: { kind: "read", documents: others } }];
      }
      case "ask":
        return [
          {
            kind: "answered",
            query: effect.inquiry,
            requestedMs: this.#cluster.now,
            answer: { kind: "noRepository", reason: "" },
          },
        ];
      case "note":
        if (effect.note.kind === "handover") this.notes.push(effect.note.outcome);
        return [];
      default:
        return [];
    }
  }
}
