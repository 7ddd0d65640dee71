import { z } from "zod";
import { appDataSchema, harmSchema } from "./app-data.ts";
import { briefSchema } from "./brief-data.ts";
import { changesSchema } from "./changes-data.ts";
import { eventTypes } from "./event-types.ts";

const time = z.string().describe("ISO 8601, UTC: 2026-11-23T12:00:00.000Z");
const sha = z.string().describe("Full commit SHA");
const clusterNames = (which: string) => z.array(z.string()).describe(`Names of the first 3 clusters that ${which}, sorted`);

const stage = z.string().describe('Stage name (the last, if there are several). If unknown, "" (omitted in format: event)');
const stages = z.array(z.string()).describe("Stages affected by the event, in order. `when` is evaluated for each stage");
const production = z.boolean().describe("False only if all affected stages are known to be pre-production");

const clusters = z
  .strictObject({
    total: z
      .number()
      .int()
      .describe("Number of clusters in the stage for this GitRepo: the sum of ready, updating, failed, offline and paused"),
    ready: z.number().int().describe("Clusters where the commit is deployed and all bundles are ready"),
    updating: z.number().int().describe("Clusters that are still deploying, or waiting for a dependency or a schedule"),
    failed: z.number().int().describe("Clusters that failed"),
    offline: z.number().int().describe("Clusters where the commit is not ready and the agent is offline or has never checked in"),
    paused: z.number().int().describe("Clusters that remain on an earlier commit because deployment is paused"),
    updatingNames: clusterNames("are updating"),
    failedNames: clusterNames("failed"),
    offlineNames: clusterNames("are offline"),
    pausedNames: clusterNames("are paused"),
  })
  .describe("The number of clusters in each state");

const waitingFor = z.strictObject({
  code: z.string().describe("Reason code: JobUnfinished, BundleCommit, NotReady, Offline, …"),
  bundle: z.string().describe('Affected bundle, or ""'),
  cluster: z.string().describe('Affected cluster, or ""'),
  message: z.string().describe('Fleet\'s message (shortened, untrusted), or ""'),
  sinceTime: time,
});

const clusterFailure = z.strictObject({
  cluster: z.string().describe("Display name of the cluster"),
  bundle: z.string().describe("Bundle that failed"),
  message: z.string().describe("Fleet's error message (shortened, untrusted)"),
});

const failure = z
  .strictObject({
    kind: z
      .enum(["job", "accepted", "bundle", "cluster", "deadline", "repository"])
      .describe(
        "Source of the failure: Fleet's Job (job), the GitRepo spec (accepted), a bundle, a cluster, a missed deadline, or Fleet's polling (repository)",
      ),
    message: z.string().describe("Cause of the failure, from Fleet's message (shortened, untrusted)"),
    standingSinceTime: z
      .string()
      .describe('Start time (ISO 8601) of the failure, if it predates this commit or the commit changed nothing; otherwise ""'),
    causeCommit: z.string().describe('If standingSinceTime is set, the last commit that changed what is failing; "" if unknown'),
    clusters: z.array(clusterFailure).describe("First few failed clusters. rollout.clusters.failed is the total"),
  })
  .nullable()
  .describe('Set if rollout.phase is "failed"');

const rollout = z
  .strictObject({
    phase: z.enum(["deploying", "ready", "failed", "removed"]).describe("State of the rollout"),
    applied: z.boolean().describe("Whether Fleet has applied the commit's bundles to the management cluster"),
    changed: z
      .boolean()
      .describe("Whether the rollout changes anything on a cluster; false if the commit does not affect this GitRepo's paths"),
    changes: changesSchema,
    startedTime: time,
    generation: z.number().int().describe("The GitRepo's metadata.generation"),
    forceSyncGeneration: z.number().int().describe("The GitRepo's spec.forceSyncGeneration"),
    bundles: z.number().int().describe("Number of bundles in the commit"),
    clusters,
    waitingFor: z.array(waitingFor).describe("Up to 3 reasons why the rollout is not ready, most important first"),
    workloadUrl: z
      .string()
      .optional()
      .describe("Rancher URL of the workload that is not ready. Omitted if there is none, or if no Rancher URL is configured"),
    failure,
  })
  .describe("One attempt to deploy the commit to the clusters in the stage");

const pullRequest = z.strictObject({
  number: z.number().int().describe("Pull request number"),
  title: z.string().describe("Pull request title (untrusted)"),
  url: z.string().describe("Pull request URL"),
  headSha: sha,
  mergeCommit: z.string().describe("Commit that merged the pull request"),
  author: z.string().describe('Author\'s username; "" if unknown'),
});

const pullRequestsPending = z
  .boolean()
  .describe(
    "True if the git host has not returned the pull requests yet. A later GitRepoReady lists them; app events are not resent. Omitted in format: event if false",
  );

const installation = z.string().describe('Installation name (SIGNALMAN_NAME); "" if unset');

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
  rollout,
  target: z
    .strictObject({ name: z.string().describe('Target name; "" for clusters that match no target') })
    .describe("The stage, as defined in the Notification's targets"),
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
  installation,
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
  timestamp: time,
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
  target: eventDataSchema.shape.target,
});
export type StreamData = z.infer<typeof streamDataSchema>;

/** The data for the template of a pull request's comment: not an event, but the latest row of each stream that shares it. */
export const commentDataSchema = z.strictObject({
  installation,
  pullRequest: z.strictObject({
    number: z.number().int().describe("Pull request number"),
    title: z.string().describe("Pull request title (untrusted)"),
  }),
  rows: z
    .array(
      z.strictObject({
        gitRepo: z.string().describe("namespace/name"),
        target: eventDataSchema.shape.target.shape.name,
        state: z
          .enum(["deployed", "inProgress", "failed", "rolledBack", "rewritten", "removed", "reverted", "replaced", "unconfirmed"])
          .describe("State of the pull request in this GitRepo and stage"),
        label: z.string().describe("The state as display text: ✅ Deployed"),
        commit: z.string().describe("Deployed or deploying commit that contains the pull request"),
        rolledBackTo: z.string().describe('Currently deployed commit, if it no longer contains the pull request; otherwise ""'),
        ready: clusters.shape.ready,
        total: z.number().int().describe("Clusters in the stage for this GitRepo"),
        offline: clusters.shape.offline,
        failed: clusters.shape.failed,
        failedNames: clusters.shape.failedNames,
        failureMessage: z.string().describe('Fleet\'s error message (shortened, untrusted); "" if nothing failed'),
        changed: z.boolean().describe("False if the commit changes nothing in this GitRepo"),
        changes: changesSchema.describe(
          "Bundle changes in the pull request's rollout; null if unknown, or if the row shows a later commit",
        ),
        updatedTime: time,
      }),
    )
    .describe(
      "One row per GitRepo and stage that contains the pull request, sorted by the Notification's stage order, then by name",
    ),
});
export type CommentData = z.infer<typeof commentDataSchema>;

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
