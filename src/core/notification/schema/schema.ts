import { z } from "zod";
import { limits } from "../../limits.ts";
import { clusterDestinationSchema, destinationSchema } from "./destination-schema.ts";
import { clusterGitReposSchema, clusterHelmOpsSchema, gitReposSchema, helmOpsSchema } from "./git-repos-schema.ts";
import { addValidation, createObjectNameSchema } from "../../fields/shared-schemas.ts";
import { validateSharedComments } from "./validate-comments.ts";
import { clusterTargetsSchema, targetsSchema } from "./target-schema.ts";
import { maxOfflineSchema } from "./max-offline-schema.ts";
import { timingSchema } from "./timing-schema.ts";
import { createNamedListSchema } from "./named-list.ts";

export const apiGroup = "signalman.dev";
export const apiVersion = "signalman.dev/v1alpha1";

const common = {
  suspend: z.boolean().optional().describe("Mutes the entire Notification. Default: false."),
  timing: timingSchema.optional(),
  maxOffline: maxOfflineSchema
    .optional()
    .describe(
      'Maximum number of offline clusters to exclude from an outcome, or a percentage such as "10%" (rounded down). Never excludes a failed cluster or all clusters. Default: 0.',
    ),
  targetsFrom: createObjectNameSchema("a valid Notification name")
    .optional()
    .describe(
      "Name of a Notification in this namespace, or of a ClusterNotification, to inherit targets from (match, timing, maxOffline and modified). Entries in targets override inherited targets with the same name.",
    ),
  modified: z
    .enum(["failure", "ignore"])
    .optional()
    .describe(
      "How to handle live resources that differ from the commit: report a failure after errorGrace, or ignore the modified fields. Default: failure.",
    ),
};

const listDescription = "Destinations that receive messages.";

const emptySpec = {
  code: "MissingField",
  path: ["destinations"],
  message: 'The spec is empty. Add "destinations", or a field that overrides the ClusterNotification of the same name.',
} as const;

export const notificationSpecSchema = addValidation(
  z.strictObject({
    ...common,
    overrides: createObjectNameSchema("a valid Notification name")
      .optional()
      .describe(
        "Name of the ClusterNotification, or Notification in this namespace, to override for the selected GitRepos. Default: the ClusterNotification with the same name.",
      ),
    gitRepos: gitReposSchema.optional(),
    helmOps: helmOpsSchema.optional(),
    destinations: createNamedListSchema("Destination", destinationSchema, limits.destinationsMax)
      .optional()
      .describe(`${listDescription} Optional in an override, or if a target defines destinations.`),
    targets: targetsSchema.optional(),
  }),
  { validate: (spec) => (Object.keys(spec).length === 0 ? [emptySpec] : validateSharedComments(spec)) },
);

export const clusterNotificationSpecSchema = addValidation(
  z.strictObject({
    ...common,
    gitRepos: clusterGitReposSchema.optional(),
    helmOps: clusterHelmOpsSchema.optional(),
    destinations: createNamedListSchema("Destination", clusterDestinationSchema, limits.destinationsMax).describe(
      listDescription,
    ),
    targets: clusterTargetsSchema.optional(),
  }),
  { validate: validateSharedComments },
);

export type NotificationSpec = z.output<typeof notificationSpecSchema>;
export type ClusterNotificationSpec = z.output<typeof clusterNotificationSpecSchema>;
