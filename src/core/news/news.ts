import type { Message } from "../message/message.ts";
import { eventDocument } from "../message/event-document.ts";
import type { Rule } from "../notification/rule.ts";
import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import { resume } from "../delivery/deciding/orphan.ts";
import { partGroup } from "../delivery/stream/part.ts";
import { enqueue } from "../delivery/stream/queue.ts";
import { endLast } from "../delivery/deciding/running-unreported.ts";
import { type DeliveryState, closeStream, openStream, markUnsaved } from "../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, streamKey } from "../delivery/stream/stream.ts";
import { type ReceiverPosition, positionAfter, possiblePositions, positionOf } from "../delivery/stream/receiver-position.ts";
import { takeBack } from "../delivery/deciding/take-back.ts";

/**
 * News are what is told of something that is no rollout: a GitRepo that came or went, one bundle on one cluster, one cluster. There may be 50,000
 * such subjects, so a stream is there only while its receiver has to know something: it is **opened** by the first word, **kept** while what was
 * told last is not the quiet state (`isQuiet`: deployed, online), and **closed** when the quiet state was told, or is so and nobody asked for it.
 */
export interface News {
  readonly identity: StreamIdentity;
  readonly rule: Rule;
  /** What is so now; null: nothing is certain, and nothing changes. */
  readonly message: Message | null;
  /** True where it is as when nothing was ever told. */
  readonly isQuiet: boolean;
}

/** Tells a subject's stream what is so; returns whether something is (still) to be told, or must be remembered. */
export function tellNews(state: DeliveryState, news: News, now: number): { isOpen: boolean; effects: DeliveryEffect[] } {
  const { identity, rule, message, isQuiet } = news;
  const known = state.streams.get(streamKey(identity));
  if (known !== undefined) takeRule(state, { stream: known, rule }, now);
  if (message === null) return { isOpen: known !== undefined, effects: [] };
  if (known !== undefined && known.gitRepoUid !== message.gitRepo.uid) forgetFormer(known, message);
  if (known !== undefined && isSaid(known, { rule, message })) return settle(state, { stream: known, rule, isQuiet }, now);
  const answer = rule.events.has(message.event)
    ? (rule.when?.ask(eventDocument(message)) ?? { kind: "yes" })
    : { kind: "no" as const };
  if (answer.kind !== "yes") {
    const undecided = answer.kind === "error" ? noteUndecided(state, { identity, rule, message, error: answer.error }) : [];
    if (known === undefined) return { isOpen: false, effects: undecided };
    if (isQuiet && endLast(known, rule, message.event)) markUnsaved(state, known, { isUrgent: false, now });
    const { isOpen, effects } = settle(state, { stream: known, rule, isQuiet }, now);
    return { isOpen, effects: [...undecided, ...effects] };
  }
  const stream = known ?? begin(state, { identity, rule, message }, now);
  const { kind, superseded, fallenOff } = enqueue(stream, rule, message);
  if (kind === "enqueued") markUnsaved(state, stream, { isUrgent: false, now });
  state.active.add(stream);
  const count = superseded + fallenOff;
  return count === 0
    ? { isOpen: true, effects: [] }
    : {
        isOpen: true,
        effects: [{ kind: "note", note: { kind: fallenOff > 0 ? "fellOff" : "superseded", stream: stream.key, count } }],
      };
}

/** One for each destination and namespace is enough for people to see what is to be mended. */
function noteUndecided(
  state: DeliveryState,
  { identity, rule, message, error }: { identity: StreamIdentity; rule: Rule; message: Message; error: string },
): DeliveryEffect[] {
  const key = partGroup({ ...identity, namespace: identity.gitRepoNamespace, shard: state.shard });
  if (state.undecided.has(key)) return [];
  state.undecided.set(key, { identity, conditionError: error });
  return [{ kind: "note", note: { kind: "undecided", stream: streamKey(identity), message, rule, reason: error } }];
}

/** First sight of something that is not quiet and is old news: from now on its end is news. */
export function rememberNews(
  state: DeliveryState,
  { identity, rule, message }: { identity: StreamIdentity; rule: Rule; message: Message },
  now: number,
): void {
  const stream = begin(state, { identity, rule, message }, now);
  stream.acknowledged = positionOf(message);
  markUnsaved(state, stream, { isUrgent: false, now });
}

function begin(
  state: DeliveryState,
  { identity, rule, message }: { identity: StreamIdentity; rule: Rule; message: Message },
  now: number,
): StreamState {
  const stream = openStream(state, identity);
  stream.gitRepoUid = message.gitRepo.uid;
  stream.repo = message.gitRepo.repo;
  takeRule(state, { stream, rule }, now);
  return stream;
}

/** By this rule the stream is told from now on. */
export function takeRule(state: DeliveryState, { stream, rule }: { stream: StreamState; rule: Rule }, now: number): void {
  stream.rule = rule;
  stream.destinationType = rule.config.type;
  resume(state, stream, now);
}

/** The GitRepo was made anew under its name, and nobody saw it go: what was told is of the former one. */
function forgetFormer(stream: StreamState, { gitRepo }: Message): void {
  stream.gitRepoUid = gitRepo.uid;
  stream.repo = gitRepo.repo;
  stream.acknowledged = null;
  stream.possible = [];
}

/**
 * What the receiver knows, or will once all is told that cannot be taken back. Where nothing is acknowledged it may know nothing, whatever was
 * attempted since: what is being stored or sent is only possible, and taking it out of the queue would lose it.
 */
function isSaid(stream: StreamState, { rule, message }: { rule: Rule; message: Message }): boolean {
  const isTold = (it: Pick<ReceiverPosition, "event" | "commit">) => it.event === message.event && it.commit === message.commit;
  const last = stream.queue.at(-1);
  const isQueued = last !== undefined && last.gitRepo.uid === message.gitRepo.uid && isTold(positionAfter(last));
  // What waits under `latest` stays: what is acknowledged may be of a former GitRepo of that name.
  if (last !== undefined && (isQueued || rule.order === "every")) return isQueued && rule.order === "every";
  return (
    stream.acknowledged !== null &&
    (rule.order === "every" ? possiblePositions(stream).slice(-1) : possiblePositions(stream)).every(isTold)
  );
}

/** Takes back what is no longer so, and closes the stream where nothing is left to tell or to remember. */
function settle(
  state: DeliveryState,
  { stream, rule, isQuiet }: { stream: StreamState; rule: Rule; isQuiet: boolean },
  now: number,
): { isOpen: boolean; effects: DeliveryEffect[] } {
  const effects = takeBack(state, { stream, rule }, now);
  const isOpen = stream.queue.length > 0 || !isQuiet;
  if (!isOpen) closeStream(state, stream, now);
  return { isOpen, effects };
}
