import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { type ReceiverPosition, isAttemptAt } from "../../delivery/stream/receiver-position.ts";
import { type StreamIdentity, streamKey } from "../../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAskFor, withStages } from "../../message/asks-for.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Message } from "../../message/message.ts";
import { shortSha } from "../../message/sentences/names.ts";
import type { Rule } from "../../notification/rule.ts";
import { behindEvents } from "../../notification/schema/destination-events.ts";
import { mayBeLateWebhook } from "../../verdict/is-wanted.ts";
import type { RolloutMemory } from "../../verdict/tracking/memory.ts";
import { noteBehind } from "../../verdict/tracking/track.ts";
import type { CoreState } from "../../state/core-state.ts";
import { explainedByPollingMs, shouldFollowBranch, watchHead } from "./branch-watch.ts";
import { behindIdentity } from "./news-identity.ts";
import { type StagesOf, lastTold, likenessIn, reportOrRemember } from "./news.ts";
import type { BranchHead } from "../../verdict/tracking/known-commits.ts";
import { followedBranch } from "../../fleet/followed-branch.ts";

interface RememberedGitRepo {
  readonly gitRepo: GitRepoRecord;
  readonly memory: RolloutMemory;
}

/** A rule that asks for these events. `told` is the last news in its stream; null if it has none. */
interface Listener {
  readonly rule: Rule;
  readonly identity: StreamIdentity;
  readonly isKnown: boolean;
  readonly told: ReceiverPosition | null;
}

export function asksForBehind(rule: Rule): boolean {
  return behindEvents.some((it) => mayAskFor(rule, { type: it }));
}

/**
 * Reports `GitRepoBehind` if the host shows another head than Fleet's commit, and does so again after the next poll was due and
 * `errorGrace` has passed. Each new commit in Fleet begins that time anew, so a busy branch that Fleet follows is never behind.
 * `GitRepoCaughtUp` ends it. Only the unnamed target's rule reports them. Returns when to call again even if nothing changes.
 */
export function reportBehind(
  state: CoreState,
  { rules, stagesOf, ...subject }: RememberedGitRepo & { rules: readonly Rule[]; stagesOf: StagesOf },
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const { gitRepo, memory } = subject;
  const listeners = rules.filter((it) => it.target === "" && asksForBehind(it)).map((it) => listenerOf(state, it, gitRepo));
  const isExpected = listeners.length > 0 && shouldFollowBranch(gitRepo);
  const isOpen = listeners.some((it) => it.isKnown);
  const neededMs = [...listeners.map((it) => overdueMs(it.rule, subject)), ...(isOpen ? [memory.startedMs] : [])];
  const { head, wakeAtMs } =
    isExpected || isOpen ? watchHead(state, { ...subject, neededMs }, now) : { head: null, wakeAtMs: Infinity };
  const isUnknown = isExpected && head === null;
  const hasChanged = !isUnknown && noteBehind(memory, isExpected && head?.sha !== memory.key?.commit, now);
  const effects = listeners.flatMap((listener) => {
    const bare = newsOf(listener, { ...subject, head }, now);
    const message = bare && withStages(listener.rule, bare, stagesOf(listener.rule));
    const likeness = likenessIn(gitRepo, { fact: followedBranch(gitRepo), sinceMs: memory.behindMs });
    return reportOrRemember(state.delivery, { ...listener, message, isQuiet: message?.event !== "GitRepoBehind", likeness }, now);
  });
  // The memory is stored when the GitRepo is judged next.
  return { wakeAtMs: hasChanged ? now : wakeAtMs, effects };
}

function listenerOf({ delivery }: CoreState, rule: Rule, gitRepo: GitRepoRecord): Listener {
  const identity = behindIdentity(rule, gitRepo);
  const stream = delivery.streams.get(streamKey(identity));
  if (stream?.gitRepoUid !== gitRepo.uid) return { rule, identity, isKnown: stream !== undefined, told: null };
  return { rule, identity, isKnown: true, told: lastTold(stream) };
}

/** The time from which another head is news; Infinity if no other head is known. */
function overdueMs({ timing }: Rule, { gitRepo, memory }: RememberedGitRepo): number {
  return memory.behindMs + explainedByPollingMs(gitRepo) + Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
}

/**
 * GitRepoBehind or GitRepoCaughtUp; null if it is uncertain whether Fleet is behind. A state that was reported keeps its commit,
 * so that a later push is no news.
 */
function newsOf({ rule, told }: Listener, subject: RememberedGitRepo & { head: BranchHead | null }, now: number): Message | null {
  const { gitRepo, memory, head } = subject;
  const shown = memory.key?.commit ?? "";
  const content = { target: "", gitRepo, key: memory.key };
  const hasMoved = told !== null && !isAttemptAt(told.attempt, shown);
  if (head !== null && head.askedMs >= overdueMs(rule, subject)) {
    const state = shown === "" ? "it has no commit yet" : `it is still on ${shortSha(shown)}`;
    const failure = `${state}; check Fleet's webhook and its gitjob controller`;
    const message = composeNews({ ...content, event: "GitRepoBehind", startedMs: memory.behindMs, failure }, now);
    const commit = told?.event === "GitRepoBehind" && !hasMoved ? told.commit : head.sha;
    return { ...message, commit, previousCommit: shown, relation: "unknownEver" };
  }
  // A busy branch may always be one push ahead. A new commit shows that Fleet follows, unless it may come from a late webhook.
  const follows = head !== null && (head.sha === shown || (hasMoved && !mayBeLateWebhook(shown, gitRepo)));
  if (!follows && gitRepo.revision === "") return null;
  const message = composeNews({ ...content, event: "GitRepoCaughtUp", startedMs: now, failure: "" }, now);
  return told?.event === "GitRepoCaughtUp" ? { ...message, commit: told.commit } : message;
}
