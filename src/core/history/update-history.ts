import { trimHistory } from "./trim-history.ts";
import { updateBundleHistories } from "./update-bundles.ts";
import { clearNoOpChange } from "./content-changes.ts";
import type { StoredHistory } from "./stored-history.ts";
import { getHistorySubject, addSingleBundleFailure } from "./current-health.ts";
import type { ApplyBlock, RolloutHistory } from "./rollout-history.ts";
import { addLateLandings } from "./late-landings.ts";
import { type HistoryInput, updateHistoryState } from "./update-state.ts";
import { backfillLastChanges } from "../legacy/last-changes.ts";
import type { Message } from "../message/message.ts";
import { summarizeError } from "../message/errors/error-text.ts";
import { limits } from "../limits.ts";
import { truncateError } from "../message/errors/truncate-error.ts";

/** Applies a message to the history; null if the message changes nothing. So a duplicate message costs no write. */
export function updateHistory(stored: StoredHistory | null, input: HistoryInput): StoredHistory | null {
  const { message, writer } = input;
  const { sequence, createdMs } = message;
  if (stored !== null && isOutdated(stored.last, input)) return null;
  const before = stored && backfillLastChanges(stored.history);
  const completed = before && addLateLandings(before, message);
  const { whole, bundles = [], hasVariants = false } = message.forHistory?.bundles ?? {};
  const only = bundles.length === 1 && message.rollout.bundles === 1 ? bundles[0] : undefined;
  const scoped = only === undefined ? message : { ...message, apps: getHistorySubject(only.names, message) };
  const updated = updateHistoryState(
    completed,
    { ...input, message: hasVariants ? clearNoOpChange(scoped, before, whole) : scoped },
    whole,
  );
  if (updated === null) return null;
  const parts = {
    ...updateBundleHistories({ before: completed, after: updated }, input),
    blocked: updateBlocked(before, updated, message),
  };
  const history = addSingleBundleFailure({ ...updated, ...parts }, message);
  // `addLateLandings` can change older rollouts, which `isSameHistory` does not compare. It returns `before` itself otherwise.
  const mayBeSame = completed === before && history.current.commit === before?.current.commit;
  // A history with `unkeptMs` is written even if it is the same, because readers show it as "unknown" until that field is gone.
  if (stored !== null && stored.unkeptMs === undefined && mayBeSame && isSameHistory(history, stored.history)) return null;
  return { history: trimHistory(history), last: { writer, sequence, createdMs } };
}

/**
 * True if the history has this message or a newer one. Within a stream, both the sequence number and the time must show that: the
 * next process may use a number again, and its clock may be behind. Between two streams only the times can be compared.
 */
function isOutdated(last: StoredHistory["last"], { message, writer }: HistoryInput): boolean {
  if (writer !== last.writer) return message.createdMs < last.createdMs;
  return message.createdMs <= last.createdMs && message.sequence <= last.sequence;
}

/** Compares only the newest rollout of each list. An older rollout never changes unless something else changes too. */
function isSameHistory({ bundles = [], ...one }: RolloutHistory, { bundles: others = [], ...other }: RolloutHistory): boolean {
  const pickCompared = ({ rollouts, ...fields }: Pick<RolloutHistory, "rollouts">) => [fields, rollouts.length, rollouts[0]];
  return (
    bundles.length === others.length &&
    isEqualAsJson(pickCompared(one), pickCompared(other)) &&
    bundles.every((it, index) => it === others[index] || isEqualAsJson(pickCompared(it), pickCompared(others[index] ?? it)))
  );
}

/** Compares as JSON would store the two: a field that is undefined counts as absent, and the order of fields does not count. */
function isEqualAsJson(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
  const [left, right] = [one as Record<string, unknown>, other as Record<string, unknown>];
  return (
    Object.keys(left).every((name) => isEqualAsJson(left[name], right[name])) &&
    Object.keys(right).every((name) => name in left || right[name] === undefined)
  );
}

const waitingMax = 10;

/** The value of `RolloutHistory.blocked` after a message. It stays while a further Job runs, until Fleet has applied a commit. */
function updateBlocked(history: RolloutHistory | null, { current }: RolloutHistory, message: Message): ApplyBlock | undefined {
  const before = history?.blocked;
  const { rollout, forHistory, createdMs } = message;
  const { blockedBy, unapplied = [] } = forHistory ?? {};
  if (rollout.applied || current.state === "removed") return undefined;
  if (blockedBy === undefined || rollout.failure === null) return before;
  return {
    sinceMs: before?.sinceMs ?? Math.min(rollout.failure.standingSinceMs ?? Infinity, createdMs),
    cause: truncateError(summarizeError(rollout.failure.message), limits.summaryMax),
    apps: blockedBy.slice(0, limits.namesInDescriptionMax),
    waiting: unapplied.slice(0, waitingMax).map(({ number, mergeCommit: commit, title, author = "", url }) => ({
      ...(number !== 0 && { number }),
      commit,
      title,
      author,
      url,
    })),
    waitingCount: unapplied.length,
  };
}
