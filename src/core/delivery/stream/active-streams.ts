import type { EndpointAddress, Endpoints } from "./endpoint.ts";
import type { StreamState } from "./stream.ts";
import { WakeTimers } from "./wake-timers.ts";

interface Entry {
  readonly stream: StreamState;
  /** Increases with each added stream. Of two equally urgent messages, the one that has waited longer is sent first. */
  readonly order: number;
  /** The timer queue in which the stream last slept. While the stream is awake, its time there is Infinity. */
  timers: WakeTimers<Entry> | null;
  lane: Lane | null;
}

/**
 * The streams of one side lane, a separate endpoint for "No changes" messages. Only its first few streams may prepare a message
 * (`SideLanes.admit`), so all are visited together, whenever one of them or the endpoint has changed.
 */
interface Lane {
  readonly address: EndpointAddress;
  readonly entries: Set<Entry>;
  /** The endpoint's state at the last visit; `needsVisit` if one of the streams has become due or has left the lane since. */
  endpointState: string;
}

/** Differs from every real state of an endpoint, so that `#takeDueLanes` returns the lane's streams. */
const needsVisit = "";

/**
 * The streams that may have a message to send. A stream is **awake**, or sleeps until a given time, or is on its endpoint's
 * **waitlist** until the endpoint can take a request. Every change of a stream wakes it. A step costs O(due streams + endpoints
 * that have a waitlist).
 */
export class ActiveStreams {
  readonly #endpoints: Endpoints;
  /** A WeakMap stays fast when the same streams enter and leave it often (see `WakeTimers.replace`). */
  readonly #entries = new WeakMap<StreamState, Entry>();
  readonly #awake = new Set<Entry>();
  readonly #sleeping = new WakeTimers<Entry>();
  /** The waitlists and the side lanes, by endpoint. */
  readonly #waitlists = new Map<string, { readonly address: EndpointAddress; readonly timers: WakeTimers<Entry> }>();
  readonly #lanes = new Map<string, Lane>();
  #nextOrder = 0;

  constructor(endpoints: Endpoints) {
    this.#endpoints = endpoints;
  }

  get awake(): readonly StreamState[] {
    return Array.from(this.#awake, (it) => it.stream);
  }

  /** The time when the first stream that is not awake becomes due; Infinity if an input must come first. */
  get soonestMs(): number {
    let next = this.#sleeping.soonestMs;
    for (const { address, timers } of this.#waitlists.values())
      next = Math.min(next, Math.max(timers.soonestMs, this.#endpoints.getAvailableMs(address)));
    return next;
  }

  add(stream: StreamState): void {
    if (!this.#entries.has(stream)) this.#entries.set(stream, { stream, order: this.#nextOrder++, timers: null, lane: null });
    this.wake(stream);
  }

  delete(stream: StreamState): void {
    const entry = this.#entries.get(stream);
    if (entry === undefined) return;
    entry.timers?.delete(entry);
    this.#changeLane(entry, null);
    this.#awake.delete(entry);
    this.#entries.delete(stream);
  }

  /** Does nothing for a stream that is not active. */
  wake(stream: StreamState): void {
    const entry = this.#entries.get(stream);
    if (entry === undefined) return;
    entry.timers?.replace(entry, Infinity);
    this.#awake.add(entry);
  }

  /**
   * Puts an awake stream to sleep until `untilMs`. With an `address`, it keeps sleeping until that endpoint can take a request.
   */
  sleep(stream: StreamState, untilMs: number, address?: EndpointAddress): void {
    const entry = this.#entries.get(stream);
    if (entry === undefined || !this.#awake.delete(entry)) return;
    const timers = address === undefined ? this.#sleeping : this.#getWaitlist(address);
    if (entry.timers !== timers) entry.timers?.delete(entry);
    entry.timers = timers;
    timers.replace(entry, untilMs);
  }

  /** The streams to visit now, in the order in which they were added. `getLane` returns a stream's side lane, or null. */
  takeDue(now: number, getLane: (stream: StreamState) => EndpointAddress | null): readonly StreamState[] {
    for (const { stream } of this.#sleeping.listDue(now)) this.wake(stream);
    for (const entry of this.#awake) this.#changeLane(entry, getLane(entry.stream));
    const due = [...this.#awake];
    for (const [endpoint, { address, timers }] of this.#waitlists) {
      if (timers.size === 0) this.#waitlists.delete(endpoint);
      else if (this.#endpoints.getAvailableMs(address) <= now) for (const entry of timers.listDue(now)) due.push(entry);
    }
    for (const { lane } of due) if (lane !== null) lane.endpointState = needsVisit;
    const entries = due.filter((it) => it.lane === null).concat(this.#takeDueLanes());
    return entries.sort((a, b) => a.order - b.order).map((it) => it.stream);
  }

  #takeDueLanes(): readonly Entry[] {
    const due: Entry[] = [];
    for (const [endpoint, lane] of this.#lanes) {
      const endpointState = `${this.#endpoints.getAvailableMs(lane.address)} ${this.#endpoints.getPauseReason(lane.address)?.isOverBudget}`;
      if (endpointState !== lane.endpointState) for (const entry of lane.entries) due.push(entry);
      lane.endpointState = endpointState;
      if (lane.entries.size === 0) this.#lanes.delete(endpoint);
    }
    return due;
  }

  #getWaitlist(address: EndpointAddress): WakeTimers<Entry> {
    const waitlist = this.#waitlists.get(address.endpoint) ?? { address, timers: new WakeTimers<Entry>() };
    this.#waitlists.set(address.endpoint, waitlist);
    return waitlist.timers;
  }

  #changeLane(entry: Entry, address: EndpointAddress | null): void {
    if (entry.lane?.address.endpoint === address?.endpoint) return;
    if (entry.lane !== null) entry.lane.endpointState = needsVisit;
    entry.lane?.entries.delete(entry);
    entry.lane = null;
    if (address === null) return;
    entry.lane = this.#lanes.get(address.endpoint) ?? { address, entries: new Set(), endpointState: needsVisit };
    entry.lane.entries.add(entry);
    this.#lanes.set(address.endpoint, entry.lane);
  }
}
