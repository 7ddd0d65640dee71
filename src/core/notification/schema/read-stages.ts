import { z } from "zod";
import type { Notification, Selection } from "./notification.ts";
import { clusterNotificationSpecSchema, notificationSpecSchema } from "./schema.ts";
import { targetsSchema } from "./target-schema.ts";
import type { NotificationIdentity } from "../rule.ts";

// A Notification that was never valid has no spec in effect. Other Notifications and the gauge of failing apps still need its
// stages, so the fields that describe the stages are parsed separately.

/** A setting that is invalid counts as absent. */
function lenient<Schema extends z.ZodOptional>(schema: Schema) {
  return schema.catch(undefined as z.output<Schema>);
}

const { timing, modified, maxOffline, targetsFrom, overrides } = notificationSpecSchema.shape;
const { name, match } = targetsSchema.element.shape;
const standards = { timing: lenient(timing), modified: lenient(modified), maxOffline: lenient(maxOffline) };
const targets = z.array(z.object({ name, match, ...standards })).optional();

function schemasOf({ shape }: typeof notificationSpecSchema | typeof clusterNotificationSpecSchema) {
  const selection = {
    gitRepos: lenient(shape.gitRepos),
    helmOps: lenient(shape.helmOps),
    ...("overrides" in shape && { overrides: lenient(overrides) }),
  };
  return {
    selection: z.object({ spec: z.object(selection) }),
    stages: z.object({ spec: z.object({ ...selection, ...standards, targetsFrom, targets }) }),
  };
}

const schemas = {
  Notification: schemasOf(notificationSpecSchema),
  ClusterNotification: schemasOf(clusterNotificationSpecSchema),
};

/** The raw object as a Notification without destinations; undefined if the name or the match of a target is invalid. */
export function readStages(raw: unknown, identity: NotificationIdentity): Notification | undefined {
  const parsed = schemas[identity.kind].stages.safeParse(raw);
  return parsed.success ? { identity, generation: 0, creationMs: 0, spec: parsed.data.spec as Notification["spec"] } : undefined;
}

/** What the raw object overrides and selects. A field that is invalid counts as absent. */
export function readSelection(raw: unknown, { kind }: NotificationIdentity): Selection {
  return (schemas[kind].selection.safeParse(raw).data?.spec ?? {}) as Selection;
}
