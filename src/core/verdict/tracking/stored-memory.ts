import { z } from "zod";
import { safeText } from "../../fleet/errors/read-error.ts";
import { clusterKeyOf } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { Alarm } from "../alarm.ts";
import { type RolloutMemory, newMemory } from "./memory.ts";
import type { StoredHealth } from "./health.ts";
import type { ReasonCode } from "../reasons/reason-codes.ts";
import { recallAssignments, splitKeys, storeAssignments, storedAssignments } from "./stored-assignments.ts";
import { parseJson } from "../../fleet/raw-value.ts";
import { restoreAbsences, storeAbsences } from "./absences.ts";

/** The stored length of a failed Job's message. */
const storedMessageMax = 300;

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
  /** Whether anything changed, on any cluster. Read only if `objects` is absent. */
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
  /** Absent unless Fleet is behind its branch. */
  behindMs: z.number().optional(),
  /** Absent once Fleet has applied the rollout's commit. Until then, the commit before can still get its outcome. */
  former: z
    .object({ commit: z.string(), sinceMs: z.number(), isUnconfirmed: z.literal(true).optional() })
    .nullable()
    .default(null),
  failingApps: z.string().optional(),
  absences: z.string().optional(),
  /** Since when parts of rule A do not hold. */
  waits: z.record(z.string(), z.number()),
  /** Absent in the format of 0.1.0, which has the three fields below instead. */
  objects: storedAssignments
    .extend({
      commitMs: z.number().optional(),
      removed: z.array(z.object({ clusterNamespace: z.string(), clusterName: z.string(), bundleName: z.string() })).optional(),
      removedBundles: z.array(z.string()).optional(),
      everywhere: z.boolean().default(false),
      failedJob: z.object({ commit: z.string(), cause: z.string(), sinceMs: z.number() }).optional(),
    })
    .optional(),
  /**
   * By the first eight characters of a uid: [brokenMs, errorMs or null]. Written empty, because earlier releases require the
   * field.
   */
  troubles: z.record(z.string(), z.tuple([z.number(), z.number().nullable()])),
  /** By the same keys: `Health.unhealthyMs` of relapsed BundleDeployments. */
  relapses: z.record(z.string(), z.number()).default({}),
  /** By the same keys: entries of `RolloutMemory.unanswered`. */
  unanswered: z.record(z.string(), z.number()).default({}),
});

/**
 * Serializes the part of a memory that must survive a restart: the rollout's key and start, its Job's outcome, whether rule A was
 * confirmed, and the assignments (so that a restart changes no count and no deadline). The text changes only a
 * few times in a rollout. `changesMs`: when it will change by time alone; Infinity if never.
 */
export function storeMemory(memory: RolloutMemory): { readonly text: string; readonly changesMs: number } {
  const { key, job, trackedMs } = memory;
  if (key === null) return { text: "", changesMs: Infinity };
  const alarm = new Alarm(trackedMs);
  const isOld = (sinceMs: number) => alarm.passed(sinceMs + limits.storedSinceMs);
  const assignments = storeAssignments(memory, alarm);
  const { clusters, bundles } = memory.removed;
  const everywhere = memory.isChangedEverywhere || clusters.size > limits.listedClustersMax;
  const value: z.input<typeof stored> = {
    key,
    branch: memory.followed.branch,
    revision: memory.followed.revision,
    startedMs: memory.startedMs,
    changed: everywhere || clusters.size > 0 || hasOpenChange(memory),
    held: memory.hasMetRule,
    job: job.outcome,
    jobMessage: job.message.slice(0, storedMessageMax),
    applied: memory.firstAppliedMs === Infinity ? null : { ms: memory.firstAppliedMs, pollMs: memory.firstAppliedPollMs },
    confirmed: memory.confirmedMs !== Infinity,
    wanted: memory.polls.later >= 2,
    stuckSinceMs: !memory.hasMetRule && isOld(memory.progressMs) ? memory.progressMs : null,
    behindMs: memory.behindMs === Infinity ? undefined : memory.behindMs,
    former: lastAppliedOf(memory),
    failingApps: memory.failingApps || undefined,
    absences: storeAbsences(memory.absences),
    waits: Object.fromEntries([...memory.waits].filter(([, sinceMs]) => isOld(sinceMs))),
    // Every write of a Delivery carries this text, so the usual values are left out.
    objects: {
      commits: assignments.commits,
      rows: assignments.rows,
      errors: assignments.errors,
      commitMs: memory.commitMs === memory.startedMs ? undefined : memory.commitMs,
      removed: everywhere || clusters.size === 0 ? undefined : [...clusters.values()],
      removedBundles: bundles.size === 0 ? undefined : [...bundles].sort().slice(0, limits.listedClustersMax),
      everywhere: everywhere || undefined,
      failedJob: memory.failedJob ?? undefined,
    },
    troubles: {},
  };
  return { text: JSON.stringify(value), changesMs: alarm.nextMs };
}

