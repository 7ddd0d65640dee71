import { z } from "zod";
import type { AppIdentity } from "../../app/app-resolver.ts";
import type { AppName } from "../../fleet/record.ts";
import { type AppUpdate, removalKinds } from "../../message/app-update.ts";
import type { NamedApp, NamedApps, NamedLocation } from "../../verdict/bundles/named-apps.ts";
import { podFailureKinds } from "../../verdict/rollout.ts";
import { failureSeverities } from "../../event-schema/app-data.ts";
import type { Shape } from "./shape.ts";
import type { BundlePart, ClusterSelection, Stage } from "../../verdict/stage.ts";

const [text, number] = [z.string(), z.number()];

export const storedAppName = z.object({ name: text, stage: text.optional() } satisfies Shape<AppName>);

const texts = z.array(text);

export const storedStage = z.object({
  name: text,
  isProduction: z.boolean(),
  isOfCluster: z.literal(true).optional(),
} satisfies Shape<Stage>);

const clusterChoice = { clusters: texts, isExcept: z.literal(true).optional() };

export const storedPlaces = z.object({
  stages: texts,
  ...clusterChoice,
  partly: z.array(z.object({ stage: text, ...clusterChoice })).optional(),
} satisfies Shape<ClusterSelection>);

export const storedBundlePart = z.object({ stage: text.optional(), clusters: texts.optional() } satisfies Shape<BundlePart>);

const namedPlaces = z.object({
  stages: texts,
  count: number,
  clusters: texts,
  partly: z.array(z.object({ stage: text, count: number, total: number, clusters: texts })).optional(),
} satisfies Shape<NamedLocation>);

const version = {
  version: text.optional(),
  before: text.optional(),
  of: text.optional(),
  isSetInValues: z.literal(true).optional(),
};

const namedApp = z.object({
  name: text,
  stage: text.optional(),
  bundle: text.optional(),
  ...version,
  keepsVersion: z.literal(true).optional(),
  isRemoved: z.literal(true).optional(),
  keepsResources: z.literal(true).optional(),
  on: namedPlaces.optional(),
  byStage: z.array(z.object({ stages: texts, ...version })).optional(),
} satisfies Shape<NamedApp>);

export const storedNamedApps = z.object({
  commit: text,
  listed: z.array(namedApp).min(1),
  more: number.optional(),
  moreRemoved: number.optional(),
  stage: text.optional(),
  on: namedPlaces.optional(),
  cluster: text.optional(),
  clusters: z.array(text).optional(),
  counts: z.object({ ready: number, total: number, failed: number.optional() }).optional(),
  landings: z.array(number).optional(),
  isUnchanged: z.literal(true).optional(),
} satisfies Shape<NamedApps>);

export const storedAppIdentity = z.object({
  bundle: text,
  name: text,
  namespace: text,
  stage: text.optional(),
  labels: z.record(text, text).optional(),
} satisfies Shape<AppIdentity>);

export const storedAppUpdate = z.object({
  alertKey: text,
  cause: text.optional(),
  server: text.optional(),
  listed: z.array(storedAppIdentity).min(1),
  listedStages: z.array(z.array(text)).optional(),
  count: number,
  pushes: z.array(z.object({ commit: text, firstLine: text, author: text })),
  isLater: z.literal(true).optional(),
  isStillFailing: z.literal(true).optional(),
  reverted: texts.optional(),
  restores: z.enum(["version", "content"]).optional(),
  harm: z.enum(failureSeverities).optional(),
  podFault: z.enum(podFailureKinds).optional(),
  isReduced: z.literal(true).optional(),
  isStillEdited: z.literal(true).optional(),
  mayHaveMoved: z.literal(true).optional(),
  removal: z.enum(removalKinds).optional(),
  remark: text.optional(),
} satisfies Shape<AppUpdate>);
