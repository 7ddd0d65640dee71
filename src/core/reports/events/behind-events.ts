import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { type ReceiverPosition, isAttemptAt } from "../../delivery/stream/receiver-position.ts";
import { type StreamIdentity, toStreamKey } from "../../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAcceptEvent, setAcceptedStages } from "../../message/rule-filter.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import type { Message } from "../../message/message.ts";
import { shortenSha } from "../../message/sentences/names.ts";
import type { Rule } from "../../notification/rule.ts";
import { behindEvents } from "../../notification/schema/destination-events.ts";
import { mayBeLateWebhook } from "../../verdict/desired-commit.ts";
import type { RolloutMemory } from "../../verdict/tracking/memory.ts";
import { recordBehind } from "../../verdict/tracking/commit-proof.ts";
import type { CoreState } from "../../state/core-state.ts";
import { getPollingDelayMs, shouldFollowBranch, watchBranchHead } from "./branch-watch.ts";
import { buildBehindIdentity } from "./event-identity.ts";
import { type StageLookup, getLastReported, buildJoinCriteria, reportOrRecordEvent } from "./report-event.ts";
import type { BranchHead } from "../../verdict/tracking/known-commits.ts";
import { getTrackedRef } from "../../fleet/tracked-ref.ts";

interface TrackedGitRepo {
  readonly gitRepo: GitRepoRecord;
  readonly memory: RolloutMemory;
}

/** A rule that subscribes to these events. `reported` is the last event in its stream; null if there is none. */
interface Subscriber {
  readonly rule: Rule;
  readonly identity: StreamIdentity;
  readonly hasStream: boolean;
  readonly reported: ReceiverPosition | null;
}

export function wantsBehindEvents(rule: Rule): boolean {
  return behindEvents.some((it) => mayAcceptEvent(rule, { type: it }));
}

/**
 * Reports `GitRepoBehind` if the branch's head on the host differs from Fleet's commit, and still differs after the next poll was
 * due and `errorGrace` has passed. Each new commit in Fleet restarts that timer, so a busy branch that Fleet follows is never
 * behind. `GitRepoCaughtUp` resolves it. Only the unnamed target's rule reports them. Returns when to call again even if nothing
 * changes.
 */
export function reportBehind(
  state: CoreState,
  { rules, getStages, ...subject }: TrackedGitRepo & { rules: readonly Rule[]; getStages: StageLookup },
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const { gitRepo, memory } = subject;
  const subscribers = rules
    .filter((it) => it.target === "" && wantsBehindEvents(it))
    .map((it) => toSubscriber(state, it, gitRepo));
  const shouldFollow = subscribers.length > 0 && shouldFollowBranch(gitRepo);
  const hasOpenStream = subscribers.some((it) => it.hasStream);
  // The head is needed when a report becomes due. An open stream also needs it after each new rollout, which may resolve it.
  const neededMs = [...subscribers.map((it) => getOverdueMs(it.rule, subject)), ...(hasOpenStream ? [memory.startedMs] : [])];
  const { head, wakeAtMs } =
    shouldFollow || hasOpenStream ? watchBranchHead(state, { ...subject, neededMs }, now) : { head: null, wakeAtMs: Infinity };
  const isHeadUnknown = shouldFollow && head === null;
  const differsFromHead = shouldFollow && head?.sha !== memory.key?.commit;
  // `recordBehind` starts or clears the timer `memory.behindMs`. Without a head, the timer is left as it is.
  const hasChanged = !isHeadUnknown && recordBehind(memory, differsFromHead, now);
  const effects = subscribers.flatMap((subscriber) => {
    const bare = buildBehindMessage(subscriber, { ...subject, head }, now);
    const message = bare && setAcceptedStages(subscriber.rule, bare, getStages(subscriber.rule));
    const joinCriteria = buildJoinCriteria(gitRepo, { fact: getTrackedRef(gitRepo), sinceMs: memory.behindMs });
    return reportOrRecordEvent(
      state.delivery,
      { ...subscriber, message, isNormal: message?.event !== "GitRepoBehind", joinCriteria },
      now,
    );
  });
  // The memory is stored at the GitRepo's next evaluation, so a change requests one immediately.
  return { wakeAtMs: hasChanged ? now : wakeAtMs, effects };
}

function toSubscriber({ delivery }: CoreState, rule: Rule, gitRepo: GitRepoRecord): Subscriber {
  const identity = buildBehindIdentity(rule, gitRepo);
  const stream = delivery.streams.get(toStreamKey(identity));
  if (stream?.gitRepoUid !== gitRepo.uid) return { rule, identity, hasStream: stream !== undefined, reported: null };
  return { rule, identity, hasStream: true, reported: getLastReported(stream) };
}

/** The time from which a different head is reported; Infinity if no different head is known. */
function getOverdueMs({ timing }: Rule, { gitRepo, memory }: TrackedGitRepo): number {
  return memory.behindMs + getPollingDelayMs(gitRepo) + Math.max(timing.errorGraceMs, limits.errorGraceMinMs);
}

/**
 * GitRepoBehind or GitRepoCaughtUp; null if it is uncertain whether Fleet is behind. A state that was reported keeps its commit,
 * so that a later push does not repeat the event.
 */
function buildBehindMessage(
  { rule, reported }: Subscriber,
  subject: TrackedGitRepo & { head: BranchHead | null },
  now: number,
): Message | null {
  const { gitRepo, memory, head } = subject;
  const fleetCommit = memory.key?.commit ?? "";
  const content = { target: "", gitRepo, key: memory.key };
  const hasFleetCommitChanged = reported !== null && !isAttemptAt(reported.attempt, fleetCommit);
  if (head !== null && head.requestedMs >= getOverdueMs(rule, subject)) {
    const state = fleetCommit === "" ? "it has no commit yet" : `it is still on ${shortenSha(fleetCommit)}`;
    const failure = `${state}; check Fleet's webhook and its gitjob controller`;
    const message = composeEventMessage({ ...content, event: "GitRepoBehind", startedMs: memory.behindMs, failure }, now);
    const commit = reported?.event === "GitRepoBehind" && !hasFleetCommitChanged ? reported.commit : head.sha;
    return { ...message, commit, previousCommit: fleetCommit, relation: "unknownEver" };
  }
  // A busy branch may always be one push ahead. A new commit shows that Fleet follows, unless it may come from a late webhook.
  const follows =
    head !== null && (head.sha === fleetCommit || (hasFleetCommitChanged && !mayBeLateWebhook(fleetCommit, gitRepo)));
  // A pinned GitRepo follows no branch, so it counts as caught up.
  if (!follows && gitRepo.revision === "") return null;
  const message = composeEventMessage({ ...content, event: "GitRepoCaughtUp", startedMs: now, failure: "" }, now);
  return reported?.event === "GitRepoCaughtUp" ? { ...message, commit: reported.commit } : message;
}
