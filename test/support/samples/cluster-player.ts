import { newCoreState } from "../../../src/core/state/core-state.ts";
import { allowAnyRepository } from "../../../src/core/notification/resolving/repository-policy.ts";
import { getNextStepMs, step, type CoreInput } from "../../../src/core/step.ts";
import type { DeliveryDocument } from "../../../src/core/delivery/stream/delivery-document.ts";
import { projectCluster } from "../../../src/core/fleet/project-cluster.ts";

export const startMs = Date.UTC(2026, 10, 23);
export const minutes = (count: number) => count * 60_000;

export const hook = (fields: object = {}) => ({
  name: "pager",
  events: ["ClusterOffline", "ClusterOnline"],
  webhook: { url: "https://pager.example.com" },
  ...fields,
});
const notification = (spec: object): CoreInput => {
  const metadata = { name: "clusters", namespace: "fleet-default", generation: 1 };
  return {
    kind: "notification",
    change: { kind: "put", object: { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec } },
  };
};
export const suspended = (isSuspended: boolean) => notification({ destinations: [hook()], suspend: isSuspended });
export const removed: CoreInput = {
  kind: "notification",
  change: { kind: "remove", notification: { kind: "Notification", namespace: "fleet-default", name: "clusters" } },
};
export const cluster = (name: string, lastSeenMs: number, labels: object = {}, checkinIntervalMs?: number): CoreInput => {
  const metadata = { uid: name, namespace: "fleet-default", name, labels };
  const record = projectCluster(
    { metadata, status: { agent: { lastSeen: new Date(lastSeenMs).toISOString() } } },
    { checkinIntervalMs },
  );
  if (record === null) throw new Error("no cluster");
  return { kind: "fleet", change: { kind: "put", record } };
};

interface Setting {
  readonly shard?: string;
  readonly spec?: object;
  readonly documents?: readonly DeliveryDocument[];
  readonly now?: number;
  readonly clusters?: readonly CoreInput[];
  readonly watchedUntilMs?: number;
}

/** A core whose saves succeed and whose sends are delivered at once. */
export class Player {
  readonly reported: string[] = [];
  readonly sequences: number[] = [];
  readonly stored = new Map<string, DeliveryDocument>();
  now = startMs;
  isReceiverDown = false;
  /** If set to a list, it collects the requests that are awaiting a response, by their streams. */
  unanswered: string[] | null = null;
  #state;

  constructor({ shard = "", spec = { destinations: [hook()] }, documents = [], now = startMs, clusters = [], ...more }: Setting) {
    const { watchedUntilMs = Infinity } = more;
    this.#state = newCoreState({ shard, repositoryPolicy: allowAnyRepository });
    this.now = now;
    this.feed({ kind: "loaded", documents }, notification(spec), ...clusters, { kind: "synced" });
    this.feed({ kind: "watched", span: { fromMs: now, untilMs: watchedUntilMs } });
  }

  feed(...inputs: readonly CoreInput[]): void {
    for (const effect of step(this.#state, inputs, this.now)) {
      if (effect.kind === "save") {
        this.stored.set(effect.document.name, effect.document);
        this.feed({ kind: "saved", namespace: effect.document.namespace, name: effect.document.name });
      } else if (effect.kind === "send") {
        const { message, stream, rule } = effect.send;
        if (this.unanswered !== null || this.isReceiverDown) {
          if (this.unanswered === null) this.refuse(stream);
          else this.unanswered.push(stream);
          continue;
        }
        this.reported.push(`${message.event} ${message.cluster?.name} by ${rule.target || "all"}`);
        this.sequences.push(message.sequence);
        this.feed({ kind: "sent", stream, outcome: { kind: "delivered" } });
      }
    }
  }

  refuse(stream: string): void {
    this.feed({ kind: "sent", stream, outcome: { kind: "retry", notBeforeMs: 0, endpointUntilMs: 0, reason: "503" } });
  }

  get checkedMs(): number {
    return this.#state.clusterWatch.checkedMs;
  }

  get streams(): readonly string[] {
    return [...this.#state.delivery.streams.keys()].map((it) => it.split(":").at(-1) ?? "");
  }

  /** Lets time pass, waking whenever something is due. */
  until(ms: number): void {
    let wakes = 0;
    for (let due = getNextStepMs(this.#state); due <= ms; due = getNextStepMs(this.#state)) {
      wakes += 1;
      if (wakes > 1_000) throw new Error(`it is woken again and again, at ${due - startMs} ms`);
      this.now = Math.max(due, this.now + 1);
      this.feed();
    }
    this.now = ms;
    this.feed();
  }
}
