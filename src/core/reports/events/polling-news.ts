import type { CoreState } from "../../state/core-state.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { type StagesOf, likenessIn, reportOrRemember } from "./news.ts";
import { pollingSubject } from "./news-identity.ts";
import { identityOf, streamKey } from "../../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAskFor, withStages } from "../../message/asks-for.ts";
import { composeNews } from "../../message/compose-news.ts";
import { pollingEvents } from "../../notification/schema/destination-events.ts";
import type { Rule } from "../../notification/rule.ts";
import type { RolloutMemory } from "../../verdict/tracking/track.ts";
import { errorForm } from "../../message/errors/error-form.ts";

export function asksForPolling(rule: Rule): boolean {
  return pollingEvents.some((it) => mayAskFor(rule, { type: it }));
}

/**
 * Reports `GitRepoUnreadable` once Fleet's polls have failed for `errorGrace` (an expired token, a wrong branch, a host that is
 * down), and `GitRepoReadable` once a poll succeeds. These concern the whole GitRepo, so only the unnamed target's rule reports
 * them. Returns when to call again even if nothing changes.
 */
export function reportPolling(
  state: CoreState,
  { rule, gitRepo, memory, stagesOf }: { rule: Rule; gitRepo: GitRepoRecord; memory: RolloutMemory; stagesOf: StagesOf },
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const silent = { wakeAtMs: Infinity, effects: [] };
  if (rule.target !== "" || !asksForPolling(rule)) return silent;
  const identity = identityOf(rule, gitRepo, pollingSubject);
  const isKnown = state.delivery.streams.has(streamKey(identity));
  const isUnreadable = gitRepo.gitPolling?.status === "False";
  if (!isUnreadable && !isKnown) return silent;
  const atMs = isUnreadable ? unreadableAtMs(rule, { gitRepo, memory }) : now;
  if (atMs > now) return { wakeAtMs: atMs, effects: [] };
  const event = isUnreadable ? "GitRepoUnreadable" : "GitRepoReadable";
  const content = { event, target: "", gitRepo, key: memory.key, startedMs: gitRepo.gitPollingMs || now } as const;
  const bare = composeNews({ ...content, failure: isUnreadable ? (gitRepo.gitPolling?.message ?? "") : "" }, now);
  const message = withStages(rule, bare, stagesOf(rule));
  const error = errorForm(message.rollout.failure?.message ?? "", [gitRepo.name]);
  const likeness = likenessIn(gitRepo, { fact: error, sinceMs: content.startedMs });
  const effects = reportOrRemember(state.delivery, { identity, rule, message, isQuiet: !isUnreadable, likeness }, now);
  return { wakeAtMs: Infinity, effects };
}

/**
 * The time to report failing polls. It counts from Fleet's timestamp, which survives a restart of Signalman. A minimum grace
 * still applies, because Fleet can briefly show an old failure again with its old timestamp (fleet-facts §1.6).
 */
function unreadableAtMs({ timing }: Rule, { gitRepo, memory }: { gitRepo: GitRepoRecord; memory: RolloutMemory }): number {
  const { failingMs } = memory.polls;
  const sinceMs = gitRepo.gitPollingMs === 0 ? failingMs : Math.min(gitRepo.gitPollingMs, failingMs);
  return Math.max(sinceMs + timing.errorGraceMs, failingMs + limits.errorGraceMinMs);
}
