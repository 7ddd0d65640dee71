import { z } from "zod";
import { limits } from "../limits.ts";
import { Alarm } from "./alarm.ts";
import { type RolloutMemory, newMemory, troubleKey } from "./memory.ts";
import type { Health, Trouble } from "./health.ts";

const stored = z.object({
  key: z.object({
    gitRepoUid: z.string(),
    commit: z.string(),
    generation: z.number(),
    forceSyncGeneration: z.number(),
  }),
  /** Absent if an earlier version stored the memory. */
  branch: z.string().default(""),
  revision: z.string().default(""),
  startedMs: z.number(),
  changed: z.boolean(),
  held: z.boolean(),
  job: z.enum(["notSeen", "unfinished", "complete", "failed"]),
  jobMessage: z.string(),
  /** null: the commit was not applied yet (rule A). */
  applied: z.object({ ms: z.number(), pollMs: z.number() }).nullable(),
  confirmed: z.boolean(),
  wanted: z.boolean(),
  /** null: the rollout was not stuck. */
  stuckSinceMs: z.number().nullable(),
  /** Since when parts of rule A do not hold. */
  waits: z.record(z.string(), z.number()),
  /** By `troubleKey`: [brokenMs, errorMs or null]. */
  troubles: z.record(z.string(), z.tuple([z.number(), z.number().nullable()])),
  /** By `troubleKey`: `Health.unhealthyMs` of relapsed BundleDeployments. Absent if an earlier version stored the memory. */
  relapses: z.record(z.string(), z.number()).default({}),
  /**
   * By `troubleKey`: the entries of `RolloutMemory.unanswered` that still show an older error or have waited long. Absent if an
   * earlier version stored the memory.
   */
  unanswered: z.record(z.string(), z.number()).default({}),
});

/**
 * Serializes the part of a memory that must survive a restart: the rollout's key and start, its Job's outcome, whether rule A was
 * confirmed, and the start of lasting problems (so that restarts cannot postpone a deadline for ever). The text changes only a
 * few times in a rollout. `changesMs`: when it will change by time alone; Infinity if never.
 */
export function storeMemory(memory: RolloutMemory): { readonly text: string; readonly changesMs: number } {
  const { key, job, trackedMs } = memory;
  if (key === null) return { text: "", changesMs: Infinity };
  const alarm = new Alarm(trackedMs);
  const isOld = (sinceMs: number) => alarm.passed(sinceMs + limits.storedSinceMs);
  const value: z.infer<typeof stored> = {
    key,
    ...memory.followed,
    startedMs: memory.startedMs,
    changed: memory.isChanged,
    held: memory.hasHeld,
    job: job.outcome,
    jobMessage: job.message.slice(0, limits.storedMessageMax),
    applied: memory.firstAppliedMs === Infinity ? null : { ms: memory.firstAppliedMs, pollMs: memory.firstAppliedPollMs },
    confirmed: memory.confirmedMs !== Infinity,
    wanted: memory.polls.later >= 2,
    stuckSinceMs: !memory.hasHeld && isOld(memory.progressMs) ? memory.progressMs : null,
    waits: Object.fromEntries([...memory.waits].filter(([, sinceMs]) => isOld(sinceMs))),
    troubles: oldestTroubles(memory, isOld),
    relapses: Object.fromEntries(
      [...memory.deployments]
        .filter(([, { hasRelapsed, okMs }]) => hasRelapsed && !alarm.passed(okMs + limits.steadyMaxMs))
        .slice(0, limits.storedTroublesMax)
        .map(([uid, { unhealthyMs }]) => [troubleKey(uid), unhealthyMs]),
    ),
    unanswered: Object.fromEntries(
      [...memory.unanswered]
        .filter(([uid]) => {
          const health = memory.deployments.get(uid);
          return health !== undefined && health.code !== null && (health.code === "AwaitingAgent" || isOld(health.brokenMs));
        })
        .slice(0, limits.storedTroublesMax)
        .map(([uid, givenMs]) => [troubleKey(uid), givenMs]),
    ),
  };
  return { text: JSON.stringify(value), changesMs: alarm.nextMs };
}

/** null if the text is not a stored memory: the rollout then counts as seen for the first time. */
export function restoreMemory(text: string): RolloutMemory | null {
  const parsed = stored.safeParse(parseJson(text));
  if (!parsed.success) return null;
  const value = parsed.data;
  const memory = newMemory();
  memory.key = value.key;
  memory.followed = { branch: value.branch, revision: value.revision };
  memory.startedMs = value.startedMs;
  // A deploymentID may have changed while no process was watching.
  memory.isChanged = value.changed || !value.held;
  memory.hasHeld = value.held;
  memory.progressMs = value.stuckSinceMs ?? Infinity;
  memory.job.outcome = value.job;
  memory.job.message = value.jobMessage;
  if (value.applied !== null) {
    memory.firstAppliedMs = value.applied.ms;
    memory.firstAppliedPollMs = value.applied.pollMs;
    memory.polls.newestMs = value.applied.pollMs;
    if (value.confirmed) memory.confirmedMs = value.applied.ms;
  }
  memory.polls.later = value.wanted ? 2 : 0;
  for (const [code, sinceMs] of Object.entries(value.waits)) memory.waits.set(code as never, sinceMs);
  memory.troubles = new Map(
    [...new Set([value.troubles, value.relapses, value.unanswered].flatMap(Object.keys))].map((uid): [string, Trouble] => {
      const [brokenMs, errorMs] = value.troubles[uid] ?? [Infinity, null];
      const givenMs = value.unanswered[uid] ?? null;
      return [uid, { brokenMs, errorMs: errorMs ?? Infinity, unhealthyMs: value.relapses[uid] ?? 0, givenMs }];
    }),
  );
  return memory;
}

function oldestTroubles(memory: RolloutMemory, isOld: (sinceMs: number) => boolean): Record<string, [number, number | null]> {
  const found: [uid: string, health: Health][] = [];
  for (const healths of [memory.bundles, memory.deployments]) {
    for (const entry of healths) if (entry[1].code !== null && isOld(entry[1].brokenMs)) found.push(entry);
  }
  const oldest = found.sort(([, one], [, other]) => one.brokenMs - other.brokenMs).slice(0, limits.storedTroublesMax);
  return Object.fromEntries(
    oldest.map(([uid, { brokenMs, errorMs }]) => [troubleKey(uid), [brokenMs, errorMs === Infinity ? null : errorMs]]),
  );
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
