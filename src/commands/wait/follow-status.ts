import { limits } from "../../core/limits.ts";
import { listNames, shortSha } from "../../core/message/sentences/names.ts";
import { formatDuration } from "../../core/fields/duration.ts";
import { nearest } from "../../core/text/suggest.ts";
import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";
import type { Look, StatusPlace } from "./status-reader.ts";

/**
 * The polling interval for a commit's status. A workflow's token has 1,000 requests an hour for its whole repository
 * (github-facts §1.7).
 */
const waitLookMs = 10_000;
/** GitHub's API may not know a pushed commit for some seconds. A commit that stays unknown is not in this repository. */
const waitUnknownCommitMs = 30_000;

export interface Following {
  readonly place: StatusPlace;
  readonly timeoutMs: number;
  readonly clock: Clock;
  readonly look: (now: number, signal: AbortSignal) => Promise<Look>;
  /** Gets each state of the status, once. */
  readonly onStatus: (text: string) => void;
  /** Gets each reason why there is no status to show, once. */
  readonly onRemark: (text: string) => void;
}

/** The result of waiting. `reason` is "" if the printed status already explains it. */
export interface Followed {
  readonly kind: "deployed" | "failed" | "refused" | "timeUp";
  readonly reason: string;
}

/** Polls a commit's status until it is success, failure or error, the host refuses permanently, or the timeout passes. */
export async function followStatus(following: Following, signal: AbortSignal): Promise<Followed> {
  const { place, clock, timeoutMs, look } = following;
  const printStatus = onChange(following.onStatus);
  const printRemark = onChange(following.onRemark);
  const startMs = clock.now();
  const endMs = startMs + timeoutMs;
  for (;;) {
    const found = await look(clock.now(), signal);
    const now = clock.now();
    const text = textOf(found, place);
    if (found.kind === "refused" || (found.kind === "commitUnknown" && now - startMs >= waitUnknownCommitMs)) {
      return { kind: "refused", reason: text };
    }
    if (found.kind === "shown") {
      printStatus(text);
      if (found.state !== "pending") return { kind: found.state === "success" ? "deployed" : "failed", reason: "" };
    } else if (!signal.aborted) printRemark(text);
    // The last poll is at the deadline, unless the host's rate limit lasts longer.
    const nextMs = Math.max(Math.min(now + waitLookMs, endMs), found.kind === "later" ? found.untilMs : 0);
    if (now >= endMs || nextMs > endMs) {
      return { kind: "timeUp", reason: `not deployed within ${formatDuration(timeoutMs)}. ${timeoutHint(found, text)}` };
    }
    await pause({ clock, ms: nextMs - now, signal });
    if (signal.aborted) return { kind: "timeUp", reason: "stopped before the commit had a final status" };
  }
}

/** Wraps `print` so that it skips a text that equals the previous one. */
function onChange(print: (text: string) => void): (text: string) => void {
  let last = "";
  return (text) => {
    if (text !== last) print(text);
    last = text;
  };
}

function textOf(found: Look, { context, commit, owner, repository }: StatusPlace): string {
  switch (found.kind) {
    case "shown":
      return `${found.state.padEnd(7)}  ${found.description}`;
    case "missing": {
      const meant = nearest(context, found.others);
      const hint = meant === null ? "" : ` Did you mean "${meant}"?`;
      const obstacle = found.obstacle === undefined ? "" : ` Newer commits that contain it cannot be read: ${found.obstacle}.`;
      return `${shortSha(commit)} has no status "${context}" yet.${hint}${obstacle}`;
    }
    case "commitUnknown":
      return `${found.host} cannot find commit ${commit} in ${owner}/${repository}. Was it pushed there?`;
    case "later":
      return `the request failed, retrying: ${found.reason}`;
    case "refused":
      return found.reason;
  }
}

/** A hint for the user after a timeout. */
function timeoutHint(found: Look, text: string): string {
  if (found.kind === "shown") return `The status is still: ${text}`;
  if (found.kind !== "missing") return text;
  const { others } = found;
  const there =
    others.length === 0
      ? "The commit has no other statuses"
      : `The commit has ${listNames(others, others.length, limits.listedClustersMax)}`;
  return `${text} ${there}. The context is fleet/NAMESPACE/GITREPO, unless the Notification sets a different context. With unchanged: skip, a commit that does not change the GitRepo gets no status`;
}
