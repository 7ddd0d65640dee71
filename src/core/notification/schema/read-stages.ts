import { z } from "zod";
import type { Notification, NotificationSelection } from "./notification.ts";
import { clusterNotificationSpecSchema, notificationSpecSchema } from "./schema.ts";
import { targetsSchema } from "./target-schema.ts";
import type { NotificationIdentity } from "../rule.ts";

// A Notification that was never valid has no spec in effect. Other Notifications and the gauge of failing apps still need its
// stages, so the fields that describe the stages are parsed separately.

/** A setting that is invalid counts as absent. */
function makeLenient<Schema extends z.ZodOptional>(schema: Schema) {
  return schema.catch(undefined as z.output<Schema>);
}

const { timing, modified, maxOffline, targetsFrom, overrides } = notificationSpecSchema.shape;
const { name, match } = targetsSchema.element.shape;
const evaluationFields = { timing: makeLenient(timing), modified: makeLenient(modified), maxOffline: makeLenient(maxOffline) };
const targets = z.array(z.object({ name, match, ...evaluationFields })).optional();

function createSchemas({ shape }: typeof notificationSpecSchema | typeof clusterNotificationSpecSchema) {
  const selection = {
    gitRepos: makeLenient(shape.gitRepos),
    helmOps: makeLenient(shape.helmOps),
    ...("overrides" in shape && { overrides: makeLenient(overrides) }),
  };
  return {
    selection: z.object({ spec: z.object(selection) }),
    stages: z.object({ spec: z.object({ ...selection, ...evaluationFields, targetsFrom, targets }) }),
  };
}

const schemas = {
  Notification: createSchemas(notificationSpecSchema),
  ClusterNotification: createSchemas(clusterNotificationSpecSchema),
};

/** The raw object as a Notification without destinations; undefined if the name or the match of a target is invalid. */
export function readStages(raw: unknown, identity: NotificationIdentity): Notification | undefined {
  const parsed = schemas[identity.kind].stages.safeParse(raw);
  return parsed.success ? { identity, generation: 0, creationMs: 0, spec: parsed.data.spec as Notification["spec"] } : undefined;
}

/** What the raw object overrides and selects. A field that is invalid counts as absent. */
export function readSelection(raw: unknown, { kind }: NotificationIdentity): NotificationSelection {
  return (schemas[kind].selection.safeParse(raw).data?.spec ?? {}) as NotificationSelection;
}
