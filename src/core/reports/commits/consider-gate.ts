import { graceEndMs, isInDip } from "../../gate/dips.ts";
import { currentStatus, replacedStatus } from "../../gate/gate-status.ts";
import {
  type Gate,
  type GateCheck,
  checkinPollMs,
  gateAfter,
  lacksClusterFromMs,
  nextCheckMs,
  storedKeyOf,
} from "../../gate/gate.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { withReturns } from "../../git/visits.ts";
import { compose } from "../../message/compose.ts";
import type { Message } from "../../message/message.ts";
import { type DeliveryEffect, noteUnsent } from "../../delivery/stream/effect.ts";
import { enqueue } from "../../delivery/stream/queue.ts";
import { possiblePositions } from "../../delivery/stream/receiver-position.ts";
import { type SeenCommit, isOpen, emptyJournal } from "../../delivery/stream/journal.ts";
import { shownText } from "../../delivery/stream/shown-text.ts";
import { type DeliveryState, markUnsaved, markUnsavedWithoutUrgency, openStream } from "../../delivery/stream/state.ts";
import { type StreamState, identityOf } from "../../delivery/stream/stream.ts";
import { attachStream } from "./attach-stream.ts";
import type { Knowledge } from "../../state/knowledge.ts";
import { withDrift, withVisits } from "./with-visits.ts";
import { withdraw } from "../../delivery/stream/withdraw.ts";
import { recordJournal, recordGate, recordMemory } from "../../delivery/stream/observed.ts";
import { assumeShown, doubtShownText, isOnlyReworded } from "../../delivery/stream/received.ts";
import { unknownCommit, withCommitInDoubt } from "../../verdict/blanks.ts";

interface Considered extends GateCheck {
  readonly memory: string;
  readonly knowledge: Knowledge;
}

interface GatePass extends Considered {
  readonly stream: StreamState;
  readonly gate: Gate;
}

interface Result {
  /** When to call again even without a change. `wakeAtMs` goes by the clock, `checkAtMs` by the time the watches have reached. */
  readonly wakeAtMs: number;
  readonly checkAtMs: number;
  readonly effects: DeliveryEffect[];
}

const idle: Result = { wakeAtMs: Infinity, checkAtMs: Infinity, effects: [] };

/** The number of recent commits whose success can still be taken back. */
const rememberedMax = 20;
/**
 * A success is queued only if the Kubernetes watches were up to date at most `toQueue` ago. It may then stay queued until
 * `toWait`, which is as long as a healthy watch can be silent.
 */
const watchAgeMs = { toQueue: 10_000, toWait: 150_000 };
/** GitHub takes 1,000 statuses for a commit. So after some messages, each pending text waits longer than the one before. */
const pendingPause = { freeMessages: 10, stepMs: 10_000 };

/**
 * Passes the rollout to a gate's stream, as `consider` does for other streams. A gate reports no events: it computes the status
 * of each commit, and sends it until it has arrived. So nothing is left out at first sight, and no commit shares the success of
 * another commit.
 */
export function considerGate(state: DeliveryState, considered: Considered, now: number): Result {
  const { rule, rollout, memory } = considered;
  const stream = openStream(state, identityOf(rule, rollout.gitRepo, ""));
  const attachment = attachStream(state, { stream, rule, rollout, isDeserted: false }, now);
  if (attachment.kind === "postponed") return { ...hold(state, { stream, rule }, now), wakeAtMs: attachment.untilMs };
  const before = stream.gate;
  // The destination may have been an ordinary status until now. The gate must not overwrite the outcomes of that status.
  if (before === undefined) recordJournal(stream, { ...emptyJournal, turns: stream.journal.turns.filter(isOpen) });
  const isSure = isCommitSure(stream, considered);
  const check = isSure ? considered : { ...considered, rollout: withCommitInDoubt(rollout) };
  const counted = gateAfter(before, check, now);
  const gate = isSure ? followCommit({ ...considered, stream, gate: counted }) : counted;
  if (before === undefined || stream.rolloutMemory !== memory || storedKeyOf(before, rule) !== storedKeyOf(gate, rule))
    markUnsaved(state, stream, { isUrgent: false, now });
  recordGate(stream, gate);
  recordMemory(stream, memory);
  const result = isSure ? report(state, { ...considered, stream, gate }, now) : hold(state, { stream, rule }, now);
  if (stream.queue.length > 0) state.active.add(stream);
  const lacksClusterMs = lacksClusterFromMs(considered.observation);
  const dueMs = Math.min(
    now + checkinPollMs(gate, rule),
    graceEndMs(gate, rule),
    lacksClusterMs > now ? lacksClusterMs : Infinity,
  );
  const wakeAtMs = Math.min(result.wakeAtMs, dueMs);
  return { ...result, wakeAtMs, checkAtMs: Math.min(result.checkAtMs, nextCheckMs(gate, considered)) };
}

/** False for a commit that may come from a late git webhook. It must not close the commit that really runs. */
function isCommitSure({ journal }: StreamState, { rollout: { key, wanted, phase }, knowledge }: Considered): boolean {
  const last = journal.turns.at(-1)?.commit ?? key.commit;
  if (key.commit === unknownCommit) return false;
  return last === key.commit || wanted || phase !== "deploying" || knowledge.relation(last, key.commit) === "ahead";
}

