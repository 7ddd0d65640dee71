import type { CoreState } from "../state/core-state.ts";
import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import { rememberNews, tellNews } from "./news.ts";
import { pollingSubject } from "./news-identity.ts";
import { streamKey } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { limits } from "../limits.ts";
import { composeNews } from "../message/compose-news.ts";
import { pollingEvents } from "../notification/destination-events.ts";
import type { Rule } from "../notification/rule.ts";
import type { RolloutMemory } from "../rollout/track.ts";

export function asksForPolling({ events }: Rule): boolean {
  return pollingEvents.some((it) => events.has(it));
}

/**
 * `GitRepoUnreadable`: Fleet's polls have failed for `errorGrace` (an expired token, a wrong branch, a host that is away), so that no new commit is seen, and
 * `GitRepoReadable` once one succeeds. It is about the GitRepo and not about some of its clusters, so the unnamed target's rule tells it. Returns when to look again
 * though nothing changes.
 */
export function tellPolling(
  state: CoreState,
  { rule, gitRepo, memory }: { rule: Rule; gitRepo: GitRepoRecord; memory: RolloutMemory },
  now: number,
): { wakeAtMs: number; effects: DeliveryEffect[] } {
  const silent = { wakeAtMs: Infinity, effects: [] };
  if (rule.target !== "" || !asksForPolling(rule)) return silent;
  const { notification, destination, target } = rule;
  const named = { gitRepoNamespace: gitRepo.namespace, gitRepoName: gitRepo.name };
  const identity = { notification, destination, target, ...named, subject: pollingSubject };
  const isKnown = state.delivery.streams.has(streamKey(identity));
  const isUnreadable = gitRepo.gitPolling?.status === "False";
  if (!isUnreadable && !isKnown) return silent;
  const atMs = isUnreadable ? unreadableAtMs(rule, { gitRepo, memory }) : now;
  if (atMs > now) return { wakeAtMs: atMs, effects: [] };
  const event = isUnreadable ? "GitRepoUnreadable" : "GitRepoReadable";
  const saying = { event, target, gitRepo, key: memory.key, startedMs: gitRepo.gitPollingMs || now } as const;
  const message = composeNews({ ...saying, failure: isUnreadable ? (gitRepo.gitPolling?.message ?? "") : "" }, now);
  if (isKnown || rule.events.has(event)) {
    return {
      wakeAtMs: Infinity,
      effects: tellNews(state.delivery, { identity, rule, message, isQuiet: !isUnreadable }, now).effects,
    };
  }
  // Who asks for the end alone knows of the beginning.
  rememberNews(state.delivery, { identity, rule, message }, now);
  return silent;
}

/** Fleet's own time outlives a restart of Signalman; for a moment it can show an old failure again, with the time of that (fleet-facts §1.6). */
function unreadableAtMs({ timing }: Rule, { gitRepo, memory }: { gitRepo: GitRepoRecord; memory: RolloutMemory }): number {
  const { failingMs } = memory.polls;
  const sinceMs = gitRepo.gitPollingMs === 0 ? failingMs : Math.min(gitRepo.gitPollingMs, failingMs);
  return Math.max(sinceMs + timing.errorGraceMs, failingMs + limits.errorGraceMinMs);
}
