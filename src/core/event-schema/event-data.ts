import { z } from "zod";
import { appDataSchema, harmSchema } from "./app-data.ts";
import { briefSchema } from "./brief-data.ts";
import { eventTypes } from "./event-types.ts";
import { eventRolloutSchema } from "./rollout-data.ts";
import { eventInstallationSchema, eventTargetSchema, eventTimeSchema } from "./shared-data.ts";

const stage = z.string().describe('Stage name (the last, if there are several). If unknown, "" (omitted in format: event)');
const stages = z.array(z.string()).describe("Stages affected by the event, in order. `when` is evaluated for each stage");
const production = z.boolean().describe("False only if all affected stages are known to be pre-production");

const pullRequest = z.strictObject({
  number: z.number().int().describe("Pull request number"),
  title: z.string().describe("Pull request title (untrusted)"),
  url: z.string().describe("Pull request URL"),
  headSha: z.string().describe("Full commit SHA"),
  mergeCommit: z.string().describe("Commit that merged the pull request"),
  author: z.string().describe('Author\'s username; "" if unknown'),
});

const pullRequestsPending = z
  .boolean()
  .describe(
    "True if the git host has not returned the pull requests yet. A later GitRepoReady lists them; app events are not resent. Omitted in format: event if false",
  );

/** The documented event. Templates and CEL read it, and `format: event` sends it as `data`. */
export const eventDataSchema = z.strictObject({
  type: z.enum(eventTypes).describe("Event type"),
  installation: z.string().optional().describe('Installation name (SIGNALMAN_NAME). If unset, it is omitted ("" in templates)'),
  summary: z.string().describe("One-line plain text summary: `fleet-default/shop: 4f2a91c deployed to 40/40 clusters`"),
  gitRepo: z
    .strictObject({
      namespace: z.string().describe("metadata.namespace"),
      name: z.string().describe("metadata.name; for a HelmOp, helmop/NAME"),
      uid: z.string().describe("metadata.uid"),
      repo: z.string().describe("spec.repo without credentials; for a HelmOp, its chart"),
      branch: z.string().describe('spec.branch; "" if unset'),
      revision: z.string().describe('spec.revision; "" if unset. For a HelmOp, the version in its spec, or "*"'),
      owner: z.string().describe('Repository owner: acme in github.com/acme/shop; "" if none'),
      repository: z.string().describe("Repository name: shop in github.com/acme/shop"),
      labels: z
        .record(z.string(), z.string())
        .describe(
          'metadata.labels. Use labels.team or labels.[example.com/team] in templates, and labels["team"] in CEL. Missing labels are ""',
        ),
    })
    .describe("The GitRepo that the event is about. For cluster events, its fields are empty"),
  commit: z
    .string()
    .describe(
      'Commit that the event refers to. For GitRepoRolledBack, the commit that was rolled back. For GitRepoBehind, the branch head that Fleet has not picked up. For a HelmOp, the chart version. "" for cluster events',
    ),
  commitAuthor: z
    .string()
    .describe('Git author name; "" if the git host was not queried (for example, for GitRepoDeploying) or did not return it'),
  commitMessage: z.string().describe('First line of the commit message; "" in the same cases as commitAuthor'),
  commitUrl: z.string().describe('Commit URL; "" for unrecognized git hosts and for HelmOps'),
  compareUrl: z
    .string()
    .describe(
      'URL of the diff from lastDeployedCommit to commit or, in a rollback, of the changes rolled back. "" if there is no commitUrl or no commit to compare with',
    ),
  previousCommit: z.string().describe('Last commit that this stream reported, or "". For GitRepoBehind, Fleet\'s current commit'),
  lastDeployedCommit: z
    .string()
    .describe(
      'Last commit, other than this one, that was deployed to the stage, even if it was not reported; "" if unknown or the event has no rollout',
    ),
  relation: z
    .enum(["first", "same", "ahead", "rolledBack", "diverged", "unknown"])
    .describe("Relation of commit to previousCommit in git history; unknown if it could not be determined"),
  rolledBackTo: z.string().describe('For GitRepoRolledBack, the older commit that is now deployed; otherwise ""'),
  rolledBackFrom: z
    .string()
    .describe('For events about the older commit during a rollback, the commit that was rolled back; otherwise ""'),
  endsFailure: z
    .boolean()
    .describe(
      "True if a failure is resolved: the commit recovered, another commit was deployed, or the failing object was removed",
    ),
  rollout: eventRolloutSchema,
  target: eventTargetSchema,
  stage: stage.optional(),
  stages: stages.optional(),
  production: production.optional(),
  cluster: z
    .strictObject({ namespace: z.string().describe("metadata.namespace"), name: z.string().describe("Display name") })
    .nullable()
    .describe("Set only for cluster and bundle events"),
  bundle: z
    .strictObject({ namespace: z.string().describe("metadata.namespace"), name: z.string().describe("metadata.name") })
    .nullable()
    .describe("Set only for bundle events"),
  pullRequests: z.array(pullRequest).describe("Up to 100 pull requests included in the rollout, or removed by the rollback"),
  pullRequestsPending: pullRequestsPending.optional(),
  ...appDataSchema.partial().shape,
  harm: harmSchema.optional(),
});
export type EventData = z.infer<typeof eventDataSchema>;

