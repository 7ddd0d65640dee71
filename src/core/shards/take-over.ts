import type { DeliveryDocument } from "../delivery/stream/delivery-document.ts";
import type { DeliveryNote } from "../delivery/stream/effect.ts";
import { resumeStream } from "../delivery/stream/resume.ts";
import { type DeliveryState, closeStream, takeOverStream, listStreamsByName, recheckOrphan } from "../delivery/stream/state.ts";
import { restoreStream } from "../delivery/storage/stored-stream.ts";
import { type StreamState, isNewerStreamCopy } from "../delivery/stream/stream.ts";
import type { GitRepoRecord, GitRepoReference } from "../fleet/record.ts";
import type { Arrival, Handover } from "./handover.ts";
import { requireVerification } from "../delivery/stream/queue-head.ts";
import { raiseSequence } from "../delivery/stream/queue.ts";

/** The streams of an arriving GitRepo are read this often until the previous shard has released them, usually within seconds. */
export const handoverRetryMs = 2_000;
/** A shard that has not released a GitRepo by then is down: its Lease expires in 15 s, and a dead watch shows within 2 min. */
export const handoverMaxMs = 300_000;

/** The part of the core's state that a hand-over reads and changes. */
interface ShardState {
  readonly handover: Handover;
  readonly delivery: DeliveryState;
  readonly toEvaluate: Set<string>;
  readonly toCheckForOrphans: GitRepoReference[];
}

export type HandoverEffect =
  /** Reads the streams that other shards have stored for these GitRepos. Answered by exactly one `takenOver` input. */
  | { readonly kind: "takeOver"; readonly gitRepoUids: readonly string[] }
  /** Clears this process's cache of what the hosts show, because another shard has written there since. Has no result. */
  | { readonly kind: "forgetSlots" }
  | { readonly kind: "note"; readonly note: DeliveryNote };

/** Records that the GitRepo belongs to another shard. */
export function recordShardDeparture({ handover, delivery }: ShardState, { uid, namespace, name, repo }: GitRepoRecord): void {
  handover.arrivals.delete(uid);
  handover.elsewhere.set(`${namespace}/${name}`, { uid, namespace, repo });
  recheckMoved(delivery, `${namespace}/${name}`);
}

/** Records that a GitRepo arrived in this shard: it was created, moved, or listed at the start. */
export function recordShardArrival({ handover, delivery }: ShardState, gitRepo: GitRepoRecord, now: number): void {
  const isMoved = handover.elsewhere.delete(formatName(gitRepo));
  // The previous shard may observe the move later, and store its first message meanwhile. An early read would find nothing to
  // wait for.
  const readAtMs = isMoved ? now + handoverRetryMs : 0;
  handover.arrivals.set(gitRepo.uid, { gitRepo, sinceMs: Infinity, readAtMs, outcome: "" });
  recheckMoved(delivery, formatName(gitRepo));
}

/** Drops a deleted GitRepo. A pending take-over still continues, because this shard must send the last messages. */
export function dropFromHandover({ handover, delivery }: ShardState, uid: string): void {
  for (const [name, it] of handover.elsewhere) {
    if (it.uid !== uid) continue;
    handover.elsewhere.delete(name);
    recheckMoved(delivery, name);
  }
}

/** Schedules a check whether the GitRepo's moved streams can be deleted. They are kept while it is in another shard. */
function recheckMoved(delivery: DeliveryState, name: string): void {
  for (const stream of listStreamsByName(delivery, name)) recheckOrphan(delivery, stream);
}

/**
 * Requests the streams that other shards have stored for arriving GitRepos. After a start this covers all GitRepos: a process
 * that died during a take-over may have stored only some of the streams.
 */
export function requestTakeOvers({ handover }: ShardState, now: number): HandoverEffect[] {
  const { arrivals, isInFlight } = handover;
  if (isInFlight || arrivals.size === 0) return [];
  const due = [...arrivals].filter(([, { readAtMs }]) => readAtMs <= now);
  if (due.length === 0) return [];
  handover.isInFlight = true;
  for (const [, arrival] of due) arrival.sinceMs = Math.min(arrival.sinceMs, now);
  return [{ kind: "takeOver", gitRepoUids: due.map(([uid]) => uid) }];
}

/** The Deliveries of other shards, or why they could not be read. */
export type OtherShardDocuments =
  | { readonly kind: "read"; readonly documents: readonly DeliveryDocument[] }
  | { readonly kind: "unread"; readonly reason: string };

