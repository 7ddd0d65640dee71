import { z } from "zod";
import type { MessageRollout } from "../../message/message.ts";
import type { BundleChange, RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { ClusterCounts, GitRepoCounts, Reason, RolloutKey } from "../../verdict/rollout.ts";
import type { Failure, Remedy } from "../../verdict/failures/failure.ts";
import type { Shape } from "./shape.ts";
import { storedAppName, storedPlaces } from "./stored-named-apps.ts";

const text = z.string();
const number = z.number();
const texts = z.array(text);

export const storedRemedies = z.array(z.object({ bundle: text, yaml: text } satisfies Shape<Remedy>));

const bundleChanges = z.array(
  z.object({
    name: text,
    app: storedAppName.optional(),
    places: storedPlaces.optional(),
    chartVersion: z.object({ before: text, after: text }).optional(),
    images: z.array(z.object({ name: text, before: text, after: text, isSetInValues: z.literal(true).optional() })).optional(),
    sources: z.array(z.object({ name: text, before: text, after: text })).optional(),
    keepsResources: z.literal(true).optional(),
  } satisfies Shape<BundleChange>),
);

export const storedChanges = z.object({
  added: bundleChanges,
  changed: bundleChanges,
  removed: bundleChanges,
  addedCount: number,
  changedCount: number,
  removedCount: number,
} satisfies Shape<RolloutChanges>);

/** The rollout in a stored message. `holding` is the stored name of `confirming`. */
export const storedRollout = z.looseObject({
  key: z.looseObject({
    gitRepoUid: text,
    commit: text,
    generation: number,
    forceSyncGeneration: number,
  } satisfies Shape<RolloutKey>),
  phase: z.enum(["deploying", "ready", "failed", "removed"]),
  applied: z.boolean(),
  holding: z.boolean(),
  changed: z.boolean(),
  changes: storedChanges.optional(),
  clusters: z.looseObject({
    total: number,
    ready: number,
    failed: number,
    offline: number,
    paused: number,
    updating: number,
    offlineNames: texts,
    pausedNames: texts,
    failedNames: texts,
    updatingNames: texts,
  } satisfies Shape<ClusterCounts>),
  bundles: number,
  startedMs: number,
  failure: z
    .looseObject({
      kind: text,
      message: text,
      clusters: z.array(z.looseObject({ cluster: text, bundle: text, message: text })),
      standingSinceMs: number.optional(),
      causeCommit: text.optional(),
      beganLater: z.literal(true).optional(),
      hasOpenChange: z.literal(true).optional(),
      holdsChangeBack: z.literal(true).optional(),
      isOnlyModified: z.literal(true).optional(),
      isDrift: z.literal(true).optional(),
      uninstalled: texts.optional(),
      isStall: z.literal(true).optional(),
    } satisfies Shape<Failure>)
    .nullable(),
  remedies: storedRemedies.optional(),
  workloadUrl: text.optional(),
  causeId: text.optional(),
  waitingFor: z.array(
    z.looseObject({
      code: text,
      bundle: text,
      cluster: text,
      message: text,
      sinceMs: number,
      checkinMs: number.optional(),
    } satisfies Shape<Reason>),
  ),
  gitRepos: z
    .looseObject({
      total: number,
      ready: number,
      failed: number,
      failedNames: texts,
      waitingNames: texts,
    } satisfies Shape<GitRepoCounts>)
    .optional(),
} satisfies Shape<Omit<MessageRollout, "confirming"> & { holding: boolean }>);