function lastAppliedOf({ former, firstAppliedMs, job }: RolloutMemory): z.input<typeof stored>["former"] {
  return former !== null && (firstAppliedMs === Infinity || job.outcome === "failed") ? former : undefined;
}

/** The fields that change with every commit, even with a commit that changes no bundle. */
const progressFields = new Set(["commit", "former", "startedMs", "commitMs", "held", "applied", "confirmed", "wanted"]);

/** True if two texts of `storeMemory` have the same assignments, failures and long waits. */
export function differsOnlyInProgress(one: string, other: string): boolean {
  const lasting = (text: string) =>
    JSON.stringify(parseJson(text), (name, value: unknown) =>
      progressFields.has(name) || (name === "job" && value !== "failed") ? undefined : value,
    );
  return parseJson(one) !== null && lasting(one) === lasting(other);
}

function hasOpenChange({ bundles, deployments }: RolloutMemory): boolean {
  return [...bundles.values(), ...deployments.values()].some((it) => it.changedBy !== "");
}

/** Reads a text of `storeMemory`. null if the text is not valid: the rollout then counts as seen for the first time. */
export function restoreMemory(text: string): RolloutMemory | null {
  const parsed = stored.safeParse(parseJson(text));
  if (!parsed.success) return null;
  const value = parsed.data;
  const { objects, applied, startedMs } = value;
  const { commitMs = startedMs, everywhere = value.changed, failedJob = null, errors = "" } = objects ?? {};
  const { ms: firstAppliedMs = Infinity, pollMs } = applied ?? {};
  const empty = newMemory();
  return {
    ...empty,
    key: value.key,
    followed: { branch: value.branch, revision: value.revision },
    startedMs,
    commitMs,
    removed: {
      clusters: new Map(objects?.removed?.map((it) => [clusterKeyOf(it), it])),
      bundles: new Set(objects?.removedBundles),
    },
    isChangedEverywhere: everywhere,
    failedJob,
    hasMetRule: value.held,
    progressMs: value.stuckSinceMs ?? Infinity,
    behindMs: value.behindMs ?? Infinity,
    former: value.former,
    failingApps: value.failingApps ?? "",
    absences: restoreAbsences(value.absences),
    job: { ...empty.job, outcome: value.job, message: safeText(value.jobMessage, false) },
    polls: { ...empty.polls, newestMs: pollMs ?? 0, later: value.wanted ? 2 : 0 },
    firstAppliedMs,
    firstAppliedPollMs: pollMs ?? Infinity,
    confirmedMs: value.confirmed ? firstAppliedMs : Infinity,
    waits: new Map(Object.entries(value.waits) as [ReasonCode, number][]),
    recalled: {
      assignments: objects === undefined ? new Map() : recallAssignments(objects, startedMs),
      errorKeys: new Set(splitKeys(errors)),
      troubles: formerTroubles(value),
    },
  };
}

function formerTroubles({ troubles, relapses, unanswered }: z.infer<typeof stored>): ReadonlyMap<string, StoredHealth> {
  return new Map(
    [troubles, relapses, unanswered].flatMap(Object.keys).map((key): [string, StoredHealth] => {
      const [brokenMs, errorMs] = troubles[key] ?? [Infinity, null];
      const times = { brokenMs, codeMs: brokenMs, errorMs: errorMs ?? Infinity, permanentMs: Infinity };
      return [key, { ...times, unhealthyMs: relapses[key] ?? 0, givenMs: unanswered[key] ?? Infinity }];
    }),
  );
}
