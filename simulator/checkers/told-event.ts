import type { DestinationForm } from "../simulation/destination-forms.ts";
import type { Hook } from "../simulation/ledger.ts";
import { receivers } from "../simulation/simulated-notification.ts";
import type { ObservedWorld } from "./observed-world.ts";

/** A webhook's `event` body, as a receiver reads it. */
export interface ToldEvent {
  readonly hook: Hook;
  readonly type: string;
  readonly timestampMs: number;
  readonly gitRepo: string;
  /** "" for the clusters that no target matches. */
  readonly target: string;
  readonly uid: string;
  readonly repository: string;
  /** The receiver's current commit. After a rollback, this is the older commit. */
  readonly at: string;
  readonly commit: string;
  readonly previousCommit: string;
  readonly relation: string;
  readonly rolledBackFrom: string;
  readonly rolledBackTo: string;
  /** The pull requests' numbers. */
  readonly pullRequests: readonly number[];
  readonly pullRequestsPending: boolean;
  /** The bundle whose error a failure quotes; "" if there is none, as for a failed Job. */
  readonly failedBundle: string;
}

interface EventBody {
  readonly type: string;
  readonly timestamp: string;
  readonly data: {
    readonly gitRepo: { readonly name: string; readonly uid: string; readonly repo: string };
    readonly target: { readonly name: string };
    readonly commit: string;
    readonly previousCommit: string;
    readonly relation: string;
    readonly rolledBackFrom: string;
    readonly rolledBackTo: string;
    /** Absent in the template that stories use. */
    readonly pullRequests?: readonly { readonly number: number }[];
    readonly pullRequestsPending?: boolean;
    readonly rollout?: { readonly failure?: { readonly clusters: readonly { readonly bundle: string }[] } | null };
  };
}

/** A cache, because several checkers read every event. */
const read = new WeakMap<Hook, ToldEvent>();

export function toldEvent(hook: Hook): ToldEvent {
  const event = read.get(hook) ?? readEvent(hook);
  read.set(hook, event);
  return event;
}

function readEvent(hook: Hook): ToldEvent {
  const { type, timestamp, data } = JSON.parse(hook.body) as EventBody;
  const { commit, previousCommit, relation, rolledBackFrom, rolledBackTo, pullRequests = [] } = data;
  return {
    hook,
    type,
    timestampMs: Date.parse(timestamp),
    gitRepo: data.gitRepo.name,
    target: data.target.name,
    uid: data.gitRepo.uid,
    repository: data.gitRepo.repo.split("/").at(-1) ?? "",
    at: type === "GitRepoRolledBack" ? rolledBackTo : commit,
    commit,
    previousCommit,
    relation,
    rolledBackFrom,
    rolledBackTo,
    failedBundle: data.rollout?.failure?.clusters[0]?.bundle ?? "",
    pullRequests: pullRequests.map((it) => it.number),
    pullRequestsPending: data.pullRequestsPending === true,
  };
}

const notOfRollouts: ReadonlySet<string> = new Set([receivers.news, receivers.clusters]);

/** True if the destination had `order: every` at some point between the start of the send and its arrival. */
export function isOfEvery(world: ObservedWorld, hook: Hook): boolean {
  return ordersOf(world, hook, hook.sinceMs).includes("every");
}

/** The `order` settings of the hook's destination from `sinceMs` until the hook arrived. */
export function ordersOf(world: ObservedWorld, { receiver, stream, ms }: Hook, sinceMs: number): readonly ("latest" | "every")[] {
  const atFirst = receiver === receivers.every || receiver === receivers.team ? "every" : "latest";
  return formsOf(world, stream, [sinceMs, ms]).map((it) => it.order ?? atFirst);
}

/** The settings of a stream's destination during the interval. */
export function formsOf(
  { notification, team }: ObservedWorld,
  stream: string,
  span: readonly [fromMs: number, toMs: number],
): readonly DestinationForm[] {
  const { by, destination } = whoseStream(stream);
  const found = by === team?.name ? team : notification;
  return found.forms.during(destination, span);
}

/** Parses `Notification/NAMESPACE/NAME/DESTINATION:NAMESPACE/GITREPO:…`. A cluster's stream has no GitRepo. */
export function whoseStream(stream: string): { by: string; destination: string; gitRepo: string } {
  const [told = "", gitRepo = ""] = stream.split(":");
  const [, , by = "", destination = ""] = told.split("/");
  return { by, destination, gitRepo: gitRepo.split("/")[1] ?? "" };
}

/**
 * The events that each stream's receiver accepted, in order of arrival, including repetitions. An event that arrives after its
 * sender gave up is dropped unless its sequence is greater than the last one, as docs/guarantees.md requires of receivers.
 */
export function toldStreams(hooks: readonly Hook[]): ReadonlyMap<string, readonly ToldEvent[]> {
  const streams = new Map<string, ToldEvent[]>();
  for (const hook of hooks) {
    if (!hook.isTaken || notOfRollouts.has(hook.receiver)) continue;
    const told = streams.get(hook.stream) ?? [];
    if (hook.isLate && hook.sequence <= (told.at(-1)?.hook.sequence ?? 0)) continue;
    told.push(toldEvent(hook));
    streams.set(hook.stream, told);
  }
  return streams;
}
