import { z } from "zod";
import { limits } from "../../limits.ts";
import { clusterDestinationSchema, destinationSchema } from "./destination-schema.ts";
import { clusterGitReposSchema, clusterHelmOpsSchema, gitReposSchema, helmOpsSchema } from "./git-repos-schema.ts";
import { checked, objectName } from "../../fields/shared-schemas.ts";
import { complainOfComments } from "./one-comment.ts";
import { clusterTargetsSchema, targetsSchema } from "./target-schema.ts";
import { maxOfflineSchema } from "./max-offline-schema.ts";
import { timingSchema } from "./timing-schema.ts";
import { namedList } from "./named-list.ts";

export const apiGroup = "signalman.dev";
export const apiVersion = "signalman.dev/v1alpha1";

const common = {
  suspend: z.boolean().optional().describe("true mutes the whole Notification. Default false."),
  timing: timingSchema.optional(),
  maxOffline: maxOfflineSchema
    .optional()
    .describe(
      'How many offline clusters an outcome may leave out: a number, or a percentage such as "10%" (rounded down). Never all, and never one that failed. Default 0.',
    ),
  targetsFrom: objectName("the name of a Notification")
    .optional()
    .describe(
      "The name of a Notification of this namespace, or of a ClusterNotification, whose targets this one has too, with their match, timing, maxOffline and modified. An entry of targets changes the one of the same name.",
    ),
  modified: z
    .enum(["failure", "ignore"])
    .optional()
    .describe(
      "How to treat live resources that differ from the commit: report a failure after errorGrace, or ignore fields that differ. Default failure.",
    ),
};

const listDescription = `The destinations that receive messages: 1 to ${limits.destinationsMax}.`;

const emptySpec = {
  code: "MissingField",
  path: ["destinations"],
  message: 'The spec is empty. Add "destinations", or a field that overrides the ClusterNotification of the same name.',
} as const;

export const notificationSpecSchema = checked(
  z.strictObject({
    ...common,
    overrides: objectName("the name of a Notification")
      .optional()
      .describe(
        "The name of the ClusterNotification, or of a Notification of this namespace, that this one overrides for the GitRepos that it selects. Default: the ClusterNotification of the same name.",
      ),
    gitRepos: gitReposSchema.optional(),
    helmOps: helmOpsSchema.optional(),
    destinations: namedList("Destination", destinationSchema, limits.destinationsMax)
      .optional()
      .describe(`${listDescription} Optional in an override, or if a target has some.`),
    targets: targetsSchema.optional(),
  }),
  { complain: (spec) => (Object.keys(spec).length === 0 ? [emptySpec] : complainOfComments(spec)) },
);

export const clusterNotificationSpecSchema = checked(
  z.strictObject({
    ...common,
    gitRepos: clusterGitReposSchema.optional(),
    helmOps: clusterHelmOpsSchema.optional(),
    destinations: namedList("Destination", clusterDestinationSchema, limits.destinationsMax).describe(listDescription),
    targets: clusterTargetsSchema.optional(),
  }),
  { complain: complainOfComments },
);

export type NotificationSpec = z.output<typeof notificationSpecSchema>;
export type ClusterNotificationSpec = z.output<typeof clusterNotificationSpecSchema>;
