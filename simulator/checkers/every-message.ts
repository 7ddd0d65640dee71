import { type StreamIdentity, toStreamKey } from "../../src/core/delivery/stream/stream.ts";
import type { Save } from "../simulation/ledger.ts";
import type { ObservedWorld } from "./observed-world.ts";
import { toldEvent, whoseStream } from "./told-event.ts";
import type { Checker, Violation } from "./violation.ts";

/** The fields that this checker reads of a stored stream (core/delivery/storage/stored-stream.ts). */
interface StoredStream {
  readonly identity: StreamIdentity;
  readonly dropped: number;
}

/** The fields that this checker reads of a queued message. */
interface StoredMessage {
  readonly id: string;
  readonly sequence: number;
  readonly event: string;
  readonly commit: string;
}

/** A message that no receiver accepted under its stored id. */
interface Missing {
  /** The first write that stored the message. */
  readonly save: Save;
  readonly stream: string;
  readonly message: StoredMessage;
}

/**
 * Checks that under `every` each stored message arrives, except for as many as its stream counts as dropped or abandoned. Skips
 * destinations that are removed or suspended, or that had `order: latest` for a while.
 */
export const everyMessage: Checker = (world) => {
  const missing = missingIn(world).filter((it) => isOwed(world, it) && !cameOtherwise(world, it));
  return [...Map.groupBy(missing, (it) => it.stream)].flatMap(([stream, all]): Violation[] => {
    const [first] = all;
    if (first === undefined || all.length <= droppedOf(world, stream)) return [];
    const { sequence, event, commit } = first.message;
    const text = `${stream} never got ${sequence} (${event} of ${commit}), which was stored; ${all.length} are missing`;
    return [{ promise: "every message", ms: first.save.ms, text }];
  });
};

/** Each write of a Delivery repeats all its streams. To save time, this usually parses only the queue, and each queue once. */
function missingIn({ ledger }: ObservedWorld): readonly Missing[] {
  const known = new Set(ledger.of("hook").flatMap((it) => (it.isTaken ? [it.id] : [])));
  const missing: Missing[] = [];
  for (const save of ledger.of("save")) {
    for (const text of save.streams) {
      const queue = queueIn(text);
      if (queue === "[]" || known.has(queue)) continue;
      known.add(queue);
      for (const message of JSON.parse(queue) as readonly StoredMessage[]) {
        if (message.id === "" || known.has(message.id)) continue;
        known.add(message.id);
        missing.push({ save, stream: toStreamKey((JSON.parse(text) as StoredStream).identity), message });
      }
    }
  }
  return missing;
}

/** The JSON array after `"queue":`, as a string. The key cannot match inside a string value, where quotes are escaped. */
function queueIn(stored: string): string {
  const from = stored.indexOf('"queue":[') + '"queue":'.length;
  return stored.startsWith("[]", from) ? "[]" : stored.slice(from, stored.indexOf(',"unanswered":', from));
}

function isOwed(world: ObservedWorld, { stream, save }: Missing): boolean {
  const { nowMs, isDivided, truth, ledger } = world;
  // A successor finds a dead process's late write only with its own next write, if it makes one (docs/reference/guarantees-in-detail.md).
  if (save.isLate && ledger.of("save").findLast((it) => it.name === save.name) === save) return false;
  const { by, destination, gitRepo } = whoseStream(stream);
  // No shard owns a GitRepo that was deleted while it moved between two shards that were both down (docs/reference/guarantees-in-detail.md).
  if (world.shards.length > 1 && gitRepo !== "" && !world.find(gitRepo).isThere) return false;
  // A message need not arrive if the previous shard first stored it after the takeover (docs/reference/guarantees-in-detail.md).
  const given = world.given.get(gitRepo);
  if (given !== undefined && save.ms > given.ms && save.shard !== given.shard) return false;
  const target = stream.split(":")[2] ?? "";
  // A target without clusters is not reported.
  if (isDivided && truth.targetSinceMs({ gitRepo, target }) === Infinity) return false;
  const notification = [world.notification, world.team].find((it) => it?.name === by) ?? null;
  if (notification === null) return false;
  // A queued message is dropped if its GitRepo is deleted while the Notification is not reporting on that GitRepo.
  const absences = world.gitRepos.find((it) => it.name === gitRepo)?.absences ?? [];
  const isLeft = ({ fromMs, toMs }: { fromMs: number; toMs: number }) =>
    toMs === Infinity || (toMs > save.ms && absences.some((it) => it.fromMs >= fromMs && it.fromMs <= toMs));
  if (notification.silencesOf(gitRepo).some(isLeft)) return false;
  const forms = notification.forms.during(destination, [save.ms, nowMs]);
  const atFirst = notification.orderAtFirst(destination);
  return notification.forms.now(destination).isThere && forms.every((it) => (it.order ?? atFirst) === "every");
}

/**
 * True if the message arrived under another id. There are three causes:
 * - Its template or URL changed while it was queued. The sequence stays the same.
 * - Its GitRepo moved, and the previous shard's last write came after the new shard began. The new shard sent its own message.
 * - A dead process's late write created its Delivery, so no write of the successor was rejected. The successor sent its own
 *   message too.
 */
function cameOtherwise({ ledger, shards }: ObservedWorld, { save, stream, message }: Missing): boolean {
  const { sequence, event, commit } = message;
  const saves = ledger.of("save");
  const before = saves.slice(0, saves.indexOf(save)).findLast((it) => it.name === save.name);
  const isCreatedLate = save.isLate && (before?.streams.length ?? 0) === 0;
  return ledger.of("hook").some((hook) => {
    const mayStandFor = hook.sequence === sequence || shards.length > 1 || (isCreatedLate && hook.sequence > sequence);
    if (!hook.isTaken || hook.stream !== stream || !mayStandFor) return false;
    const told = toldEvent(hook);
    return told.type === event && told.commit === commit;
  });
}

/** The number of messages that a stream counts as dropped. */
function droppedOf({ ledger }: ObservedWorld, stream: string): number {
  const all = ledger.of("save").flatMap(({ streams }) => streams.map((it) => JSON.parse(it) as StoredStream));
  return Math.max(0, ...all.map(({ identity, dropped }) => (toStreamKey(identity) === stream ? dropped : 0)));
}
