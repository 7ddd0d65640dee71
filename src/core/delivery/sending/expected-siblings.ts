import { createFolderMatcher } from "../../fleet/project-paths.ts";
import { type ExpectedUpdate, type SiblingWait, siblingNames } from "../stream/siblings.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

/** News that began further apart has two causes. This is long enough for a poll of a minute, and for Fleet's Job. */
const sameCauseWindowMs = 120_000;

export function areInSameCauseWindow(one: Pick<ExpectedUpdate, "sinceMs">, other: Pick<ExpectedUpdate, "sinceMs">): boolean {
  return Math.abs(one.sinceMs - other.sinceMs) <= sameCauseWindowMs;
}

/** The other apps that have the same news in prospect. An app comes once for each of its stages. */
export function* listExpectedSiblings(state: DeliveryState, wait: SiblingWait): Generator<{ app: string; isLikely: boolean }> {
  for (const stream of state.siblings.lookUp(siblingNames.expecting(wait.cause))) {
    if (!isReporting(stream)) continue;
    const { forecast, gitRepoUid } = stream;
    for (const it of Object.values(forecast?.expected ?? {})) {
      const isOwn = gitRepoUid === wait.gitRepoUid && wait.bundles.includes(it.bundle);
      if (it.cause === wait.cause && !isOwn && areInSameCauseWindow(it, wait))
        yield { app: `${gitRepoUid} ${it.bundle}`, isLikely: it.isLikely };
    }
  }
}

/** True if another GitRepo reads what the change has touched, and has not got the change yet. */
export function hasSiblingBehind(state: DeliveryState, { branch, earlierCommits, folders, gitRepoUid }: SiblingWait): boolean {
  const isBehind = (it: StreamState) =>
    isReporting(it) && it.gitRepoUid !== gitRepoUid && (folders === "all" || readsAny(it.forecast?.paths, folders));
  if (folders === "all" && state.siblings.has(siblingNames.applying(branch), isBehind)) return true;
  return earlierCommits.some((commit) => state.siblings.has(siblingNames.stillAt(branch, commit), isBehind));
}

function readsAny(paths: readonly string[] | undefined, folders: ReadonlySet<string>): boolean {
  if (paths === undefined) return folders.size > 0;
  return paths.some((it) => (it.includes("*") ? [...folders].some(createFolderMatcher([it])) : folders.has(it)));
}

/**
 * True if the stream's first message should wait. `isAlmostReady` says whether a sibling's message can soon be sent, but not yet.
 */
export function shouldWaitForSiblings(
  state: DeliveryState,
  { stream, isAlmostReady }: { stream: StreamState; isAlmostReady: (sibling: StreamState) => boolean },
  now: number,
): boolean {
  const { siblingWait: wait, queue } = stream;
  const cause = queue[0]?.appUpdate?.cause;
  // The app's further news waits behind this message.
  if (wait === undefined || cause === undefined || now >= wait.untilMs || queue.length > 1) return false;
  const isSucceeding = (commit: string) => state.siblings.has(siblingNames.succeeding(wait.branch, commit), isReporting);
  if (wait.isUnblocked && wait.earlierCommits.some(isSucceeding)) return true;
  if (stream.head.sentMs > 0) return false;
  if (listExpectedSiblings(state, wait).next().done !== true || hasSiblingBehind(state, wait)) return true;
  return state.siblings.has(siblingNames.holding(cause), isAlmostReady);
}

/** An orphan is no longer judged, so its outlook is out of date. */
function isReporting(stream: StreamState): boolean {
  return stream.orphanedFor === "";
}
