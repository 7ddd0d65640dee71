import type { DeliveryDocument } from "../delivery/stream/delivery-document.ts";
import type { Note } from "../delivery/stream/effect.ts";
import { resume } from "../delivery/deciding/orphan.ts";
import { type DeliveryState, closeStream, receiveStream } from "../delivery/stream/state.ts";
import { restoreStream } from "../delivery/storage/stored-stream.ts";
import { type StreamState, isLater } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { type Arrival, type Handover, gitRepoNameOf } from "./handover.ts";
import { limits } from "../limits.ts";

/** The part of the core's state that a hand-over reads and changes. */
interface ShardState {
  readonly handover: Handover;
  readonly delivery: DeliveryState;
  readonly toJudge: Set<string>;
  isStructureChanged: boolean;
}

export type HandoverEffect =
  /** Reads the streams that other shards have stored for these GitRepos. Answered by exactly one `takenOver` input. */
  | { readonly kind: "takeOver"; readonly gitRepoUids: readonly string[] }
  /** Clears this process's memory of what GitHub shows, because another shard has written there since. Has no answer. */
  | { readonly kind: "forgetSlots" }
  | { readonly kind: "note"; readonly note: Note };

/** The GitRepo is another shard's. */
export function leave({ handover }: ShardState, { uid, namespace, name, repo }: GitRepoRecord): void {
  handover.arrivals.delete(uid);
  handover.elsewhere.set(`${namespace}/${name}`, { uid, namespace, repo });
}

/** The GitRepo has come into this shard: made, moved, or listed at the start. */
export function arrive({ handover }: ShardState, { uid, namespace, name }: GitRepoRecord): void {
  const gitRepo = `${namespace}/${name}`;
  handover.elsewhere.delete(gitRepo);
  handover.arrivals.set(uid, { gitRepo, sinceMs: Infinity, askAtMs: 0, outcome: "" });
}

/** The GitRepo is gone, wherever it was. Who was about to take it over does so all the same: the last word is his. */
export function forgetGitRepo({ handover }: ShardState, uid: string): void {
  for (const [name, it] of handover.elsewhere) if (it.uid === uid) handover.elsewhere.delete(name);
}

/** Asks what other shards have stored of the GitRepos that came. After a start of all: who died while he took one over has stored a part of it. */
export function askForArrivals({ handover }: ShardState, now: number): HandoverEffect[] {
  const { arrivals, isAsked } = handover;
  if (isAsked || arrivals.size === 0) return [];
  const due = [...arrivals].filter(([, { askAtMs }]) => askAtMs <= now);
  if (due.length === 0) return [];
  handover.isAsked = true;
  for (const [, arrival] of due) arrival.sinceMs = Math.min(arrival.sinceMs, now);
  return [{ kind: "takeOver", gitRepoUids: due.map(([uid]) => uid) }];
}

/** What other shards have stored, or why that could not be read. */
export type OthersDocuments =
  | { readonly kind: "read"; readonly documents: readonly DeliveryDocument[] }
  | { readonly kind: "unread"; readonly reason: string };

/** Goes on with what the other shards have told of these GitRepos, or has them wait. Costs O(the others' streams). */
export function takeOver(
  state: ShardState,
  { gitRepoUids, others }: { gitRepoUids: readonly string[]; others: OthersDocuments },
  now: number,
): HandoverEffect[] {
  const { handover, toJudge, delivery } = state;
  const effects: HandoverEffect[] = [];
  const streams = others.kind === "read" ? streamsOf(others.documents, new Set(gitRepoUids)) : null;
  /** Uids by `namespace/name`. */
  const taken = new Map<string, string>();
  let hasStreams = false;
  handover.isAsked = false;
  for (const uid of gitRepoUids) {
    const arrival = handover.arrivals.get(uid);
    if (arrival === undefined) continue;
    const outcome = others.kind === "read" ? receive(state, { arrival, streams: streams?.get(uid) ?? [] }, now) : "unread";
    const reason = others.kind === "read" ? "" : others.reason;
    if (outcome !== "new" && outcome !== arrival.outcome)
      effects.push({ kind: "note", note: { kind: "handover", gitRepo: arrival.gitRepo, outcome, reason } });
    arrival.outcome = outcome;
    if (outcome === "awaited" || outcome === "unread") {
      arrival.askAtMs = now + limits.handoverRetryMs;
      continue;
    }
    handover.arrivals.delete(uid);
    taken.set(arrival.gitRepo, uid);
    hasStreams ||= outcome !== "new";
    toJudge.add(uid);
    state.isStructureChanged = true;
  }
  if (hasStreams) {
    effects.push({ kind: "forgetSlots" });
    // A part of what waits, or of what it took the place of, may stand there, and is forgotten as well.
    for (const { head, queue } of delivery.streams.values()) head.verify ||= queue.length > 0;
  }
  for (const stream of delivery.streams.values()) {
    const uid = stream.orphanedFor === "moved" ? taken.get(gitRepoNameOf(stream)) : undefined;
    if (uid !== undefined) reclaim(delivery, { stream, uid }, now);
  }
  return effects;
}

/** It is this shard's again, or now. One of a former GitRepo of that name has ended elsewhere. */
function reclaim(state: DeliveryState, { stream, uid }: { stream: StreamState; uid: string }, now: number): void {
  if (stream.gitRepoUid !== uid) return closeStream(state, stream, now);
  resume(state, stream, now);
}

type Outcome = Extract<Note, { kind: "handover" }>["outcome"] | "new";

function receive(
  { delivery }: ShardState,
  { arrival, streams }: { arrival: Arrival; streams: readonly StreamState[] },
  now: number,
): Outcome {
  if (streams.length === 0) return "new";
  const isKnown = [...delivery.streams.values()].some(
    (it) => it.gitRepoUid === streams[0]?.gitRepoUid && it.orphanedFor !== "moved",
  );
  const later = streams.filter((it) => {
    const own = delivery.streams.get(it.key);
    if (own !== undefined) return isLater(it, own);
    // What is told of bundles ends: where this shard has told of the GitRepo since, it is over here, and not missing.
    return it.identity.subject === "" || !isKnown || now - it.orphanedMs < limits.handoverMaxMs;
  });
  if (later.length === 0) return "new";
  const isStillTheirs = later.some((it) => it.orphanedFor !== "moved");
  if (isStillTheirs && now - arrival.sinceMs < limits.handoverMaxMs) return "awaited";
  for (const stream of later) {
    // As where one begins (queue.ts, `numbered`): what this shard has told there since, in a stream that has ended, is behind what it tells now.
    if (stream.identity.subject !== "") stream.sequence = Math.max(stream.sequence, Math.floor(now / 1_000));
    receiveStream(delivery, stream, now);
  }
  return isStillTheirs ? "forced" : "taken";
}

/** By the GitRepo's uid. A text is read only where it names one of them. */
function streamsOf(documents: readonly DeliveryDocument[], uids: ReadonlySet<string>): Map<string, StreamState[]> {
  const texts = documents.flatMap(({ spec }) => spec.streams).filter((text) => uids.has(uidIn(text)));
  return Map.groupBy(
    texts.flatMap((text) => restoreStream(text) ?? []),
    (it) => it.gitRepoUid,
  );
}

function uidIn(text: string): string {
  return /"gitRepoUid":"([^"]*)"/.exec(text)?.[1] ?? "";
}