/** Continues the other shards' streams of these GitRepos, or lets the GitRepos wait. Costs O(the others' streams). */
export function takeOver(
  state: ShardState,
  { gitRepoUids, others }: { gitRepoUids: readonly string[]; others: OtherShardDocuments },
  now: number,
): HandoverEffect[] {
  const { handover, toEvaluate, delivery } = state;
  const effects: HandoverEffect[] = [];
  const streams = others.kind === "read" ? parseStreamsByUid(others.documents, new Set(gitRepoUids)) : null;
  /** Uids by `namespace/name`. */
  const taken = new Map<string, string>();
  let hasStreams = false;
  handover.isInFlight = false;
  for (const uid of gitRepoUids) {
    const arrival = handover.arrivals.get(uid);
    if (arrival === undefined) continue;
    const outcome = others.kind === "read" ? adoptStreams(state, { arrival, streams: streams?.get(uid) ?? [] }, now) : "unread";
    const reason = others.kind === "read" ? "" : others.reason;
    if (outcome !== "new" && outcome !== arrival.outcome)
      effects.push({ kind: "note", note: { kind: "handover", gitRepo: formatName(arrival.gitRepo), outcome, reason } });
    arrival.outcome = outcome;
    if (outcome === "awaited" || outcome === "unread") {
      arrival.readAtMs = now + handoverRetryMs;
      continue;
    }
    handover.arrivals.delete(uid);
    taken.set(formatName(arrival.gitRepo), uid);
    hasStreams ||= outcome !== "new";
    toEvaluate.add(uid);
    state.toCheckForOrphans.push(arrival.gitRepo);
  }
  if (hasStreams) {
    effects.push({ kind: "forgetSlots" });
    // The host may show part of a waiting message, or of a message that it replaced. `forgetSlots` clears the record of such
    // writes, so these streams must read the host before they write.
    for (const stream of delivery.streams.values()) if (stream.queue.length > 0) requireVerification(stream);
  }
  for (const [name, uid] of taken) {
    for (const stream of listStreamsByName(delivery, name))
      if (stream.orphanedFor === "moved") reclaim(delivery, { stream, uid }, now);
  }
  return effects;
}

/** Resumes a moved stream in this shard. A stream of a previous GitRepo of that name has ended elsewhere, and is closed. */
function reclaim(state: DeliveryState, { stream, uid }: { stream: StreamState; uid: string }, now: number): void {
  if (stream.gitRepoUid !== uid) return closeStream(state, stream, now);
  resumeStream(state, stream, now);
}

type Outcome = Extract<DeliveryNote, { kind: "handover" }>["outcome"] | "new";

/** Takes over the other shards' streams of one GitRepo where they are later than ours. Returns "new" if there are none. */
function adoptStreams(
  { delivery }: ShardState,
  { arrival, streams }: { arrival: Arrival; streams: readonly StreamState[] },
  now: number,
): Outcome {
  if (streams.length === 0) return "new";
  const hasReportedHere = listStreamsByName(delivery, formatName(arrival.gitRepo)).some(
    (it) => it.gitRepoUid === streams[0]?.gitRepoUid && it.orphanedFor !== "moved",
  );
  const newer = streams.filter((it) => {
    const own = delivery.streams.get(it.key);
    if (own !== undefined) return isNewerStreamCopy(it, own);
    // The stream of a bundle is closed when it is finished. So if this shard has reported on the GitRepo and has no such stream,
    // the other shard's copy is outdated, unless that shard has only just released it.
    const isBundleStream = it.identity.subject !== "";
    const isJustReleased = now - it.orphanedMs < handoverMaxMs;
    return !isBundleStream || !hasReportedHere || isJustReleased;
  });
  if (newer.length === 0) return "new";
  const isStillTheirs = newer.some((it) => it.orphanedFor !== "moved");
  if (isStillTheirs && now - arrival.sinceMs < handoverMaxMs) return "awaited";
  for (const stream of newer) {
    // Count from the clock, like a new stream (queue.ts, `takeNextSequence`), to stay above streams that this shard has closed.
    if (stream.identity.subject !== "") raiseSequence(stream, Math.floor(now / 1_000));
    takeOverStream(delivery, stream, now);
  }
  return isStillTheirs ? "forced" : "taken";
}

/** The stored streams by GitRepo uid. A stored stream is parsed only if it names one of `uids`. */
function parseStreamsByUid(documents: readonly DeliveryDocument[], uids: ReadonlySet<string>): Map<string, StreamState[]> {
  const texts = documents.flatMap(({ spec }) => spec.streams).filter((text) => uids.has(extractUid(text)));
  return Map.groupBy(
    texts.flatMap((text) => restoreStream(text) ?? []),
    (it) => it.gitRepoUid,
  );
}

function formatName({ namespace, name }: GitRepoReference): string {
  return `${namespace}/${name}`;
}

function extractUid(text: string): string {
  return /"gitRepoUid":"([^"]*)"/.exec(text)?.[1] ?? "";
}
