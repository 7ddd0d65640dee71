import { z } from "zod";
import type { AppIdentity } from "../../app/apps-on.ts";
import type { AppName } from "../../fleet/record.ts";
import { type AppNews, removals } from "../../message/app-news.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import { podFaults } from "../../verdict/rollout.ts";
import { harms } from "../../event-schema/app-data.ts";
import type { Shape } from "./shape.ts";

const [text, number] = [z.string(), z.number()];

export const storedAppName = z.object({ name: text, stage: text.optional() } satisfies Shape<AppName>);

const namedApp = z.object({
  name: text,
  stage: text.optional(),
  bundle: text.optional(),
  version: text.optional(),
  before: text.optional(),
  of: text.optional(),
  isSetInValues: z.literal(true).optional(),
  isRemoved: z.literal(true).optional(),
} satisfies Shape<NamedApp>);

export const storedApps = z.object({
  commit: text,
  listed: z.array(namedApp).min(1),
  more: number.optional(),
  stage: text.optional(),
  cluster: text.optional(),
  clusters: z.array(text).optional(),
  counts: z.object({ ready: number, total: number, failed: number.optional() }).optional(),
  landings: z.array(number).optional(),
  isUnchanged: z.literal(true).optional(),
} satisfies Shape<NamedApps>);

export const storedIdentity = z.object({
  bundle: text,
  name: text,
  namespace: text,
  stage: text.optional(),
  labels: z.record(text, text).optional(),
} satisfies Shape<AppIdentity>);

export const storedAppNews = z.object({
  alertKey: text,
  listed: z.array(storedIdentity).min(1),
  count: number,
  pushes: z.array(z.object({ commit: text, firstLine: text, author: text })),
  isLater: z.literal(true).optional(),
  harm: z.enum(harms).optional(),
  podFault: z.enum(podFaults).optional(),
  isStillEdited: z.literal(true).optional(),
  removal: z.enum(removals).optional(),
  remark: text.optional(),
} satisfies Shape<AppNews>);