/** Makes the rollout's commit the last of the stream's journal, and finds the passed commits that Fleet has gone back from. */
function followCommit({ stream, gate, rollout, knowledge }: GatePass): Gate {
  const { commit } = rollout.key;
  const before = stream.journal.turns;
  const others = before.filter((it, index) => it.commit !== commit && (isOpen(it) || index >= before.length - rememberedMax));
  // With another outcome than "open", orphan.ts would close a pending commit with a success.
  const turns = [...others, before.find((it) => it.commit === commit) ?? ({ commit, shows: "" } as const)].map(
    (it): SeenCommit => ({ commit: it.commit, shows: it.shows, outcome: "open" }),
  );
  recordJournal(stream, withVisits({ ...emptyJournal, turns }, { stream, rollout }));
  const relation = withReturns(knowledge.relation, stream.journal.visits);
  const passed = Object.entries(gate.passed)
    .filter(([sha]) => turns.some((it) => it.commit === sha))
    .map(([sha, it]) => [sha, rollout.wanted && relation(sha, commit) === "behind" ? "rolledBack" : it] as const);
  return { ...gate, passed: Object.fromEntries(passed), messages: before.at(-1)?.commit === commit ? gate.messages : 0 };
}

function report(state: DeliveryState, pass: GatePass, now: number): Result {
  const { stream, rule, gate, observation } = pass;
  const message = messageOf(pass, now);
  const text = shownText(rule.config.type, message);
  if (surelyShown(stream, message) !== "" && isOnlyReworded(stream, text)) {
    assumeShown(stream, text);
    markUnsavedWithoutUrgency(state, stream, now);
  }
  const shown = surelyShown(stream, message);
  if (shown === text) return idle;
  if (shown.startsWith("pending ") && message.event === "GitRepoDeploying") {
    const wakeAtMs = stream.lastSentMs + (gate.messages - pendingPause.freeMessages) * pendingPause.stepMs;
    if (wakeAtMs > now) return { ...idle, wakeAtMs };
  }
  // A dip, a short loss of health, revokes no success. But a success that is not delivered yet waits until the dip is over.
  if (message.event === "GitRepoReady" && isInDip(gate)) return hold(state, pass, now);
  const last = stream.queue.at(-1);
  const isQueued = last !== undefined && isSameValue(last.gate, message.gate);
  const watchedMs = message.event === "GitRepoReady" ? observation.watched.untilMs : Infinity;
  if (now >= watchedMs + (isQueued ? watchAgeMs.toWait : watchAgeMs.toQueue))
    return { ...hold(state, pass, now), checkAtMs: now };
  if (!isQueued) recordGate(stream, { ...gate, messages: gate.messages + 1 });
  const { superseded } = enqueue(stream, rule, isQueued ? last : message);
  return { ...idle, wakeAtMs: watchedMs + watchAgeMs.toWait, effects: noteUnsent("superseded", stream.key, superseded) };
}

/** The text that the message's commit shows; "" if that is not certain, or if another commit needs a write. */
function surelyShown(stream: StreamState, { commit, commitResults }: Message): string {
  const { queue, front, acknowledged, journal } = stream;
  const isOurs = acknowledged?.commit === commit && acknowledged.event !== "GitRepoRemoved" && journal.turns.at(-1)?.shows !== "";
  return isOurs && queue.length === 0 && !front.verify && commitResults.length === 0 ? stream.shownText : "";
}

/** Sends nothing for now. A part of a withdrawn message may have arrived. */
function hold(state: DeliveryState, { stream, rule }: Pick<GatePass, "stream" | "rule">, now: number): Result {
  if (stream.queue.length > 0) doubtShownText(stream);
  return { ...idle, effects: withdraw(state, { stream, rule }, now) };
}

const events = {
  pending: "GitRepoDeploying",
  success: "GitRepoReady",
  failure: "GitRepoFailed",
  error: "GitRepoFailed",
} as const;

function messageOf(pass: GatePass, now: number): Message {
  const { stream, gate } = pass;
  const rollout = withDrift(pass.rollout, stream.journal);
  const current = currentStatus(gate, { ...pass, rollout });
  const replaced = stream.journal.turns.slice(0, -1).flatMap((turn) => {
    const status = replacedStatus(turn.commit, gate, pass);
    const isClosed = status.over === "pending" ? !isOpen(turn) : turn.shows === "" || turn.shows === status.result;
    return isClosed ? [] : [status];
  });
  const content = {
    pullRequests: [],
    event: events[current.state],
    // No earlier intent covers a new epoch. So the gate is stored before each message leaves.
    epoch: 1 + Math.max(0, ...[...possiblePositions(stream), ...stream.queue].map((it) => it.epoch)),
    relation: "unknownEver",
    previousCommit: stream.acknowledged?.commit ?? "",
    rolledBackFrom: "",
    commitResults: replaced.map(({ sha, result }) => ({ commit: sha, result })),
    mayHaveOutcome: false,
    isRestated: false,
  } as const;
  return { ...compose(rollout, content, now), gate: [{ sha: rollout.key.commit, over: "anything", ...current }, ...replaced] };
}
