import { z } from "zod";
import { addressWithoutCredentials, withoutCredentials } from "../../fleet/without-credentials.ts";
import { storedAccount } from "../../notification/git-hub-account.ts";
import { gitHubTypeNames } from "../../notification/github/git-hub-types.ts";
import type { Message } from "../../message/message.ts";
import { traitsOf } from "../stream/traits.ts";
import { type FormerFields, formerFieldsOf, historyOf, storedHistory } from "./stored-history.ts";
import { restoreMessage, storedMessage, storedRow, storeMessage } from "./stored-message.ts";
import { type StreamState, newStream } from "../stream/stream.ts";

const told = z.object({
  epoch: z.number(),
  commit: z.string(),
  event: z.string(),
  attempt: z.string(),
  rolledBackFrom: z.string(),
});

/** One stream as it lies in a Delivery: all that a restart needs, nothing that can be derived. A field with a default may be absent. */
const storedStream = z.object({
  identity: z.object({
    notification: z.object({ kind: z.enum(["Notification", "ClusterNotification"]), namespace: z.string(), name: z.string() }),
    destination: z.string(),
    gitRepoNamespace: z.string(),
    gitRepoName: z.string(),
    target: z.string(),
    subject: z.string().default(""),
  }),
  gitRepoUid: z.string(),
  repo: z.string(),
  destinationType: z.enum([...gitHubTypeNames, "webhook", ""]),
  shownBy: z.object({ commit: z.string(), uids: z.array(z.string()) }).default({ commit: "", uids: [] }),
  markName: z.string().default(""),
  account: storedAccount.nullable().default(null),
  orphanedMs: z.number(),
  // A later version, gone back from, may have had another reason: why nothing feeds the stream is found anew.
  orphanedFor: z.enum(["removed", "vacant", "moved", "unreported", "muted", "suspended", ""]).catch(""),
  origin: z.string(),
  acknowledged: told.nullable(),
  possible: z.array(told),
  deployed: z.string(),
  unheard: z.string().default(""),
  // Absent in what an earlier version stored: made of what that remembered.
  history: storedHistory.optional(),
  sequence: z.number(),
  queue: z.array(storedMessage),
  unanswered: storedMessage.nullable().default(null),
  triedSinceMs: z.number().default(0),
  shownText: z.string(),
  row: storedRow.nullable(),
  deployedRow: storedRow.nullable().default(null),
  dropped: z.number(),
  lastSentMs: z.number(),
  lastError: z.string(),
  rollout: z.string(),
  revision: z.number(),
});

/**
 * The text of one stream in `DeliverySpec.streams`. What is read is checked; what is written is ours, and every save writes each stream: field by field this takes less
 * than half the time of a loop.
 */
export function storeStream(stream: StreamState): string {
  // Another shard may go on with it once nothing of it is on the wire.
  const isStillOurs = stream.orphanedFor === "moved" && stream.head.phase === "sending";
  const stored: Readonly<Record<keyof z.infer<typeof storedStream> | keyof FormerFields, unknown>> = {
    identity: stream.identity,
    gitRepoUid: stream.gitRepoUid,
    repo: stream.repo,
    destinationType: stream.destinationType,
    shownBy: stream.shownBy,
    markName: stream.markName,
    account: stream.account,
    orphanedMs: stream.orphanedMs,
    orphanedFor: isStillOurs ? "" : stream.orphanedFor,
    origin: stream.origin,
    acknowledged: stream.acknowledged,
    possible: stream.possible,
    deployed: stream.pullRequestBase,
    unheard: stream.runningUnreported,
    history: stream.history,
    ...formerFieldsOf(stream.history),
    sequence: stream.sequence,
    queue: keptQueue(stream).map(storeMessage),
    unanswered: stream.unanswered && storeMessage(stream.unanswered),
    triedSinceMs: stream.triedSinceMs,
    shownText: stream.shownText,
    // 0.1.0 would drop the stream for a state that it does not know; and nothing is left to say of it.
    row: stream.row?.state === "removed" ? null : stream.row,
    deployedRow: stream.deployedRow,
    dropped: stream.dropped,
    lastSentMs: stream.lastSentMs,
    lastError: stream.lastError,
    rollout: stream.rollout,
    revision: stream.revision,
  };
  return JSON.stringify(stored);
}

/** What a write of the stream as it is now says of it. */
export function storedNow({ possible, markName, queue, sequence }: StreamState): StreamState["stored"] {
  return { possible: possible.map((it) => ({ ...it })), markName, messageId: queue[0]?.id ?? "", sequence };
}

/**
 * Reads a stream back; null where the text is none (edited by hand, or of a version that this one does not know): its baseline is then
 * reset, as if it had been deleted. What may have been on the wire is asked for before anything is written again (`verify`).
 */
export function restoreStream(text: string): StreamState | null {
  const parsed = parseStored(text);
  if (parsed === null) return null;
  const { deployed, unheard, queue, unanswered, history = historyOf(JSON.parse(text)), ...stored } = parsed;
  const stream: StreamState = {
    ...newStream(stored.identity),
    ...({ ...stored, history } as Pick<StreamState, keyof typeof stored | "history">),
    pullRequestBase: deployed,
    runningUnreported: unheard,
    queue: queue.map(restoreMessage),
    unanswered: unanswered && restoreMessage(unanswered),
  };
  // What covers an attempt is what this process has stored: until its first write a former holder's can still arrive, and say less.
  stream.stored.sequence = stored.sequence;
  stream.head.verify = stream.possible.length > 0;
  // The former process may have sent it.
  stream.head.leftMs = stream.queue[0]?.createdMs ?? 0;
  return stream;
}

/**
 * An earlier version stored `spec.repo` with its credentials, here and in messages that still wait; those may be from before it was written without. No other text is touched: a
 * message that is repeated is the very same.
 */
function parseStored(text: string): z.infer<typeof storedStream> | null {
  const { data } = storedStream.safeParse(parseJson(text));
  if (data === undefined) return null;
  const repo = addressWithoutCredentials(data.repo);
  const addresses = [data.repo, data.unanswered?.gitRepo.repo ?? "", ...data.queue.map(({ gitRepo }) => gitRepo.repo)];
  if (addresses.every((it) => addressWithoutCredentials(it) === it)) return data;
  const clean = storedStream.safeParse(parseJson(withoutCredentials(text))).data;
  return clean === undefined ? null : { ...clean, repo };
}

/**
 * Under `latest` those that repeat their messages keep the message that may be on the wire, so that it repeats its id and body; GitHub's slots are derived anew. Where the
 * rule is not known (after a restart while it is suspended), what was stored is kept as it was. So is the last word about a GitRepo that is gone: nobody can make it anew.
 */
function keptQueue(stream: StreamState): readonly Message[] {
  if (stream.rule === null || stream.rule.order === "every") return stream.queue;
  if (!traitsOf(stream.destinationType).repeatsMessage) return [];
  return stream.queue.filter((it, index) => (index === 0 && it.id !== "") || it.event === "GitRepoRemoved");
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
