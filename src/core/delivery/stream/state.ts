import { limits } from "../../limits.ts";
import { type Address, Endpoints } from "./endpoint.ts";
import { type Part, type PartGroup, hasSpace, markDirty, newPart, partGroup } from "./part.ts";
import { setPhase } from "./head.ts";
import { type StreamIdentity, type StreamState, postponeGivingUp, newStream, streamKey } from "./stream.ts";

/** All that core/delivery owns. `step` and its parts mutate it; nobody else does. */
export interface DeliveryState {
  readonly shard: string;
  readonly streams: Map<string, StreamState>;
  /** The same by what they are about: "namespace/name" of a GitRepo, or the repository of its groups (`aboutOf`). */
  readonly streamsAbout: Map<string, Set<StreamState>>;
  /** Those that nothing feeds: each turn asks whether one can be forgotten. */
  readonly orphans: Set<StreamState>;
  /** The part in which a stream lies, by the stream's key. */
  readonly partOf: Map<string, Part>;
  /** The parts of a group, in the order of their numbers. */
  readonly groups: Map<string, Part[]>;
  /** All parts, the oldest first: every turn asks each whether it is to be written. Bounded by streams / what fits into `limits.deliveryBytesMax`. */
  readonly parts: Set<Part>;
  readonly endpoints: Endpoints;
  /** Where the message that is on the wire went, by its stream's key: the stream may be gone or tell somebody else by the time the answer comes. */
  readonly onTheWire: Map<string, Address>;
  /** Streams that got something into their queue: `dispatch` looks at them, and takes those out that have told it. */
  readonly active: Set<StreamState>;
  /**
   * Uids of the GitRepos that something has happened to and that were not decided since: what their streams hold may be of yesterday (a message
   * that is no longer so, a rule that was changed), so nothing of them leaves. One that was judged a moment ago may have to wait for its next turn
   * (`limits.judgePauseMs`) and is not among them.
   */
  readonly toJudge: Set<string>;
  /**
   * The first of a destination's news in a namespace for which `when` could not be told, since a Notification was changed last. It need not have a stream, and
   * may never be asked about again.
   */
  readonly undecided: Map<string, { readonly identity: StreamIdentity; readonly conditionError: string }>;
  /** True once the process is about to end: acknowledgements wait for no quiet moment any more. */
  isEnding: boolean;
}

export function newDeliveryState(shard: string): DeliveryState {
  return {
    shard,
    streams: new Map(),
    streamsAbout: new Map(),
    orphans: new Set(),
    partOf: new Map(),
    groups: new Map(),
    parts: new Set(),
    endpoints: new Endpoints(),
    onTheWire: new Map(),
    active: new Set(),
    toJudge: new Set(),
    undecided: new Map(),
    isEnding: false,
  };
}

/** The stream of that identity, made where there is none yet. */
export function openStream(state: DeliveryState, identity: StreamIdentity): StreamState {
  const known = state.streams.get(streamKey(identity));
  if (known !== undefined) return known;
  const stream = newStream(identity);
  addStream(state, stream, roomFor(state, identity));
  return stream;
}

export function addStream(state: DeliveryState, stream: StreamState, part: Part): void {
  state.streams.set(stream.key, stream);
  const about = aboutOf(stream.identity);
  state.streamsAbout.set(about, (state.streamsAbout.get(about) ?? new Set()).add(stream));
  if (stream.orphanedFor !== "") state.orphans.add(stream);
  state.partOf.set(stream.key, part);
  part.streams.set(stream.key, stream);
  if (stream.queue.length > 0) state.active.add(stream);
}

/** Groups of one repository differ in what follows the "@". */
function aboutOf({ gitRepoNamespace, gitRepoName }: StreamIdentity): string {
  return `${gitRepoNamespace}/${gitRepoName.split("@", 1)[0]}`;
}

/** What was on its way when the stream was stored is settled before anything is written again. */
export function addRestored(state: DeliveryState, { stream, part }: { stream: StreamState; part: Part }, now: number): void {
  if (stream.head.verify) setPhase(stream, "queued", now + limits.unknownOutcomeMs);
  postponeGivingUp(stream, now);
  addStream(state, stream, part);
}

/** Takes a stream that another shard has stored, in place of what this one knew of it. */
export function receiveStream(state: DeliveryState, stream: StreamState, now: number): void {
  const own = state.streams.get(stream.key);
  if (own !== undefined) closeStream(state, own, now);
  addRestored(state, { stream, part: roomFor(state, stream.identity) }, now);
  markUnsaved(state, stream, { isUrgent: true, now });
}

/** Forgets a stream; its part is written without it. */
export function closeStream(state: DeliveryState, stream: StreamState, now: number): void {
  const part = state.partOf.get(stream.key);
  state.streams.delete(stream.key);
  const about = aboutOf(stream.identity);
  const others = state.streamsAbout.get(about);
  others?.delete(stream);
  if (others?.size === 0) state.streamsAbout.delete(about);
  state.orphans.delete(stream);
  state.partOf.delete(stream.key);
  state.active.delete(stream);
  part?.streams.delete(stream.key);
  if (part !== undefined) markDirty(part, { isUrgent: false }, now);
}

/** Notes that a stream changed: `isUrgent` where something waits for the write. */
export function markUnsaved(
  state: DeliveryState,
  stream: StreamState,
  { isUrgent, now }: { isUrgent: boolean; now: number },
): void {
  const part = state.partOf.get(stream.key);
  if (part !== undefined) markDirty(part, { isUrgent }, now);
}

/** A new part at the end of its group. */
export function addPart(state: DeliveryState, group: PartGroup): Part {
  const parts = state.groups.get(partGroup(group)) ?? [];
  return putPart(state, newPart(group, 1 + Math.max(0, ...parts.map((it) => it.part))));
}

export function putPart(state: DeliveryState, part: Part): Part {
  const key = partGroup(part);
  state.groups.set(key, [...(state.groups.get(key) ?? []), part]);
  state.parts.add(part);
  return part;
}

export function removePart(state: DeliveryState, part: Part): void {
  const key = partGroup(part);
  const rest = (state.groups.get(key) ?? []).filter((it) => it !== part);
  if (rest.length === 0) state.groups.delete(key);
  else state.groups.set(key, rest);
  state.parts.delete(part);
}

function roomFor(state: DeliveryState, { notification, destination, gitRepoNamespace }: StreamIdentity): Part {
  const group = { notification, destination, namespace: gitRepoNamespace, shard: state.shard };
  const parts = state.groups.get(partGroup(group)) ?? [];
  // A part's bytes are known after its first write: until then its streams are counted.
  return parts.find((it) => hasSpace(it) && it.streams.size < limits.streamsInPartMax) ?? addPart(state, group);
}
