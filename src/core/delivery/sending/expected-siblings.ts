import { createFolderMatcher } from "../../fleet/project-paths.ts";
import { type ExpectedUpdate, type SiblingWait, siblingNames } from "../stream/siblings.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

// Decides whether a message about an app waits for its **siblings**, the messages of other apps with the same cause, so that they
// can be joined. For example, one commit changes web and api, and web is ready first. The stream of api's GitRepo lists api's
// success in its **forecast** of expected updates, so web's message waits for it, until `SiblingWait.untilMs` at the latest.

/**
 * Updates that began further apart than this count as having different causes. It is long enough for a one-minute polling
 * interval and Fleet's Job.
 */
const sameCauseWindowMs = 120_000;

export function areInSameCauseWindow(one: Pick<ExpectedUpdate, "sinceMs">, other: Pick<ExpectedUpdate, "sinceMs">): boolean {
  return Math.abs(one.sinceMs - other.sinceMs) <= sameCauseWindowMs;
}

/** Lists the other apps for which the same update is expected. An app is listed once for each of its stages. */
export function* listExpectedSiblings(state: DeliveryState, wait: SiblingWait): Generator<{ app: string; isLikely: boolean }> {
  for (const stream of state.siblings.lookUp(siblingNames.expecting(wait.cause))) {
    if (!isReporting(stream)) continue;
    const { forecast, gitRepoUid } = stream;
    for (const it of Object.values(forecast?.expected ?? {})) {
      const isWaitingApp = gitRepoUid === wait.gitRepoUid && wait.bundles.includes(it.bundle);
      if (it.cause === wait.cause && !isWaitingApp && areInSameCauseWindow(it, wait))
        yield { app: `${gitRepoUid} ${it.bundle}`, isLikely: it.isLikely };
    }
  }
}

/** True if another GitRepo reads the changed folders and has not received the change yet. */
export function hasSiblingBehind(state: DeliveryState, { branch, earlierCommits, folders, gitRepoUid }: SiblingWait): boolean {
  const isBehind = (it: StreamState) =>
    isReporting(it) && it.gitRepoUid !== gitRepoUid && (folders === "all" || readsAny(it.forecast?.paths, folders));
  // A cause that affects the whole branch may need no commit, so a GitRepo whose Job is still running is behind too.
  if (folders === "all" && state.siblings.has(siblingNames.applying(branch), isBehind)) return true;
  return earlierCommits.some((commit) => state.siblings.has(siblingNames.stillAt(branch, commit), isBehind));
}

function readsAny(paths: readonly string[] | undefined, folders: ReadonlySet<string>): boolean {
  // A GitRepo without `paths` reads the whole repository.
  if (paths === undefined) return folders.size > 0;
  return paths.some((it) => (it.includes("*") ? [...folders].some(createFolderMatcher([it])) : folders.has(it)));
}

/**
 * True if the stream's first message should wait. `isAlmostReady` is true for a sibling whose message cannot be sent yet, but
 * soon.
 */
export function shouldWaitForSiblings(
  state: DeliveryState,
  { stream, isAlmostReady }: { stream: StreamState; isAlmostReady: (sibling: StreamState) => boolean },
  now: number,
): boolean {
  const { siblingWait: wait, queue } = stream;
  const cause = queue[0]?.appUpdate?.cause;
  // The app's later updates are queued behind this message, so it does not wait if there are any.
  if (wait === undefined || cause === undefined || now >= wait.untilMs || queue.length > 1) return false;
  const isSucceeding = (commit: string) => state.siblings.has(siblingNames.succeeding(wait.branch, commit), isReporting);
  // Earlier changes may have been unblocked together with this one. The message waits for their successes.
  if (wait.isUnblocked && wait.earlierCommits.some(isSucceeding)) return true;
  // The message has been sent before, and a retry does not wait for more siblings.
  if (stream.head.sentMs > 0) return false;
  const hasExpectedSibling = listExpectedSiblings(state, wait).next().done !== true;
  if (hasExpectedSibling || hasSiblingBehind(state, wait)) return true;
  return state.siblings.has(siblingNames.holding(cause), isAlmostReady);
}

/** A stream that has lost its GitRepo, rule or clusters is no longer evaluated, so its forecast is out of date. */
function isReporting(stream: StreamState): boolean {
  return stream.orphanedFor === "";
}
