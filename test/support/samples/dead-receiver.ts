import { bundleDeployment, cluster, notification, shaOf } from "../../../bench/rollout-objects.ts";
import { type CoreInput, getNextStepMs } from "../../../src/core/step.ts";
import { CorePlayer } from "./core-player.ts";
import { modifiedRollout, put } from "./rollout-inputs.ts";

const urlOf = (name: string) => `https://${name}.example.com/hook`;
const ahead = { kind: "relation", relation: "ahead", commits: [] } as const;
const refused = { kind: "retry", reason: "connection refused", notBeforeMs: 0, endpointUntilMs: 0 } as const;

/** A commit counts as deployed only if the agent was seen to react to it, so a rollout takes two steps. */
const stages = ["applied", "ready"] as const;

function objectsOf(name: string, version: number, stage: (typeof stages)[number]): CoreInput[] {
  const repo = `https://git.example.com/acme/${name}.git`;
  const rollout = { gitRepo: name, commit: shaOf(`${name} ${version}`), repo, clusters: ["c0"] };
  return [...modifiedRollout(rollout).slice(0, -1), ...put(bundleDeployment(rollout, "c0", stage), `${name}-deployment`)];
}

/** A core whose GitRepos all report to two webhooks, "live" and "dead". */
export class DeadReceiver extends CorePlayer {
  isBack = false;
  #version = 0;

  /** Leaves `waiting` streams with a message for the dead receiver. Every second one is an orphan: its GitRepo is deleted. */
  constructor(waiting: number) {
    const destinations = ["live", "dead"].map((name) => ({ name, order: "latest", webhook: { url: urlOf(name) } }));
    const names = Array.from({ length: waiting }, (_, index) => `waiting-${index}`);
    super(
      { kind: "notification", change: { kind: "put", object: notification(destinations) } },
      ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"),
      ...objectsOf("busy", 0, "ready"),
    );
    // In batches, because a call accepts a limited number of arguments.
    for (const batch of Map.groupBy(names, (_, index) => Math.floor(index / 500)).values()) {
      this.rest(...batch.flatMap((name) => objectsOf(name, 0, "ready")));
      for (const stage of stages) this.rest(...batch.flatMap((name) => objectsOf(name, 1, stage)));
    }
    const deleted = names.filter((_, index) => index % 2 === 1);
    this.pass(
      600_000,
      ...deleted.map((uid): CoreInput => ({ kind: "fleet", change: { kind: "remove", recordKind: "GitRepo", uid } })),
    );
  }

  override turn(...inputs: CoreInput[]): CoreInput[] {
    return super.turn(...inputs).map((it) => {
      if (it.kind === "answered" && it.query.kind === "relation") return { ...it, answer: ahead };
      if (it.kind === "answered" && it.query.kind === "pullRequests")
        return { ...it, answer: { kind: "pullRequests", landings: [], root: it.query.base, commits: [] } };
      return it.kind === "sent" && !this.isBack && it.stream.includes("/dead:") ? { ...it, outcome: refused } : it;
    });
  }

  /** Deploys commits to the GitRepo "busy", one each `gapMs`. Returns the number of messages that the live receiver got. */
  deploy(commits: number, gapMs: number): number {
    this.sent.length = 0;
    this.notes.length = 0;
    for (let count = 0; count < commits; count += 1) {
      this.#version += 1;
      this.now += gapMs;
      for (const stage of stages) {
        let inputs = objectsOf("busy", this.#version, stage);
        // Like the engine, get the next due time after every step.
        while (getNextStepMs(this.state) <= this.now || inputs.length > 0) inputs = this.turn(...inputs);
      }
    }
    return this.sent.filter((it) => it.url === urlOf("live")).length;
  }
}
