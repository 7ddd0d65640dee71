import { getUnreadyGraceEndMs, isInUnreadyPeriod } from "../../gate/unready-periods.ts";
import { buildCurrentGateStatus, buildReplacedGateStatus } from "../../gate/gate-status.ts";
import {
  type Gate,
  type GateCheck,
  getCheckinPollMs,
  updateGate,
  getMissingClusterDeadlineMs,
  getNextGateCheckMs,
  computeGateSaveKey,
} from "../../gate/gate.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { addReflogOrder } from "../../git/reflog.ts";
import { composeRolloutMessage } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import { type DeliveryEffect, createUnsentNote } from "../../delivery/stream/effect.ts";
import { addToQueue } from "../../delivery/stream/enqueue.ts";
import { listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { type SeenCommit, isCommitOpen, emptyJournal } from "../../delivery/stream/journal.ts";
import { computeShownText } from "../../delivery/stream/shown-text.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency, openStream } from "../../delivery/stream/state.ts";
import { type StreamState, buildStreamIdentity } from "../../delivery/stream/stream.ts";
import { attachStream } from "./attach-stream.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import { markDrift, updateJournalReflog } from "./journal-reflog.ts";
import { withdrawStaleMessages } from "../../delivery/stream/withdraw.ts";
import { recordJournal, recordGate, recordRolloutMemory } from "../../delivery/stream/observed.ts";
import { assumeShown, invalidateShownText, isOnlyReworded } from "../../delivery/stream/received.ts";
import { unknownCommit, withUnknownCommit } from "../../verdict/empty-values.ts";

interface GateInput extends GateCheck {
  readonly memory: string;
  readonly graph: CommitGraph;
}

interface GateContext extends GateInput {
  readonly stream: StreamState;
  readonly gate: Gate;
}

interface Result {
  /**
   * When to call again even without a change. `wakeAtMs` is clock time, and `checkAtMs` the time that the watches have reached.
   */
  readonly wakeAtMs: number;
  readonly checkAtMs: number;
  readonly effects: DeliveryEffect[];
}

const idle: Result = { wakeAtMs: Infinity, checkAtMs: Infinity, effects: [] };

/** The number of recent commits whose success can still be revoked. */
const revocableCommitsMax = 20;
/**
 * A success is queued only if the Kubernetes watches were up to date at most `toQueue` ago. It may then stay queued until
 * `toWait`, which is as long as a healthy watch can go without an event.
 */
const watchAgeMs = { toQueue: 10_000, toWait: 150_000 };
/** GitHub accepts 1,000 statuses for a commit. So after some messages, each pending text waits longer than the previous one. */
const pendingPause = { freeMessages: 10, stepMs: 10_000 };

/**
 * Reconciles a gate's stream with the rollout, as `reconcileStream` does for other streams. A gate reports no events: it computes
 * the status of each commit, and sends it until it is delivered. So nothing is skipped on the first observation, and no commit
 * shares the success of another commit.
 */
export function reconcileGate(state: DeliveryState, input: GateInput, now: number): Result {
  const { rule, rollout, memory } = input;
  const stream = openStream(state, buildStreamIdentity(rule, rollout.gitRepo, ""));
  const attachment = attachStream(state, { stream, rule, rollout, isDeserted: false }, now);
  if (attachment.kind === "postponed") return { ...holdMessages(state, { stream, rule }, now), wakeAtMs: attachment.untilMs };
  const before = stream.gate;
  // The destination may have been an ordinary status until now. The gate must not overwrite the outcomes of that status.
  if (before === undefined) recordJournal(stream, { ...emptyJournal, commits: stream.journal.commits.filter(isCommitOpen) });
  const isConfirmed = isCommitConfirmed(stream, input);
  const check = isConfirmed ? input : { ...input, rollout: withUnknownCommit(rollout) };
  const updated = updateGate(before, check, now);
  const gate = isConfirmed ? trackCommit({ ...input, stream, gate: updated }) : updated;
  const isGateChanged = before === undefined || computeGateSaveKey(before, rule) !== computeGateSaveKey(gate, rule);
  if (isGateChanged || stream.rolloutMemory !== memory) markUnsaved(state, stream, { isUrgent: false, now });
  recordGate(stream, gate);
  recordRolloutMemory(stream, memory);
  const result = isConfirmed ? queueStatus(state, { ...input, stream, gate }, now) : holdMessages(state, { stream, rule }, now);
  if (stream.queue.length > 0) state.active.add(stream);
  const missingClusterMs = getMissingClusterDeadlineMs(input.observation);
  const dueMs = Math.min(
    now + getCheckinPollMs(gate, rule),
    getUnreadyGraceEndMs(gate, rule),
    missingClusterMs > now ? missingClusterMs : Infinity,
  );
  const wakeAtMs = Math.min(result.wakeAtMs, dueMs);
  return { ...result, wakeAtMs, checkAtMs: Math.min(result.checkAtMs, getNextGateCheckMs(gate, input)) };
}

/**
 * False for a commit that may come from a late git webhook, and so must not close the commit that really runs. A commit is
 * confirmed if it is already tracked, is Fleet's desired commit, has an outcome, or descends from the tracked commit.
 */
function isCommitConfirmed({ journal }: StreamState, { rollout: { key, wanted, phase }, graph }: GateInput): boolean {
  const last = journal.commits.at(-1)?.commit ?? key.commit;
  if (key.commit === unknownCommit) return false;
  const hasOutcome = phase !== "deploying";
  return last === key.commit || wanted || hasOutcome || graph.relation(last, key.commit) === "ahead";
}

/** Makes the rollout's commit the last of the stream's journal, and finds the passed commits that Fleet has rolled back. */
function trackCommit({ stream, gate, rollout, graph }: GateContext): Gate {
  const { commit } = rollout.key;
  const before = stream.journal.commits;
  const others = before.filter(
    (it, index) => it.commit !== commit && (isCommitOpen(it) || index >= before.length - revocableCommitsMax),
  );
  // With another outcome than "open", orphan.ts would close a pending commit with a success.
  const commits = [...others, before.find((it) => it.commit === commit) ?? ({ commit, shows: "" } as const)].map(
    (it): SeenCommit => ({ commit: it.commit, shows: it.shows, outcome: "open" }),
  );
  recordJournal(stream, updateJournalReflog({ ...emptyJournal, commits }, { stream, rollout }));
  const relation = addReflogOrder(graph.relation, stream.journal.reflog);
  const passed = Object.entries(gate.passed)
    .filter(([sha]) => commits.some((it) => it.commit === sha))
    .map(([sha, it]) => [sha, rollout.wanted && relation(sha, commit) === "behind" ? "rolledBack" : it] as const);
  return { ...gate, passed: Object.fromEntries(passed), messages: before.at(-1)?.commit === commit ? gate.messages : 0 };
}

function queueStatus(state: DeliveryState, context: GateContext, now: number): Result {
  const { stream, rule, gate, observation } = context;
  const message = buildGateMessage(context, now);
  const text = computeShownText(rule.config.type, message);
  if (getConfirmedText(stream, message) !== "" && isOnlyReworded(stream, text)) {
    assumeShown(stream, text);
    markUnsavedWithoutUrgency(state, stream, now);
  }
  const shown = getConfirmedText(stream, message);
  if (shown === text) return idle;
  if (shown.startsWith("pending ") && message.event === "GitRepoDeploying") {
    const wakeAtMs = stream.lastSentMs + (gate.messages - pendingPause.freeMessages) * pendingPause.stepMs;
    if (wakeAtMs > now) return { ...idle, wakeAtMs };
  }
  // A short loss of health revokes no success. But a success that is not delivered yet waits until health has returned.
  if (message.event === "GitRepoReady" && isInUnreadyPeriod(gate)) return holdMessages(state, context, now);
  const last = stream.queue.at(-1);
  const isQueued = last !== undefined && isSameValue(last.gate, message.gate);
  // Only a success needs watches that are up to date (`watchAgeMs`). Infinity exempts the other statuses.
  const watchedMs = message.event === "GitRepoReady" ? observation.watched.untilMs : Infinity;
  if (now >= watchedMs + (isQueued ? watchAgeMs.toWait : watchAgeMs.toQueue))
    return { ...holdMessages(state, context, now), checkAtMs: now };
  if (!isQueued) recordGate(stream, { ...gate, messages: gate.messages + 1 });
  const { superseded } = addToQueue(stream, rule, isQueued ? last : message);
  return { ...idle, wakeAtMs: watchedMs + watchAgeMs.toWait, effects: createUnsentNote("superseded", stream.key, superseded) };
}

/** The text that the message's commit shows; "" if that is not certain, or if another commit needs a write. */
function getConfirmedText(stream: StreamState, { commit, commitResults }: Message): string {
  const { queue, head, acknowledged, journal } = stream;
  const isAcknowledged =
    acknowledged?.commit === commit && acknowledged.event !== "GitRepoRemoved" && journal.commits.at(-1)?.shows !== "";
  const mayBeOverwritten = queue.length > 0 || head.verify;
  return isAcknowledged && !mayBeOverwritten && commitResults.length === 0 ? stream.shownText : "";
}

/** Sends nothing for now. A withdrawn message may have been partly delivered, so the shown text becomes unknown. */
function holdMessages(state: DeliveryState, { stream, rule }: Pick<GateContext, "stream" | "rule">, now: number): Result {
  if (stream.queue.length > 0) invalidateShownText(stream);
  return { ...idle, effects: withdrawStaleMessages(state, { stream, rule }, now) };
}

const events = {
  pending: "GitRepoDeploying",
  success: "GitRepoReady",
  failure: "GitRepoFailed",
  error: "GitRepoFailed",
} as const;

function buildGateMessage(context: GateContext, now: number): Message {
  const { stream, gate } = context;
  const rollout = markDrift(context.rollout, stream.journal);
  const current = buildCurrentGateStatus(gate, { ...context, rollout });
  const replaced = stream.journal.commits.slice(0, -1).flatMap((seenCommit) => {
    const status = buildReplacedGateStatus(seenCommit.commit, gate, context);
    // A status that replaces only a pending one needs an open commit. Any other needs an existing mark with another result.
    const needsNoWrite =
      status.overwrites === "pending" ? !isCommitOpen(seenCommit) : seenCommit.shows === "" || seenCommit.shows === status.result;
    return needsNoWrite ? [] : [status];
  });
  const content = {
    pullRequests: [],
    event: events[current.state],
    // No earlier intent covers a new epoch, so the gate is stored before each message is sent.
    epoch: 1 + Math.max(0, ...[...listPossiblePositions(stream), ...stream.queue].map((it) => it.epoch)),
    relation: "unknownEver",
    previousCommit: stream.acknowledged?.commit ?? "",
    rolledBackFrom: "",
    commitResults: replaced.map(({ sha, result }) => ({ commit: sha, result })),
    mayHaveOutcome: false,
    isRestated: false,
  } as const;
  return {
    ...composeRolloutMessage(rollout, content, now),
    gate: [{ sha: rollout.key.commit, overwrites: "anything", ...current }, ...replaced],
  };
}
