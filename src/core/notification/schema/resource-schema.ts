import { z } from "zod";
import { apiVersion, clusterNotificationSpecSchema, notificationSpecSchema } from "./schema.ts";
import { addValidation, namespaceNameSchema, createObjectNameSchema } from "../../fields/shared-schemas.ts";

const metadata = z.looseObject({
  name: createObjectNameSchema(),
  namespace: namespaceNameSchema.optional(),
  generation: z.number().optional(),
  creationTimestamp: z.string().nullish(),
});

const clusterMetadata = addValidation(metadata, {
  validate: ({ namespace }) =>
    namespace === undefined
      ? []
      : [{ code: "UnusedField", path: ["namespace"], message: "A ClusterNotification has no namespace. Remove it." }],
});

/** Both schemas list both kinds, so the error for a wrong kind names both. parse-notification.ts picks the schema by kind. */
const kinds = ["Notification", "ClusterNotification"];

/** A whole object as the user wrote it. `status`, and other fields that the API server adds to `metadata`, are ignored. */
export const notificationSchema = z.strictObject({
  apiVersion: z.literal(apiVersion),
  kind: z.enum(kinds),
  metadata,
  spec: notificationSpecSchema,
  status: z.unknown().optional(),
});

export const clusterNotificationSchema = notificationSchema.extend({
  metadata: clusterMetadata,
  spec: clusterNotificationSpecSchema,
});
