import { isAboutRollouts } from "../stream/followed-subjects.ts";
import { z } from "zod";
import { stripUrlCredentials, stripCredentials } from "../../fleet/strip-credentials.ts";
import { gateSchema } from "../../gate/gate.ts";
import { storedAccount } from "../../destination/account.ts";
import { hostKindNames } from "../../destination/kinds.ts";
import { followUpScopes } from "../../destination/kinds/webhook-config.ts";
import type { Message } from "../../message/message.ts";
import { isFailureEvent } from "../stream/event-meaning.ts";
import { listPossiblePositions } from "../stream/receiver-position.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { restoreReportedApps, storeReportedApps, storedReportedApps } from "./stored-apps.ts";
import { buildLegacyJournal, restoreJournal, storeJournal, storedJournal } from "./stored-journal.ts";
import { redactUnsentMessages } from "../../legacy/queued-errors.ts";
import { sanitizeLegacyErrors } from "../../legacy/stream-errors.ts";
import { restoreMessage, storeMessage, storedMessage } from "./stored-message.ts";
import { listUnreportedPullRequests } from "./intent.ts";
import { buildLegacyLedger, restoreLedger, storeLedger, storedLedger } from "./stored-ledger.ts";
import { listRewritableCommits } from "../stream/journal.ts";
import { type StreamState, newStream } from "../stream/stream.ts";
import { parseJson } from "../../fleet/raw-value.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { storedAppName } from "./stored-named-apps.ts";
import { restoreCommentRow, storeCommentRow, storedRow } from "./stored-row.ts";

const storedPosition = z.object({
  epoch: z.number(),
  commit: z.string(),
  event: z.string(),
  attempt: z.string(),
  rolledBackFrom: z.string(),
});

const storedThread = z.object({
  place: z.string(),
  per: z.enum(followUpScopes),
  commit: z.string(),
  remembered: z.record(z.string(), z.string()),
});

const storedReceiver = z.object({
  overrides: z.array(z.object({ name: z.string(), written: z.record(z.string(), z.unknown()) })),
  isAdded: z.literal(true).optional(),
  target: z.string().optional(),
  pager: z.record(z.string(), z.unknown()).optional(),
  secretsHash: z.string().optional(),
  isMessageOnly: z.literal(true).optional(),
  thread: storedThread.optional(),
});

/** A stream in a Delivery: all that a restart needs, nothing that can be derived. A field with a default may be absent. */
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
  /** The GitRepo's name as an app. Absent if that is just the GitRepo's name. */
  app: storedAppName.optional(),
  destinationType: z.enum([...hostKindNames, "webhook", "history", ""]),
  shownBy: z.object({ commit: z.string(), uids: z.array(z.string()) }).default({ commit: "", uids: [] }),
  markName: z.string().default(""),
  account: storedAccount.nullable().default(null),
  owner: z.string().default(""),
  orphanedMs: z.number(),
  // After a downgrade the stored reason may be unknown to this version. It is then determined again.
  orphanedFor: z.enum(["removed", "vacant", "moved", "unreported", "muted", "suspended", ""]).catch(""),
  origin: z.string(),
  acknowledged: storedPosition.nullable(),
  possible: z.array(storedPosition),
  deployed: z.string(),
  /** The stored name of `runningUnreported`. */
  unheard: z.string().default(""),
  hasOpenFailure: z.boolean().default(false),
  // The journal. Absent in an earlier version's data; `buildLegacyJournal` then builds it.
  history: storedJournal.optional(),
  sequence: z.number(),
  installation: z.string().default(""),
  queue: z.array(storedMessage),
  unanswered: storedMessage.nullable().default(null),
  triedSinceMs: z.number().default(0),
  shownText: z.string(),
  wording: z.number().optional(),
  shownCauseId: z.string().optional(),
  failing: z.array(z.string()).optional(),
  shownCluster: z.string().optional(),
  apps: storedReportedApps.optional(),
  row: storedRow.nullable(),
  // These two are only in an earlier version's data; `buildLegacyLedger` then builds the ledger.
  missed: z.array(z.object({ after: z.string() })).default([]),
  touched: z.array(z.number()).default([]),
  ledger: storedLedger.optional(),
  /** The stored name of `reportedVersion`. */
  told: z.number().default(0),
  deployedRow: storedRow.nullable().default(null),
  thread: storedThread.nullable().default(null),
  alerted: z.array(storedReceiver).optional(),
  sharedAlert: z
    .object({ key: z.string(), id: z.string(), origin: z.string(), sinceMs: z.number(), openedMs: z.number() })
    .extend({ escalations: z.number().optional() })
    .optional(),
  /** The stored name of `stuck`. */
  heldBack: z.object({ cause: z.string(), reason: z.string(), sinceMs: z.number() }).optional(),
  dropped: z.number(),
  lastSentMs: z.number(),
  lastError: z.string(),
  rollout: z.string(),
  gate: gateSchema.optional(),
  revision: z.number(),
  /** Absent if an earlier version stored the stream, with errors as Fleet wrote them. */
  errorsRead: z.literal(true).optional(),
  /** Absent if the stream has no message, or if 0.6.0 or earlier stored it, with errors that may quote a `lookup`. */
  chartsRead: z.literal(true).optional(),
});

