import { z } from "zod";
import { sanitizeError } from "../../fleet/errors/read-error.ts";
import { getClusterKey } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { WakeTimer } from "../wake-timer.ts";
import { type RolloutMemory, newMemory } from "./memory.ts";
import type { StoredHealth } from "./health.ts";
import type { RestoredMemory } from "./restored-memory.ts";
import type { ReasonCode } from "../reasons/reason-codes.ts";
import { restoreAssignments, splitAssignmentKeys, serializeAssignments, storedAssignments } from "./stored-assignments.ts";
import { parseJson } from "../../fleet/raw-value.ts";
import { restoreAbsences, serializeAbsences } from "./absences.ts";

/** The stored length of a failed Job's message. */
const storedMessageMax = 300;

const storedSchema = z.object({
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
  /** `RolloutMemory.hasMetRule`. */
  held: z.boolean(),
  job: z.enum(["notSeen", "unfinished", "complete", "failed"]),
  jobMessage: z.string(),
  /** null: the commit was not applied yet (rule A). */
  applied: z.object({ ms: z.number(), pollMs: z.number() }).nullable(),
  confirmed: z.boolean(),
  /** True if two later polls still showed the commit (`isDesiredCommit`). */
  wanted: z.boolean(),
  /** null: the rollout was not stuck. */
  stuckSinceMs: z.number().nullable(),
  /** Absent unless Fleet is behind its branch. */
  behindMs: z.number().optional(),
  /** `RolloutMemory.previous`. Stored only until Fleet applies the new commit, because the previous one can still get its outcome. */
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
  /** By the same keys: `ObjectHealth.unhealthyMs` of relapsed BundleDeployments. */
  relapses: z.record(z.string(), z.number()).default({}),
  /** By the same keys: entries of `RolloutMemory.awaitingAgent`. */
  unanswered: z.record(z.string(), z.number()).default({}),
});

/**
 * Serializes the part of a memory that must survive a restart: the rollout's key and start, its Job's outcome, whether rule A was
 * confirmed, and the assignments (so that a restart changes no count and no deadline). The text changes only a
 * few times in a rollout. `changesMs`: when it will change by time alone; Infinity if never.
 */
export function serializeMemory(memory: RolloutMemory): { readonly text: string; readonly changesMs: number } {
  const { key, job, trackedMs } = memory;
  if (key === null) return { text: "", changesMs: Infinity };
  const timer = new WakeTimer(trackedMs);
  const isOld = (sinceMs: number) => timer.hasPassed(sinceMs + limits.storedSinceMs);
  const assignments = serializeAssignments(memory, timer);
  const { clusters, bundles } = memory.removed;
  const everywhere = memory.isChangedEverywhere || clusters.size > limits.listedClustersMax;
  const value: z.input<typeof storedSchema> = {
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
    wanted: memory.polls.laterCount >= 2,
    stuckSinceMs: !memory.hasMetRule && isOld(memory.progressMs) ? memory.progressMs : null,
    behindMs: memory.behindMs === Infinity ? undefined : memory.behindMs,
    former: getPreviousToStore(memory),
    failingApps: memory.failingApps || undefined,
    absences: serializeAbsences(memory.absences),
    waits: Object.fromEntries([...memory.waits].filter(([, sinceMs]) => isOld(sinceMs))),
    // Every write of a Delivery includes this text, so default values are omitted.
    objects: {
      commits: assignments.commits,
      rows: assignments.rows,
      errors: assignments.errors,
      redacted: assignments.redacted,
      commitMs: memory.commitMs === memory.startedMs ? undefined : memory.commitMs,
      removed: everywhere || clusters.size === 0 ? undefined : [...clusters.values()],
      removedBundles: bundles.size === 0 ? undefined : [...bundles].sort().slice(0, limits.listedClustersMax),
      everywhere: everywhere || undefined,
      failedJob: memory.failedJob ?? undefined,
    },
    troubles: {},
  };
  return { text: JSON.stringify(value), changesMs: timer.nextMs };
}

