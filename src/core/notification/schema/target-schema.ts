import { z } from "zod";
import { limits } from "../../limits.ts";
import { clusterTargetDestinationSchema, destinationSchema } from "./destination-schema.ts";
import { createSelectorSchema } from "./label-selector-schema.ts";
import {
  addValidation,
  type FieldError,
  createDnsLabelSchema,
  createObjectNameSchema,
  createTextSchema,
} from "../../fields/shared-schemas.ts";
import { maxOfflineSchema } from "./max-offline-schema.ts";
import { timingSchema } from "./timing-schema.ts";
import { createNamedListSchema } from "./named-list.ts";

/** The limit for the targets of one Notification. Each target adds a stream and a status context to every GitRepo. */
const targetsMax = 20;

/** Rancher's display names are free text. */
const clusterName = createTextSchema({
  max: limits.labelValueMax,
  pattern: "^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$",
  code: "InvalidName",
  allowed: 'a valid Cluster name. Use letters, digits, "-", "_" and "."',
});

const choices = ["clusterName", "clusterGroup", "clusterSelector"] as const;

const match = addValidation(
  z
    .strictObject({
      clusterName: clusterName.describe("The Cluster's metadata.name, or its display name in Rancher."),
      clusterGroup: createObjectNameSchema("a valid ClusterGroup name").describe(
        "Name of a ClusterGroup that contains the Cluster, in the Cluster's namespace.",
      ),
      clusterSelector: createSelectorSchema("the Clusters"),
    })
    .partial(),
  {
    validate: (spec): FieldError[] => {
      if (choices.some((it) => spec[it] !== undefined)) return [];
      const message = `match is empty. Add ${choices.slice(0, -1).join(", ")} or ${choices.at(-1)}.`;
      return [{ code: "MissingField", message }];
    },
    cel: [
      {
        rule: choices.map((it) => `has(self.${it})`).join(" || "),
        message: "at least one of clusterName, clusterGroup and clusterSelector is required",
      },
    ],
  },
).describe(
  "Selects the target's clusters. Every field that is set must match. A cluster belongs to the first target that matches it.",
);

const common = {
  name: createDnsLabelSchema("a valid name", limits.destinationNameMax).describe(
    "Target name, unique in the Notification. Appended to default status contexts. Streams are stored under this name.",
  ),
  suspend: z.boolean().optional().describe("Mutes the target. Default: false."),
  timing: timingSchema.optional(),
  maxOffline: maxOfflineSchema.optional().describe("Overrides spec.maxOffline for this target."),
  modified: z.enum(["failure", "ignore"]).optional().describe("Overrides spec.modified for this target."),
};

const destinationsDescription =
  "Destination overrides for this target. An entry is merged field by field into the destination with the same name. A new name adds a destination for this target only.";
const listDescription =
  "Groups of clusters, usually stages, that are reported separately. GitRepoReady for a target means that all its clusters are ready. " +
  "Clusters that match no target belong to the unnamed target.";

const target = z.strictObject({
  ...common,
  match: match.optional(),
  destinations: createNamedListSchema("Destination", destinationSchema, limits.destinationsMax)
    .describe(destinationsDescription)
    .optional(),
});
const clusterTarget = z.strictObject({
  ...common,
  match,
  destinations: createNamedListSchema("Destination", clusterTargetDestinationSchema, limits.destinationsMax)
    .describe(destinationsDescription)
    .optional(),
});

/** `spec.targets` of a Notification. A target that only overrides a target of the ClusterNotification needs no `match`. */
export const targetsSchema = createNamedListSchema("Target", target, targetsMax).describe(listDescription);

export const clusterTargetsSchema = createNamedListSchema("Target", clusterTarget, targetsMax).describe(listDescription);