/**
 * Serializes a stream for `DeliverySpec.streams`. Only reading validates. Every save serializes each stream, and listing the
 * fields takes less than half the time of a loop.
 */
export function storeStream(stream: StreamState): string {
  // Another shard may take over the stream only when no message is in flight.
  const isStillOurs = stream.orphanedFor === "moved" && stream.head.phase === "sending";
  const messages = selectMessagesToStore(stream);
  const stored: Readonly<Record<Exclude<keyof z.infer<typeof storedStream>, "missed" | "touched">, unknown>> = {
    identity: stream.identity,
    gitRepoUid: stream.gitRepoUid,
    repo: stream.repo,
    app: isSameValue(stream.app, { name: stream.identity.gitRepoName }) ? undefined : stream.app,
    destinationType: stream.destinationType,
    shownBy: stream.shownBy,
    markName: stream.markName,
    account: stream.account,
    owner: stream.owner || undefined,
    orphanedMs: stream.orphanedMs,
    orphanedFor: isStillOurs ? "" : stream.orphanedFor,
    origin: stream.origin,
    acknowledged: stream.acknowledged,
    possible: stream.possible,
    deployed: stream.deployedCommit,
    unheard: stream.runningUnreported,
    hasOpenFailure: stream.hasOpenFailure || undefined,
    history: storeJournal(stream.journal),
    sequence: stream.sequence,
    installation: stream.installation || undefined,
    queue: messages.map(storeMessage),
    unanswered: stream.unanswered && storeMessage(stream.unanswered),
    triedSinceMs: stream.triedSinceMs,
    shownText: stream.shownText,
    wording: stream.wording,
    shownCauseId: stream.shownCauseId,
    failing: stream.failing,
    shownCluster: stream.shownCluster,
    apps: stream.apps && storeReportedApps(stream.apps, stream.journal.lastRun?.bundles),
    // The stored format has no state "removed". That row is no longer needed anyway.
    row: stream.row?.state === "removed" ? null : storeCommentRow(stream.row),
    ledger: isAboutRollouts(stream.identity) ? storeLedger(stream.ledger, stream.journal.lastRun?.bundles) : undefined,
    told: stream.reportedVersion || undefined,
    deployedRow: storeCommentRow(stream.deployedRow),
    thread: stream.thread ?? undefined,
    alerted: stream.alerted,
    sharedAlert: stream.sharedAlert,
    heldBack: stream.stuck,
    dropped: stream.dropped,
    lastSentMs: stream.lastSentMs,
    lastError: stream.lastError,
    rollout: stream.rolloutMemory,
    gate: stream.gate,
    revision: stream.revision,
    errorsRead: true,
    chartsRead: messages.length > 0 || stream.unanswered !== null ? true : undefined,
  };
  return JSON.stringify(stored);
}