/** The data that CEL filters and templates read: the event plus the annotations, which are sent only if a template uses them. */
export const filterDataSchema = eventDataSchema.extend({
  ...appDataSchema.shape,
  harm: harmSchema,
  stage,
  stages,
  production,
  installation: eventInstallationSchema,
  pullRequestsPending,
  gitRepo: eventDataSchema.shape.gitRepo
    .extend({
      project: z
        .string()
        .describe(
          "Azure DevOps or Bitbucket Data Center project, from the HTTPS or SSH URL; on other hosts, the last segment of owner. Omitted in format: event",
        ),
      annotations: z
        .record(z.string(), z.string())
        .describe(
          "Up to 10 metadata.annotations of at most 200 characters, accessed like labels. Excludes annotations from Kubernetes, Rancher and other tools. Omitted in format: event",
        ),
    })
    .describe(eventDataSchema.shape.gitRepo.description ?? ""),
});
export type FilterData = z.infer<typeof filterDataSchema>;

/** The data that a template reads: the documented object, plus the envelope fields of `format: event`. */
export const templateContextSchema = filterDataSchema.extend({
  timestamp: eventTimeSchema,
  stream: z.string().describe("Stream name, also sent in the signalman-stream header"),
  sequence: z
    .number()
    .int()
    .describe("Increases by one with each message in a stream; also sent in the signalman-sequence header"),
  brief: briefSchema,
  boardUrl: z
    .string()
    .describe(
      'Board URL of the app, or of the GitRepo if there is no single app. "" if the board has no URL or no matching history',
    ),
  channel: z.string().describe('Rendered value of webhook.channel; "" if unset'),
  mentions: z
    .array(
      z.strictObject({
        login: z.string().describe("Author's username on the git host"),
        id: z.string().describe("Author's chat user ID"),
      }),
    )
    .describe(
      "Up to 10 distinct authors of pullRequests and pushed commits who are listed in webhook.mentions. For an unlisted bot, the user who merged. Empty if the failure predates their changes or results from a manual change",
    ),
  mentionGroup: z.string().describe('webhook.mentionGroup for failures not caused by a manual change; otherwise ""'),
});
export type TemplateContext = z.infer<typeof templateContextSchema>;

/** The fields that are equal in all messages of a stream. Only these may be used in the name of a status. */
export const streamDataSchema = z.strictObject({
  gitRepo: eventDataSchema.shape.gitRepo.pick({ namespace: true, name: true }),
  target: eventTargetSchema,
});
export type StreamData = z.infer<typeof streamDataSchema>;

/** The data for the template of a commit status's description: the usual context plus `status`. */
export const statusContextSchema = templateContextSchema.extend({
  status: z
    .strictObject({
      state: z.enum(["pending", "success", "failure", "error"]).describe("State of the commit status on GitHub"),
      description: z.string().describe("Default description, used if there is no template"),
    })
    .describe("The commit status"),
});
export type StatusTemplateContext = z.infer<typeof statusContextSchema>;
