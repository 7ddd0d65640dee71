import { z } from "zod";
import { changesSchema } from "./changes-data.ts";
import { eventClustersSchema } from "./rollout-data.ts";
import { eventInstallationSchema, eventTargetSchema, eventTimeSchema } from "./shared-data.ts";

/** The data for the template of a pull request's comment: not an event, but the latest row of each stream that shares it. */
export const commentDataSchema = z.strictObject({
  installation: eventInstallationSchema,
  pullRequest: z.strictObject({
    number: z.number().int().describe("Pull request number"),
    title: z.string().describe("Pull request title (untrusted)"),
  }),
  rows: z
    .array(
      z.strictObject({
        gitRepo: z.string().describe("namespace/name"),
        target: eventTargetSchema.shape.name,
        state: z
          .enum(["deployed", "inProgress", "failed", "rolledBack", "rewritten", "removed", "reverted", "replaced", "unconfirmed"])
          .describe("State of the pull request in this GitRepo and stage"),
        label: z.string().describe("The state as display text: ✅ Deployed"),
        commit: z.string().describe("Deployed or deploying commit that contains the pull request"),
        rolledBackTo: z.string().describe('Currently deployed commit, if it no longer contains the pull request; otherwise ""'),
        ready: eventClustersSchema.shape.ready,
        total: z.number().int().describe("Clusters in the stage for this GitRepo"),
        offline: eventClustersSchema.shape.offline,
        failed: eventClustersSchema.shape.failed,
        failedNames: eventClustersSchema.shape.failedNames,
        failureMessage: z.string().describe('Fleet\'s error message (shortened, untrusted); "" if nothing failed'),
        changed: z.boolean().describe("False if the commit changes nothing in this GitRepo"),
        changes: changesSchema.describe(
          "Bundle changes in the pull request's rollout; null if unknown, or if the row shows a later commit",
        ),
        updatedTime: eventTimeSchema,
      }),
    )
    .describe(
      "One row per GitRepo and stage that contains the pull request, sorted by the Notification's stage order, then by name",
    ),
});
export type CommentData = z.infer<typeof commentDataSchema>;