/** The value that `stream.stored` gets if a write of the current state succeeds. */
export function snapshotIntents(stream: StreamState): StreamState["stored"] {
  const { possible, journal, markName, queue, sequence } = stream;
  return {
    possible: possible.map((it) => ({ ...it })),
    openCommits: listRewritableCommits(journal),
    unreported: listUnreportedPullRequests(stream),
    markName,
    messageId: queue[0]?.id ?? "",
    sequence,
  };
}

/**
 * Parses a stored stream. Returns null if the text is invalid (edited by hand, or from an unknown version): the stream then
 * starts as if it had been deleted. Sets `verify` if a message may have been in flight.
 */
export function restoreStream(text: string): StreamState | null {
  const parsed = parseStored(text);
  if (parsed === null) return null;
  const { deployed, missed, touched, ledger, told, apps, heldBack, ...rest } = parsed;
  const { unheard, rollout, queue, unanswered, errorsRead, chartsRead, history, row, deployedRow, ...stored } = rest;
  const journal = history === undefined ? buildLegacyJournal(JSON.parse(text)) : restoreJournal(history);
  const stream: StreamState = {
    ...newStream(stored.identity),
    ...({ ...stored, journal } as Pick<StreamState, keyof typeof stored | "journal">),
    stuck: heldBack,
    row: restoreCommentRow(row),
    deployedRow: restoreCommentRow(deployedRow),
    ...(apps && { apps: restoreReportedApps(apps, journal.lastRun?.bundles) }),
    deployedCommit: deployed,
    reportedVersion: told,
    runningUnreported: unheard,
    rolloutMemory: rollout,
    queue: queue.map(restoreMessage),
    unanswered: unanswered && restoreMessage(unanswered),
  };
  // An earlier version did not store `hasOpenFailure`, so it is derived from the positions.
  const mayHaveFailed = stream.runningUnreported === "" && listPossiblePositions(stream).some((it) => isFailureEvent(it.event));
  return {
    ...stream,
    ledger:
      ledger === undefined ? buildLegacyLedger({ ...stream, missed, touched }) : restoreLedger(ledger, journal.lastRun?.bundles),
    ...(chartsRead !== true && redactUnsentMessages(stream)),
    ...(errorsRead !== true && sanitizeLegacyErrors(stream)),
    hasOpenFailure: stream.hasOpenFailure || mayHaveFailed,
    // Loaded intents cover no message: until our first write, a late write by the previous Lease holder can still remove them.
    stored: { ...stream.stored, sequence: stream.sequence },
    // The previous process may have sent the first message.
    head: { ...stream.head, verify: stream.possible.length > 0, sentMs: stream.queue[0]?.createdMs ?? 0 },
  };
}

/**
 * Removes the credentials that an earlier version stored with `spec.repo`. Waiting messages may have them even if the stream's
 * `repo` does not. A stream without such credentials is not changed, because a repeated message must be identical.
 */
function parseStored(text: string): z.infer<typeof storedStream> | null {
  const { data } = storedStream.safeParse(parseJson(text));
  if (data === undefined) return null;
  const repo = stripUrlCredentials(data.repo);
  const addresses = [data.repo, data.unanswered?.gitRepo.repo ?? "", ...data.queue.map(({ gitRepo }) => gitRepo.repo)];
  if (addresses.every((it) => stripUrlCredentials(it) === it)) return data;
  const clean = storedStream.safeParse(parseJson(stripCredentials(text))).data;
  return clean === undefined ? null : { ...clean, repo };
}

/**
 * The messages to store: all under `order: every`, or if the rule is unknown (after a restart while it is suspended). Under
 * `latest`, marks and comments are derived again, so only `repeatsMessage` destinations store messages. They store the first
 * message if it may be in flight, to repeat its id and body, and a removal, which cannot be composed again.
 */
function selectMessagesToStore(stream: StreamState): readonly Message[] {
  if (stream.rule === null || stream.rule.order === "every") return stream.queue;
  if (!getDestinationTraits(stream.destinationType).repeatsMessage) return [];
  return stream.queue.filter((it, index) => (index === 0 && it.id !== "") || it.event.endsWith("Removed"));
}
