import { z } from "zod";
import { limits } from "../../limits.ts";
import { apiVersion, clusterNotificationSpecSchema, notificationSpecSchema } from "./schema.ts";
import { checked, dnsNamePattern, namespaceName, text } from "../../fields/shared-schemas.ts";

const name = text({
  max: limits.globLengthMax,
  pattern: dnsNamePattern,
  code: "InvalidName",
  allowed: 'a Kubernetes name. Use lowercase letters, digits, "-" and "."',
});

const metadata = z.looseObject({
  name,
  namespace: namespaceName.optional(),
  generation: z.number().optional(),
  creationTimestamp: z.string().nullish(),
});

const clusterMetadata = checked(metadata, {
  complain: ({ namespace }) =>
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

export const clusterNotificationSchema = z.strictObject({
  apiVersion: z.literal(apiVersion),
  kind: z.enum(kinds),
  metadata: clusterMetadata,
  spec: clusterNotificationSpecSchema,
  status: z.unknown().optional(),
});
