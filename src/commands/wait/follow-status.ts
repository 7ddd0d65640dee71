import { limits } from "../../core/limits.ts";
import { formatNameList, shortenSha } from "../../core/message/sentences/names.ts";
import { formatDuration } from "../../core/fields/duration.ts";
import { findClosestMatch } from "../../core/text/suggest.ts";
import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import type { PollResult, StatusRef } from "./status-reader.ts";

/**
 * The polling interval for a commit's status. A workflow's token has 1,000 requests an hour for its whole repository
 * (github-facts §1.7).
 */
const pollIntervalMs = 10_000;
/** GitHub's API may not find a pushed commit for some seconds. A commit that stays unknown is not in this repository. */
const unknownCommitGraceMs = 30_000;

export interface FollowStatusOptions {
  readonly statusRef: StatusRef;
  readonly timeoutMs: number;
  readonly clock: Clock;
  readonly poll: (now: number, signal: AbortSignal) => Promise<PollResult>;
  /** Called once for each state of the status. */
  readonly onStatus: (text: string) => void;
  /** Called once for each reason why there is no status to show. */
  readonly onNote: (text: string) => void;
}

/** The result of waiting. `reason` is "" if the printed status already explains it. */
export interface WaitResult {
  readonly kind: "deployed" | "failed" | "refused" | "timeUp";
  readonly reason: string;
}

/** Polls a commit's status until it is success, failure or error, the host returns a permanent error, or the timeout passes. */
export async function followStatus(options: FollowStatusOptions, signal: AbortSignal): Promise<WaitResult> {
  const { statusRef, clock, timeoutMs, poll } = options;
  const printStatus = skipRepeats(options.onStatus);
  const printNote = skipRepeats(options.onNote);
  const startMs = clock.now();
  const endMs = startMs + timeoutMs;
  for (;;) {
    const result = await poll(clock.now(), signal);
    const now = clock.now();
    const text = describePoll(result, statusRef);
    if (result.kind === "refused" || (result.kind === "commitUnknown" && now - startMs >= unknownCommitGraceMs)) {
      return { kind: "refused", reason: text };
    }
    if (result.kind === "shown") {
      printStatus(text);
      if (result.state !== "pending") return { kind: result.state === "success" ? "deployed" : "failed", reason: "" };
    } else if (!signal.aborted) printNote(text);
    // The last poll is at the deadline, unless the host's rate limit lasts longer.
    const nextMs = Math.max(Math.min(now + pollIntervalMs, endMs), result.kind === "later" ? result.untilMs : 0);
    if (now >= endMs || nextMs > endMs) {
      return { kind: "timeUp", reason: `not deployed within ${formatDuration(timeoutMs)}. ${formatTimeoutHint(result, text)}` };
    }
    await pause({ clock, ms: nextMs - now, signal });
    if (signal.aborted) return { kind: "timeUp", reason: "stopped before the commit had a final status" };
  }
}

/** Wraps `print` so that it skips a text that equals the previous one. */
function skipRepeats(print: (text: string) => void): (text: string) => void {
  let last = "";
  return (text) => {
    if (text !== last) print(text);
    last = text;
  };
}

function describePoll(result: PollResult, { context, commit, owner, repository }: StatusRef): string {
  switch (result.kind) {
    case "shown":
      return `${result.state.padEnd(7)}  ${result.description}`;
    case "missing": {
      const suggestion = findClosestMatch(context, result.others);
      const hint = suggestion === null ? "" : ` Did you mean "${suggestion}"?`;
      const readError =
        result.readError === undefined ? "" : ` Newer commits that contain it cannot be read: ${result.readError}.`;
      return `${shortenSha(commit)} has no status "${context}" yet.${hint}${readError}`;
    }
    case "commitUnknown":
      return `${result.host} cannot find commit ${commit} in ${owner}/${repository}. Was it pushed there?`;
    case "later":
      return `the request failed, retrying: ${result.reason}`;
    case "refused":
      return result.reason;
  }
}

function formatTimeoutHint(result: PollResult, text: string): string {
  if (result.kind === "shown") return `The status is still: ${text}`;
  if (result.kind !== "missing") return text;
  const { others } = result;
  const existing =
    others.length === 0
      ? "The commit has no other statuses"
      : `The commit has ${formatNameList(others, others.length, limits.listedClustersMax)}`;
  return `${text} ${existing}. The context is fleet/NAMESPACE/GITREPO, unless the Notification sets a different context. With unchanged: skip, a commit that does not change the GitRepo gets no status`;
}
