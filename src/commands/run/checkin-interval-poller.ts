import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import { CheckinIntervals } from "../../core/fleet/checkin-intervals.ts";
import { chooseCheckinInterval } from "../../core/fleet/fleet-config.ts";
import type { FleetChange } from "../../core/fleet/record.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { checkinAnnotation, fleetCheckinAnnotation } from "../../kubernetes/lease-object.ts";
import { readFleetCheckinInterval } from "../../kubernetes/read-fleet-interval.ts";
import { readLease } from "../../kubernetes/read-live-status.ts";

/** Well within the five minutes after which a cluster can be reported offline. */
export const fleetConfigPollMs = 60_000;

interface PollerOptions {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** `--agent-checkin-interval`. */
  readonly ownMs: number;
  /** NAMESPACE/NAME. */
  readonly lease: string;
  readonly onChange: (change: FleetChange) => void;
}

/** Follows Fleet's `agentCheckinInterval` during one term, and adds it to the Clusters on their way to the core. */
export class CheckinIntervalPoller {
  readonly #options: PollerOptions;
  readonly #intervals: CheckinIntervals;
  #fleetMs: number | null;

  /** Never rejects. */
  static async load(options: PollerOptions): Promise<CheckinIntervalPoller> {
    const { client, lease, signal } = options;
    const [fleetMs, previous] = await Promise.all([
      readFleetCheckinInterval(client, signal),
      readLease(client, lease, signal).catch(() => null),
    ]);
    return new CheckinIntervalPoller(options, { fleetMs, previousMs: previous?.fleetCheckinIntervalMs ?? 0 });
  }

  private constructor(options: PollerOptions, { fleetMs, previousMs }: { fleetMs: number | null; previousMs: number }) {
    this.#options = options;
    this.#fleetMs = fleetMs;
    this.#intervals = new CheckinIntervals({ expectedMs: chooseCheckinInterval({ ownMs: options.ownMs, fleetMs }), previousMs });
  }

  get leaseAnnotations(): Readonly<Record<string, string>> {
    const { longestMs } = this.#intervals;
    const fromFleetMs = longestMs > this.#options.ownMs ? longestMs : 0;
    return { [checkinAnnotation]: String(longestMs), [fleetCheckinAnnotation]: String(fromFleetMs) };
  }

  /** Passes any change on to `onChange`. */
  forward(change: FleetChange): void {
    const { onChange } = this.#options;
    if (change.kind === "put" && change.record.kind === "Cluster")
      return onChange({ kind: "put", record: this.#intervals.put(change.record) });
    if (change.kind === "remove") this.#intervals.remove(change.uid);
    onChange(change);
  }

  /** Reads the ConfigMap until the term ends. Call it once all Clusters are known. A failed read changes nothing. */
  async poll(): Promise<void> {
    const { client, clock, signal, ownMs, onChange } = this.#options;
    for (;;) {
      await pause({ clock, ms: fleetConfigPollMs, signal });
      if (signal.aborted) return;
      this.#fleetMs = (await readFleetCheckinInterval(client, signal)) ?? this.#fleetMs;
      const expectedMs = chooseCheckinInterval({ ownMs, fleetMs: this.#fleetMs });
      for (const record of this.#intervals.update(expectedMs, clock.now())) onChange({ kind: "put", record });
    }
  }
}
