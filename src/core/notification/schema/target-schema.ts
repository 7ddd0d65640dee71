import { z } from "zod";
import { limits } from "../../limits.ts";
import { clusterTargetDestinationSchema, destinationSchema } from "./destination-schema.ts";
import { labelSelectorSchema } from "./label-selector-schema.ts";
import { checked, type Complaint, dnsLabelPattern, dnsNamePattern, text } from "../../fields/shared-schemas.ts";
import { maxOfflineSchema } from "./max-offline-schema.ts";
import { timingSchema } from "./timing-schema.ts";
import { complainOfNames } from "./unique-names.ts";

/** Targets of one Notification: stages and regions; each is a stream and a status context of every GitRepo. */
const targetsMax = 20;

const resourceName = (what: string) =>
  text({
    max: limits.globLengthMax,
    pattern: dnsNamePattern,
    code: "InvalidName",
    allowed: `the name of ${what}. Use lowercase letters, digits, "-" and "."`,
  });

/** Rancher's display names are free text. */
const clusterName = text({
  max: limits.labelValueMax,
  pattern: "^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$",
  code: "InvalidName",
  allowed: 'the name of a Cluster. Use letters, digits, "-", "_" and "."',
});

const choices = ["clusterName", "clusterGroup", "clusterSelector"] as const;

const match = checked(
  z
    .strictObject({
      clusterName: clusterName.describe("The Cluster's metadata.name, or its display name in Rancher."),
      clusterGroup: resourceName("a ClusterGroup").describe(
        "The name of a ClusterGroup that contains the Cluster, in the Cluster's namespace.",
      ),
      clusterSelector: labelSelectorSchema("the Clusters"),
    })
    .partial(),
  {
    complain: (written): Complaint[] => {
      if (choices.some((it) => written[it] !== undefined)) return [];
      const message = `match is empty. Add ${choices.slice(0, -1).join(", ")} or ${choices.at(-1)}.`;
      return [{ code: "MissingField", message }];
    },
    cel: [
      {
        rule: choices.map((it) => `has(self.${it})`).join(" || "),
        message: "at least one of clusterName, clusterGroup and clusterSelector is needed",
      },
    ],
  },
).describe(
  "Selects the target's clusters. Every field that is set must match. A cluster belongs to the first target that matches it.",
);

const common = {
  name: text({
    max: limits.destinationNameMax,
    pattern: dnsLabelPattern,
    code: "InvalidName",
    allowed: 'a valid name. Use lowercase letters, digits and "-", with a letter or digit at both ends',
  }).describe(
    "The target's name, unique in the Notification. Default status contexts end with it, and the target's streams are stored under it.",
  ),
  suspend: z.boolean().optional().describe("true mutes the target. Default false."),
  timing: timingSchema.optional(),
  maxOffline: maxOfflineSchema.optional().describe("Overrides spec.maxOffline for this target."),
  modified: z.enum(["failure", "ignore"]).optional().describe("Overrides spec.modified for this target."),
};

const listMeta = { "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"] };
const destinationsDescription =
  "Overrides for this target. An entry changes the destination of the same name, field by field. An entry with a new name adds a destination for this target only.";
const listDescription =
  "Groups of clusters that are reported separately. GitRepoReady for a target means that all its clusters are ready. " +
  "Clusters that match no target form the unnamed target.";

const destinations = checked(z.array(destinationSchema).min(1).max(limits.destinationsMax), {
  complain: (list) => complainOfNames("Destination", list),
});
const clusterDestinations = checked(z.array(clusterTargetDestinationSchema).min(1).max(limits.destinationsMax), {
  complain: (list) => complainOfNames("Destination", list),
});

const target = z.strictObject({
  ...common,
  match: match.optional(),
  destinations: destinations.meta(listMeta).describe(destinationsDescription).optional(),
});
const clusterTarget = z.strictObject({
  ...common,
  match,
  destinations: clusterDestinations.meta(listMeta).describe(destinationsDescription).optional(),
});

/** `spec.targets` of a Notification: a target that only changes one of the ClusterNotification's needs no `match`. */
export const targetsSchema = checked(z.array(target).min(1).max(targetsMax), {
  complain: (list) => complainOfNames("Target", list),
})
  .meta(listMeta)
  .describe(listDescription);

/** `spec.targets` of a ClusterNotification. */
export const clusterTargetsSchema = checked(z.array(clusterTarget).min(1).max(targetsMax), {
  complain: (list) => complainOfNames("Target", list),
})
  .meta(listMeta)
  .describe(listDescription);
