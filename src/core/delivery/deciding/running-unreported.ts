import type { Message } from "../../message/message.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../rollout/rollout.ts";
import type { Knowledge } from "./knowledge.ts";
import { traitsOf } from "../stream/traits.ts";
import { saysDeployed } from "../stream/said.ts";
import type { Standing } from "../stream/standing.ts";
import { type DeliveryState, markUnsaved } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";
import { type ReceiverPosition, attemptOf, positionAfter } from "../stream/receiver-position.ts";

// What has happened, and a receiver did not ask to hear of: it stands there all the same, and what is told next is compared with that.

/**
 * The rollout is ready, and the receiver did not ask to hear of that: it counts as told, so that the next failure is news again. The commit at which the receiver
 * stands is another one where it heard nothing of this one.
 */
export function noteReady(
  state: DeliveryState,
  { stream, rule, rollout }: { stream: StreamState; rule: Rule; rollout: Rollout },
  now: number,
): void {
  const told = lastTold(stream, rule);
  const attempt = attemptOf(rollout.key);
  const isRecovered = told?.commit === rollout.key.commit && !saysDeployed(told.event);
  if (traitsOf(stream.destinationType).marksCommits || (stream.history.attempt === attempt && !isRecovered)) return;
  noteRunningUnreported(stream, rule, told?.commit === rollout.key.commit ? "" : rollout.key.commit);
  if (isRecovered) endLast(stream, rule, "GitRepoReady");
  markUnsaved(state, stream, { isUrgent: false, now });
}

/**
 * What runs unheard by the receiver counts as if it had been told, where another commit steps away from it; else what is told goes on from what was heard.
 * `attempt`: the one that was seen ready last.
 */
export function withRunningUnreported(
  standing: Standing,
  { commit, attempt }: { commit: string; attempt: string },
  knowledge: Knowledge,
): Standing {
  const { runningUnreported, acknowledged } = standing;
  if (runningUnreported === "" || runningUnreported === commit || knowledge.relation(runningUnreported, commit) === "ahead")
    return standing;
  const told = {
    epoch: acknowledged?.epoch ?? 0,
    commit: runningUnreported,
    event: "GitRepoReady",
    attempt,
    rolledBackFrom: "",
  } as const;
  // What was attempted before is forgotten with that.
  return { ...standing, acknowledged: told, possible: [] };
}

/** The message behind which nothing is told that is known by now; undefined where that was told already. Under `latest` what waits is taken back. */
function lastToTell({ queue, head }: StreamState, rule: Rule): Message | undefined {
  return rule.order === "every" || head.phase === "sending" ? queue.at(-1) : undefined;
}

/** Where the receiver stands once that is told. */
function lastTold(stream: StreamState, rule: Rule): ReceiverPosition | null {
  const last = lastToTell(stream, rule);
  return last === undefined ? stream.acknowledged : positionAfter(last);
}

/**
 * What was told last, or will be once all is told, has ended in a state that nobody asks to hear of: that is where its receiver stands, and what begins anew is news.
 * Returns whether that was not known.
 */
export function endLast(stream: StreamState, rule: Rule, event: EventType): boolean {
  const told = lastTold(stream, rule);
  if (told === null || told.event === event) return false;
  const last = lastToTell(stream, rule);
  if (last === undefined) stream.acknowledged = { ...told, event };
  else stream.queue.splice(-1, 1, { ...last, endedIn: event });
  return true;
}

/** Notes a commit that runs and is not told of ("": none), also behind what is still to be told. */
function noteRunningUnreported(stream: StreamState, rule: Rule, commit: string): void {
  const last = lastToTell(stream, rule);
  if (last === undefined) stream.runningUnreported = commit;
  else stream.queue.splice(-1, 1, { ...last, runningUnreported: commit });
}