function getPreviousToStore({ previous, firstAppliedMs, job }: RolloutMemory): z.input<typeof storedSchema>["former"] {
  return previous !== null && (firstAppliedMs === Infinity || job.outcome === "failed") ? previous : undefined;
}

/** The fields that change with every commit, even with a commit that changes no bundle. */
const progressFields = new Set(["commit", "former", "startedMs", "commitMs", "held", "applied", "confirmed", "wanted"]);

/** True if two texts of `serializeMemory` have the same assignments, failures and long waits. */
export function isSameExceptProgress(one: string, other: string): boolean {
  const stripProgress = (text: string) =>
    JSON.stringify(parseJson(text), (name, value: unknown) =>
      progressFields.has(name) || (name === "job" && value !== "failed") ? undefined : value,
    );
  return parseJson(one) !== null && stripProgress(one) === stripProgress(other);
}

function hasOpenChange({ bundles, deployments }: RolloutMemory): boolean {
  return [...bundles.values(), ...deployments.values()].some((it) => it.changedBy !== "");
}

/** Reads a text of `serializeMemory`. null if the text is not valid: the rollout then counts as seen for the first time. */
export function restoreMemory(text: string): RolloutMemory | null {
  const parsed = storedSchema.safeParse(parseJson(text));
  if (!parsed.success) return null;
  const value = parsed.data;
  const { objects, applied, startedMs } = value;
  const { commitMs = startedMs, everywhere = value.changed, failedJob = null } = objects ?? {};
  const { ms: firstAppliedMs = Infinity, pollMs } = applied ?? {};
  const empty = newMemory();
  return {
    ...empty,
    key: value.key,
    followed: { branch: value.branch, revision: value.revision },
    startedMs,
    commitMs,
    removed: {
      clusters: new Map(objects?.removed?.map((it) => [getClusterKey(it), it])),
      bundles: new Set(objects?.removedBundles),
    },
    isChangedEverywhere: everywhere,
    failedJob,
    hasMetRule: value.held,
    progressMs: value.stuckSinceMs ?? Infinity,
    behindMs: value.behindMs ?? Infinity,
    previous: value.former,
    failingApps: value.failingApps ?? "",
    absences: restoreAbsences(value.absences),
    job: { ...empty.job, outcome: value.job, message: sanitizeError(value.jobMessage, false) },
    polls: { ...empty.polls, newestMs: pollMs ?? 0, laterCount: value.wanted ? 2 : 0 },
    firstAppliedMs,
    firstAppliedPollMs: pollMs ?? Infinity,
    confirmedMs: value.confirmed ? firstAppliedMs : Infinity,
    waits: new Map(Object.entries(value.waits) as [ReasonCode, number][]),
    restored: restoreObjects(value),
  };
}

function restoreObjects(value: z.infer<typeof storedSchema>): RestoredMemory {
  const { objects, startedMs } = value;
  return {
    assignments: objects === undefined ? new Map() : restoreAssignments(objects, startedMs),
    errorKeys: new Set(splitAssignmentKeys(objects?.errors ?? "")),
    redactionKeys: new Set(splitAssignmentKeys(objects?.redacted ?? "")),
    legacyProblems: restoreLegacyProblems(value),
  };
}

function restoreLegacyProblems({
  troubles,
  relapses,
  unanswered,
}: z.infer<typeof storedSchema>): ReadonlyMap<string, StoredHealth> {
  return new Map(
    [troubles, relapses, unanswered].flatMap(Object.keys).map((key): [string, StoredHealth] => {
      const [brokenMs, errorMs] = troubles[key] ?? [Infinity, null];
      const times = { brokenMs, codeMs: brokenMs, errorMs: errorMs ?? Infinity, permanentMs: Infinity };
      return [key, { ...times, unhealthyMs: relapses[key] ?? 0, givenMs: unanswered[key] ?? Infinity }];
    }),
  );
}
