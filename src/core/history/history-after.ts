import { bounded } from "./bounded.ts";
import { bundlesAfter } from "./bundles-after.ts";
import { withoutIdleChange } from "./content-after.ts";
import type { KeptHistory } from "./kept-history.ts";
import { subjectOf, withFailureOfOnlyBundle } from "./present-health.ts";
import type { Blocked, RolloutHistory } from "./rollout-history.ts";
import { withLateMoves } from "./late-moves.ts";
import { type Told, stateAfter } from "./state-after.ts";
import { withLastChanges } from "../former/last-changes.ts";
import type { Message } from "../message/message.ts";
import { errorLine } from "../message/errors/error-text.ts";
import { limits } from "../limits.ts";
import { cutToCause } from "../message/errors/cut-to-cause.ts";

/** The history after a message; null if the message changes nothing. So a message that comes twice costs no write. */
export function historyAfter(kept: KeptHistory | null, told: Told): KeptHistory | null {
  const { message, writer } = told;
  const { sequence, createdMs } = message;
  if (kept !== null && isOutdated(kept.last, told)) return null;
  const before = kept && withLastChanges(kept.history);
  const completed = before && withLateMoves(before, message);
  const { whole, each = [], hasVariants = false } = message.forHistory?.bundles ?? {};
  const [only] = each.length === 1 && message.rollout.bundles === 1 ? each : [];
  const about = only === undefined ? message : { ...message, apps: subjectOf(only.names, message) };
  const own = stateAfter(completed, { ...told, message: hasVariants ? withoutIdleChange(about, before, whole) : about }, whole);
  if (own === null) return null;
  const parts = {
    ...bundlesAfter({ before: completed, after: own }, told),
    blocked: blockedAfter(before, own, message),
  };
  const history = withFailureOfOnlyBundle({ ...own, ...parts }, message);
  const mayBeSame = completed === before && history.current.commit === before?.current.commit;
  if (kept !== null && kept.unkeptMs === undefined && mayBeSame && isSameHistory(history, kept.history)) return null;
  return { history: bounded(history), last: { writer, sequence, createdMs } };
}

/**
 * True if the history has this message or a newer one. Within a stream, both the sequence number and the time must show that: the
 * next process may use a number again, and its clock may be behind. Between two streams only the times can be compared.
 */
function isOutdated(last: KeptHistory["last"], { message, writer }: Told): boolean {
  if (writer !== last.writer) return message.createdMs < last.createdMs;
  return message.createdMs <= last.createdMs && message.sequence <= last.sequence;
}

/** Compares only the newest rollout of each list. An older rollout never changes unless something else changes too. */
function isSameHistory({ bundles = [], ...one }: RolloutHistory, { bundles: others = [], ...other }: RolloutHistory): boolean {
  const compared = ({ rollouts, ...fields }: Pick<RolloutHistory, "rollouts">) => [fields, rollouts.length, rollouts[0]];
  return (
    bundles.length === others.length &&
    isStoredAlike(compared(one), compared(other)) &&
    bundles.every((it, index) => it === others[index] || isStoredAlike(compared(it), compared(others[index] ?? it)))
  );
}

/** Compares as JSON would store the two: a field that is undefined counts as absent, and the order of fields does not count. */
function isStoredAlike(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
  const [left, right] = [one as Record<string, unknown>, other as Record<string, unknown>];
  return (
    Object.keys(left).every((name) => isStoredAlike(left[name], right[name])) &&
    Object.keys(right).every((name) => name in left || right[name] === undefined)
  );
}

const waitingMax = 10;

/** The value of `RolloutHistory.blocked` after a message. It stays while a further Job runs, until Fleet has applied a commit. */
function blockedAfter(history: RolloutHistory | null, { current }: RolloutHistory, message: Message): Blocked | undefined {
  const before = history?.blocked;
  const { rollout, forHistory, createdMs } = message;
  const { blockedBy, unapplied = [] } = forHistory ?? {};
  if (rollout.applied || current.state === "removed") return undefined;
  if (blockedBy === undefined || rollout.failure === null) return before;
  return {
    sinceMs: before?.sinceMs ?? Math.min(rollout.failure.standingSinceMs ?? Infinity, createdMs),
    cause: cutToCause(errorLine(rollout.failure.message), limits.summaryMax),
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
