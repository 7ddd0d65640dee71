import type { CoreState } from "../../state/core-state.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { type StageLookup, buildJoinCriteria, reportOrRecordEvent } from "./report-event.ts";
import { pollingSubject } from "./event-identity.ts";
import { buildStreamIdentity, toStreamKey } from "../../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAcceptEvent, setAcceptedStages } from "../../message/rule-filter.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import { pollingEvents } from "../../notification/schema/destination-events.ts";
import type { Rule } from "../../notification/rule.ts";
import type { RolloutMemory } from "../../verdict/tracking/memory.ts";
import { fingerprintError } from "../../message/errors/error-fingerprint.ts";

export function wantsPollingEvents(rule: Rule): boolean {
  return pollingEvents.some((it) => mayAcceptEvent(rule, { type: it }));
}

/**
 * Reports `GitRepoUnreadable` once Fleet's polls have failed for `errorGrace` (an expired token, a wrong branch, a host that is
 * down), and `GitRepoReadable` once a poll succeeds. These are about the whole GitRepo, so only the unnamed target's rule reports
 * them. Returns when to call again even if nothing changes.
 */
export function reportPolling(
  state: CoreState,
  { rule, gitRepo, memory, getStages }: { rule: Rule; gitRepo: GitRepoRecord; memory: RolloutMemory; getStages: StageLookup },
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const nothing = { wakeAtMs: Infinity, effects: [] };
  if (rule.target !== "" || !wantsPollingEvents(rule)) return nothing;
  const identity = buildStreamIdentity(rule, gitRepo, pollingSubject);
  const hasStream = state.delivery.streams.has(toStreamKey(identity));
  const isUnreadable = gitRepo.gitPolling?.status === "False";
  if (!isUnreadable && !hasStream) return nothing;
  const atMs = isUnreadable ? getUnreadableAtMs(rule, { gitRepo, memory }) : now;
  if (atMs > now) return { wakeAtMs: atMs, effects: [] };
  const event = isUnreadable ? "GitRepoUnreadable" : "GitRepoReadable";
  const content = { event, target: "", gitRepo, key: memory.key, startedMs: gitRepo.gitPollingMs || now } as const;
  const bare = composeEventMessage({ ...content, failure: isUnreadable ? (gitRepo.gitPolling?.message ?? "") : "" }, now);
  const message = setAcceptedStages(rule, bare, getStages(rule));
  const error = fingerprintError(message.rollout.failure?.message ?? "", [gitRepo.name]);
  const joinCriteria = buildJoinCriteria(gitRepo, { fact: error, sinceMs: content.startedMs });
  const effects = reportOrRecordEvent(state.delivery, { identity, rule, message, isNormal: !isUnreadable, joinCriteria }, now);
  return { wakeAtMs: Infinity, effects };
}

/**
 * The time to report failing polls. It counts from Fleet's timestamp, which survives a restart of Signalman. A minimum grace
 * still applies, because Fleet can briefly show an old failure again with its old timestamp (fleet-facts §1.6).
 */
function getUnreadableAtMs({ timing }: Rule, { gitRepo, memory }: { gitRepo: GitRepoRecord; memory: RolloutMemory }): number {
  const { failingMs } = memory.polls;
  // `gitPollingMs` is 0 if Fleet shows no timestamp.
  const sinceMs = gitRepo.gitPollingMs === 0 ? failingMs : Math.min(gitRepo.gitPollingMs, failingMs);
  return Math.max(sinceMs + timing.errorGraceMs, failingMs + limits.errorGraceMinMs);
}
