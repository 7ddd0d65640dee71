import type { Address, Endpoints } from "./endpoint.ts";
import type { StreamState } from "./stream.ts";
import { Wakes } from "./wakes.ts";

interface Entry {
  readonly stream: StreamState;
  /** Grows with each added stream. Of two equally urgent messages, the one that has waited longer is sent first. */
  readonly place: number;
  /** The timers among which the stream last slept. While the stream is awake, its time there is Infinity. */
  sleepsIn: Wakes<Entry> | null;
  lane: Lane | null;
}

/**
 * The streams of one side lane. Whether a stream may advance depends on the streams before it (sending/side-lanes.ts), so all are
 * visited together.
 */
interface Lane {
  readonly address: Address;
  readonly entries: Set<Entry>;
  /** The endpoint's state at the last visit; "" if one of the streams has become due or has left since. */
  seen: string;
}

/**
 * The streams that may have a message to send. A stream is **awake**, or sleeps until a time, or waits in its endpoint's **line**
 * until the endpoint can take a request. Every change of a stream wakes it. A step costs O(due streams + endpoints that have a
 * line).
 */
export class ActiveStreams {
  readonly #endpoints: Endpoints;
  /** A WeakMap stays fast when the same streams enter and leave it often (see `Wakes.replace`). */
  readonly #entries = new WeakMap<StreamState, Entry>();
  readonly #awake = new Set<Entry>();
  readonly #sleeping = new Wakes<Entry>();
  /** The lines and the side lanes, by endpoint. */
  readonly #lines = new Map<string, { readonly address: Address; readonly wakes: Wakes<Entry> }>();
  readonly #lanes = new Map<string, Lane>();
  #places = 0;

  constructor(endpoints: Endpoints) {
    this.#endpoints = endpoints;
  }

  get awake(): readonly StreamState[] {
    return Array.from(this.#awake, (it) => it.stream);
  }

  /** The time when the first stream that is not awake becomes due; Infinity if an input must come first. */
  get soonestMs(): number {
    let next = this.#sleeping.soonestMs;
    for (const { address, wakes } of this.#lines.values())
      next = Math.min(next, Math.max(wakes.soonestMs, this.#endpoints.roomFromMs(address)));
    return next;
  }

  add(stream: StreamState): void {
    if (!this.#entries.has(stream)) this.#entries.set(stream, { stream, place: this.#places++, sleepsIn: null, lane: null });
    this.wake(stream);
  }

  delete(stream: StreamState): void {
    const entry = this.#entries.get(stream);
    if (entry === undefined) return;
    entry.sleepsIn?.delete(entry);
    this.#changeLane(entry, null);
    this.#awake.delete(entry);
    this.#entries.delete(stream);
  }

  /** Does nothing for a stream that is not active. */
  wake(stream: StreamState): void {
    const entry = this.#entries.get(stream);
    if (entry === undefined) return;
    entry.sleepsIn?.replace(entry, Infinity);
    this.#awake.add(entry);
  }

  /** Lets an awake stream sleep until `untilMs`. With an `address`, it sleeps on until that endpoint can take a request. */
  sleep(stream: StreamState, untilMs: number, address?: Address): void {
    const entry = this.#entries.get(stream);
    if (entry === undefined || !this.#awake.delete(entry)) return;
    const wakes = address === undefined ? this.#sleeping : this.#lineOf(address);
    if (entry.sleepsIn !== wakes) entry.sleepsIn?.delete(entry);
    entry.sleepsIn = wakes;
    wakes.replace(entry, untilMs);
  }

  /** The streams to visit now, in the order in which they were added. `laneOf` gives a stream's side lane, or null. */
  takeDue(now: number, laneOf: (stream: StreamState) => Address | null): readonly StreamState[] {
    for (const { stream } of this.#sleeping.due(now)) this.wake(stream);
    for (const entry of this.#awake) this.#changeLane(entry, laneOf(entry.stream));
    const due = [...this.#awake];
    for (const [endpoint, { address, wakes }] of this.#lines) {
      if (wakes.size === 0) this.#lines.delete(endpoint);
      else if (this.#endpoints.roomFromMs(address) <= now) for (const entry of wakes.due(now)) due.push(entry);
    }
    for (const { lane } of due) if (lane !== null) lane.seen = "";
    const entries = due.filter((it) => it.lane === null).concat(this.#takeDueLanes());
    return entries.sort((a, b) => a.place - b.place).map((it) => it.stream);
  }

  #takeDueLanes(): readonly Entry[] {
    const due: Entry[] = [];
    for (const [endpoint, lane] of this.#lanes) {
      const seen = `${this.#endpoints.roomFromMs(lane.address)} ${this.#endpoints.hindranceOf(lane.address)?.isOverBudget}`;
      if (seen !== lane.seen) for (const entry of lane.entries) due.push(entry);
      lane.seen = seen;
      if (lane.entries.size === 0) this.#lanes.delete(endpoint);
    }
    return due;
  }

  #lineOf(address: Address): Wakes<Entry> {
    const line = this.#lines.get(address.endpoint) ?? { address, wakes: new Wakes<Entry>() };
    this.#lines.set(address.endpoint, line);
    return line.wakes;
  }

  #changeLane(entry: Entry, address: Address | null): void {
    if (entry.lane?.address.endpoint === address?.endpoint) return;
    if (entry.lane !== null) entry.lane.seen = "";
    entry.lane?.entries.delete(entry);
    entry.lane = null;
    if (address === null) return;
    entry.lane = this.#lanes.get(address.endpoint) ?? { address, entries: new Set(), seen: "" };
    entry.lane.entries.add(entry);
    this.#lanes.set(address.endpoint, entry.lane);
  }
}
