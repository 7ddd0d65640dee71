import { limits } from "../limits.ts";
import { cutToCause } from "../message/errors/cut-to-cause.ts";
import { errorLine } from "../message/errors/error-text.ts";
import type { Message } from "../message/message.ts";
import type { Blocked, RolloutHistory } from "./rollout-history.ts";

const waitingMax = 10;

/** The value of `RolloutHistory.blocked` after a message. It stays while a further Job runs, until Fleet has applied a commit. */
export function blockedAfter(history: RolloutHistory | null, { current }: RolloutHistory, message: Message): Blocked | undefined {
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
