import type { z } from "zod";
import { clusterNotificationSpecSchema, notificationSpecSchema } from "../../src/core/notification/schema/schema.ts";
import { legacyEventsNames } from "../../src/core/notification/schema/legacy-events.ts";
import type { CustomResource, PrinterColumn } from "./custom-resource-definition.ts";
import { deliverySpecSchema } from "./delivery-schema.ts";
import { rolloutHistorySpecSchema } from "../../src/kubernetes/rollout-history-schema.ts";
import { notificationStatusSchema } from "./notification-status-schema.ts";
import { type StructuralSchema, structuralSchema } from "./structural-schema.ts";

const age: PrinterColumn = { name: "Age", type: "date", jsonPath: ".metadata.creationTimestamp" };

const notificationColumns: readonly PrinterColumn[] = [
  { name: "Ready", type: "string", jsonPath: '.status.conditions[?(@.type=="Ready")].status' },
  { name: "Reason", type: "string", jsonPath: '.status.conditions[?(@.type=="Ready")].reason' },
  { name: "Delivering", type: "string", jsonPath: '.status.conditions[?(@.type=="Delivering")].status' },
  { name: "Cause", type: "string", jsonPath: '.status.conditions[?(@.type=="Delivering")].reason' },
  { name: "Streams", type: "integer", jsonPath: ".status.streams.total" },
  { name: "Pending", type: "integer", jsonPath: ".status.streams.pending" },
  { name: "Failing", type: "integer", jsonPath: ".status.streams.failing", priority: 1 },
  { name: "Last sent", type: "date", jsonPath: ".status.lastSentTime" },
  age,
];

/**
 * The schema of `spec`, with the legacy names of `events` in each destination, including those of targets (legacy-events.ts
 * explains why).
 */
function withFormerEvents(schema: z.ZodType): StructuralSchema {
  const spec = withAlias(structuralSchema(schema));
  const targets = spec.properties?.["targets"];
  if (targets?.items === undefined) throw new Error("spec.targets[] is not there");
  return { ...spec, properties: { ...spec.properties, targets: { ...targets, items: withAlias(targets.items) } } };
}

/** The same for a schema that has `destinations`. */
function withAlias(owner: StructuralSchema): StructuralSchema {
  const destinations = owner.properties?.["destinations"];
  const item = destinations?.items;
  const events = item?.properties?.["events"];
  if (destinations === undefined || item === undefined || events === undefined)
    throw new Error("destinations[].events is not there");
  const alias = { ...events, description: "Former name of events. Use events instead." };
  const aliases = Object.fromEntries(legacyEventsNames.map((name) => [name, alias]));
  const items = { ...item, properties: { ...item.properties, ...aliases } };
  return { ...owner, properties: { ...owner.properties, destinations: { ...destinations, items } } };
}

const status = structuralSchema(notificationStatusSchema);

const notification: CustomResource = {
  kind: "Notification",
  plural: "notifications",
  singular: "notification",
  isNamespaced: true,
  description: "Defines which GitRepo events in its namespace are sent to which destinations.",
  spec: withFormerEvents(notificationSpecSchema),
  status,
  columns: notificationColumns,
};

const clusterNotification: CustomResource = {
  kind: "ClusterNotification",
  plural: "clusternotifications",
  singular: "clusternotification",
  isNamespaced: false,
  description:
    "Defines which GitRepo events in all namespaces are sent to which destinations. A Notification can override it for selected GitRepos by using the same name or by referencing it in spec.overrides.",
  spec: withFormerEvents(clusterNotificationSpecSchema),
  status,
  columns: notificationColumns,
};

const delivery: CustomResource = {
  kind: "Delivery",
  plural: "deliveries",
  singular: "delivery",
  isNamespaced: true,
  description: "The stored state of one destination's streams. Signalman stores state nowhere else. Only Signalman writes it.",
  spec: structuralSchema(deliverySpecSchema),
  status: null,
  columns: [
    { name: "Notification", type: "string", jsonPath: ".spec.notification.name" },
    { name: "Destination", type: "string", jsonPath: ".spec.destination" },
    { name: "Streams", type: "integer", jsonPath: ".spec.streamCount" },
    { name: "Pending", type: "integer", jsonPath: ".spec.pending" },
    { name: "Failing", type: "integer", jsonPath: ".spec.failing" },
    { name: "Abandoned", type: "integer", jsonPath: ".spec.abandoned" },
    // Not a date: the stored format has "" until something is sent, and kubectl prints that date as <unknown>.
    { name: "Last sent", type: "string", jsonPath: ".spec.lastSentTime" },
    { name: "Last error", type: "string", jsonPath: ".spec.lastError" },
    age,
  ],
};

const rolloutHistory: CustomResource = {
  kind: "RolloutHistory",
  plural: "rollouthistories",
  singular: "rollouthistory",
  isNamespaced: true,
  description: "The current deployment and recent rollouts of one GitRepo on one target. Only Signalman writes it.",
  spec: structuralSchema(rolloutHistorySpecSchema),
  status: null,
  columns: [
    { name: "GitRepo", type: "string", jsonPath: ".spec.gitRepo" },
    { name: "Target", type: "string", jsonPath: ".spec.target" },
    { name: "Runs", type: "string", jsonPath: ".spec.summary.runs" },
    { name: "State", type: "string", jsonPath: ".spec.summary.state" },
    { name: "Ready", type: "string", jsonPath: ".spec.summary.clusters" },
    { name: "Since", type: "date", jsonPath: ".spec.summary.since" },
    { name: "Title", type: "string", jsonPath: ".spec.current.title", priority: 1 },
    { name: "Cause", type: "string", jsonPath: ".spec.summary.cause", priority: 1 },
  ],
};

/** The resources of the group signalman.dev. */
export const customResources: readonly CustomResource[] = [notification, clusterNotification, delivery, rolloutHistory];
