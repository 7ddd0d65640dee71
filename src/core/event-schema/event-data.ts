import { z } from "zod";
import { appDataSchema, harmSchema } from "./app-data.ts";
import { briefSchema } from "./brief-data.ts";
import { changesSchema } from "./changes-data.ts";
import { eventTypes } from "./event-types.ts";

const time = z.string().describe("ISO 8601, UTC: 2026-11-23T12:00:00.000Z");
const sha = z.string().describe("A commit's full SHA");
const names = (which: string) =>
  z.array(z.string()).describe(`Names of the first 3 clusters that ${which}, sorted; the matching count includes all`);

const stage = z
  .string()
  .describe(
    'The stage, as it is spelt; among several, the last. It is "" if none is known, and format: event then leaves it out',
  );
const stages = z.array(z.string()).describe("The stages that the event concerns, in their order. `when` sees one at a time");
const production = z.boolean().describe("False only if each of its stages is known to come before production");

const clusters = z
  .strictObject({
    total: z
      .number()
      .int()
      .describe("The stage's clusters for this GitRepo: the sum of ready, updating, failed, offline and paused"),
    ready: z.number().int().describe("Clusters that run the commit with all bundles ready"),
    updating: z.number().int().describe("Clusters that are still deploying, or waiting for a dependency or a schedule"),
    failed: z.number().int().describe("Clusters that failed"),
    offline: z
      .number()
      .int()
      .describe(
        "Clusters that are not ready with the commit, and whose agent has never checked in or has been silent for 3 check-in intervals (at least 45 min)",
      ),
    paused: z.number().int().describe("Clusters that keep an earlier commit because something is paused"),
    updatingNames: names("are updating"),
    failedNames: names("failed"),
    offlineNames: names("are offline"),
    pausedNames: names("are paused"),
  })
  .describe("The number of clusters in each state");

const waitingFor = z.strictObject({
  code: z.string().describe("The reason for the wait: JobUnfinished, BundleCommit, NotReady, Offline, …"),
  bundle: z.string().describe('The affected bundle; "" if none'),
  cluster: z.string().describe('The affected cluster; "" if none'),
  message: z.string().describe('Fleet\'s message, shortened and untrusted; "" if there is none'),
  sinceTime: time,
});

const clusterFailure = z.strictObject({
  cluster: z.string().describe("Display name of the cluster"),
  bundle: z.string().describe("The bundle that failed there"),
  message: z.string().describe("Fleet's error message, shortened and untrusted"),
});

const failure = z
  .strictObject({
    kind: z
      .enum(["job", "accepted", "bundle", "cluster", "deadline", "repository"])
      .describe(
        "The source of the failure: Fleet's Job (job), the GitRepo's spec (accepted), a bundle, a cluster, a missed deadline, or Fleet's polling (repository)",
      ),
    message: z.string().describe("The cause of the failure, from Fleet's message; shortened and untrusted"),
    standingSinceTime: z
      .string()
      .describe('If the failure began before this commit, or the commit changed nothing: when it began, in ISO 8601; else ""'),
    causeCommit: z.string().describe('With standingSinceTime, the commit that had last changed what fails; "" if none is known'),
    clusters: z.array(clusterFailure).describe("The first few clusters that failed; rollout.clusters.failed has the count"),
  })
  .nullable()
  .describe('Set if rollout.phase is "failed"');

const rollout = z
  .strictObject({
    phase: z.enum(["deploying", "ready", "failed", "removed"]).describe("The state of the rollout"),
    applied: z.boolean().describe("Fleet has applied the commit's bundles to the management cluster"),
    changed: z
      .boolean()
      .describe("The rollout changes something on a cluster; false for a commit that does not touch this GitRepo's paths"),
    changes: changesSchema,
    startedTime: time,
    generation: z.number().int().describe("The GitRepo's metadata.generation"),
    forceSyncGeneration: z.number().int().describe("The GitRepo's spec.forceSyncGeneration"),
    bundles: z.number().int().describe("How many bundles the commit has"),
    clusters,
    waitingFor: z.array(waitingFor).describe("The reasons why the rollout is not ready yet, the most important first; at most 3"),
    workloadUrl: z
      .string()
      .optional()
      .describe("The page in Rancher of the workload that is not ready. Absent without one, or without Rancher's address"),
    failure,
  })
  .describe("One attempt to bring the commit to the clusters of the stage");

const pullRequest = z.strictObject({
  number: z.number().int().describe("The pull request's number: 12 for #12"),
  title: z.string().describe("The pull request's title; untrusted"),
  url: z.string().describe("The URL of the pull request's page"),
  headSha: sha,
  mergeCommit: z.string().describe("The commit that merged the pull request"),
  author: z.string().describe('The login of the pull request\'s author; "" if unknown'),
});

const pullRequestsPending = z
  .boolean()
  .describe(
    "True if the git host has not named the pull requests yet. A later GitRepoReady lists them; an app event does not come again. format: event sends it only if it is true",
  );

const installation = z.string().describe('The name of the installation that reports (SIGNALMAN_NAME); "" if it has none');

/** The documented event. Templates and CEL read it, and `format: event` sends it as `data`. */
export const eventDataSchema = z.strictObject({
  type: z.enum(eventTypes).describe("The event"),
  installation: z
    .string()
    .optional()
    .describe('The name of the installation that reports (SIGNALMAN_NAME). Without one it is not sent, and templates read ""'),
  summary: z.string().describe("One line of plain text for a chat: `fleet-default/shop: 4f2a91c deployed to 40/40 clusters`"),
  gitRepo: z
    .strictObject({
      namespace: z.string().describe("metadata.namespace"),
      name: z.string().describe("metadata.name; for a HelmOp, helmop/NAME"),
      uid: z.string().describe("metadata.uid"),
      repo: z.string().describe("spec.repo as written, without credentials; for a HelmOp, its chart"),
      branch: z.string().describe('spec.branch; "" if unset'),
      revision: z.string().describe('spec.revision; "" if unset. For a HelmOp, the version in its spec, or "*"'),
      owner: z.string().describe('The repository\'s owner: acme in github.com/acme/shop; "" if spec.repo has no owner'),
      repository: z.string().describe("The repository's name: shop in github.com/acme/shop"),
      labels: z
        .record(z.string(), z.string())
        .describe('metadata.labels: labels.team, labels.[example.com/team]; in CEL labels["team"]. A missing label is empty'),
    })
    .describe("The GitRepo that the event is about. For cluster events, its fields are empty"),
  commit: z
    .string()
    .describe(
      'The commit that the event is about. For GitRepoRolledBack, the newer commit that was rolled back. For GitRepoBehind, the head that Fleet has not seen. For a HelmOp, the chart version. "" for cluster events',
    ),
  commitAuthor: z
    .string()
    .describe(
      'The name of the commit\'s author in git; "" if the git host was not asked (as for GitRepoDeploying) or did not give it',
    ),
  commitMessage: z.string().describe('The first line of the commit message; "" in the same cases as commitAuthor'),
  commitUrl: z.string().describe('The commit\'s page on its git host; "" if the kind of host is not known, and for a HelmOp'),
  compareUrl: z
    .string()
    .describe(
      'The page of the changes from lastDeployedCommit to commit; in a rollback, of those that are taken back. "" without commitUrl, or without a commit to compare with',
    ),
  previousCommit: z
    .string()
    .describe('The commit that this stream reported last; "" the first time. For GitRepoBehind, the commit that Fleet stays on'),
  lastDeployedCommit: z
    .string()
    .describe(
      'The last commit other than this one that was seen deployed to the stage, reported or not; "" if none is known, and for events that are not about a rollout',
    ),
  relation: z
    .enum(["first", "same", "ahead", "rolledBack", "diverged", "unknown"])
    .describe("The relation of commit to previousCommit in git history; unknown if Signalman could not find it out"),
  rolledBackTo: z.string().describe('For GitRepoRolledBack, the older commit that runs now; else ""'),
  rolledBackFrom: z
    .string()
    .describe('For events about the older commit during a rollback, the newer commit that was rolled back; else ""'),
  endsFailure: z
    .boolean()
    .describe("True if a failure is over: the commit recovered, another commit runs, or what failed is gone"),
  rollout,
  target: z
    .strictObject({ name: z.string().describe('The target\'s name; "" for the clusters that match no target') })
    .describe("The stage, as the Notification's targets name it"),
  stage: stage.optional(),
  stages: stages.optional(),
  production: production.optional(),
  cluster: z
    .strictObject({ namespace: z.string().describe("metadata.namespace"), name: z.string().describe("Display name") })
    .nullable()
    .describe("Set for cluster and bundle events, else null"),
  bundle: z
    .strictObject({ namespace: z.string().describe("metadata.namespace"), name: z.string().describe("metadata.name") })
    .nullable()
    .describe("Set for bundle events, else null"),
  pullRequests: z
    .array(pullRequest)
    .describe("The pull requests that came in with the rollout (or went away with a rollback); at most 100"),
  pullRequestsPending: pullRequestsPending.optional(),
  ...appDataSchema.partial().shape,
  harm: harmSchema.optional(),
});
export type EventData = z.infer<typeof eventDataSchema>;

/** The data that templates and CEL read: the event plus the annotations, which are sent only if a template names them. */
export const seenDataSchema = eventDataSchema.extend({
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
          "The project on Azure DevOps or Bitbucket Data Center, from an HTTPS or SSH address; elsewhere the last part of owner. format: event does not send it",
        ),
      annotations: z
        .record(z.string(), z.string())
        .describe(
          "Up to 10 metadata.annotations of at most 200 characters, read in the same way as labels. Those of Kubernetes, Rancher and other tools are left out. format: event sends no annotations",
        ),
    })
    .describe(eventDataSchema.shape.gitRepo.description ?? ""),
});
export type SeenData = z.infer<typeof seenDataSchema>;

/** The data that a template reads: the documented object, plus the envelope fields of `format: event`. */
export const templateContextSchema = seenDataSchema.extend({
  timestamp: time,
  stream: z.string().describe("The stream's name, also sent in the header signalman-stream"),
  sequence: z.number().int().describe("Grows by one with each message of a stream; also sent in the header signalman-sequence"),
  brief: briefSchema,
  boardUrl: z
    .string()
    .describe(
      'The app\'s page on the board; for several apps or none, that of the GitRepo. "" if the board has no address or no history of it',
    ),
  channel: z.string().describe('The result of webhook.channel; "" if that is not set'),
  mentions: z
    .array(
      z.strictObject({
        login: z.string().describe("The author's login on the git host"),
        id: z.string().describe("The author's id in the chat"),
      }),
    )
    .describe(
      "The authors of pullRequests and of pushed commits that webhook.mentions lists, each once, and for an unlisted bot whoever merged; at most 10. Empty if the failure is older than their changes, or is a change by hand",
    ),
  mentionGroup: z.string().describe('webhook.mentionGroup, for a failure that is no change by hand; else ""'),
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
    number: z.number().int().describe("The pull request's number: 12 for #12"),
    title: z.string().describe("The pull request's title; untrusted"),
  }),
  rows: z
    .array(
      z.strictObject({
        gitRepo: z.string().describe("namespace/name"),
        target: eventDataSchema.shape.target.shape.name,
        state: z
          .enum(["deployed", "inProgress", "failed", "rolledBack", "rewritten", "removed", "reverted", "replaced", "unconfirmed"])
          .describe("The pull request's state in this GitRepo and stage"),
        label: z.string().describe("The state as display text: ✅ Deployed"),
        commit: z.string().describe("The commit that Fleet deployed or tries to deploy; it contains the pull request"),
        rolledBackTo: z.string().describe('The commit that runs now, if it no longer contains the pull request; else ""'),
        ready: clusters.shape.ready,
        total: z.number().int().describe("Clusters that the stage has for the GitRepo"),
        offline: clusters.shape.offline,
        failed: clusters.shape.failed,
        failedNames: clusters.shape.failedNames,
        failureMessage: z.string().describe('Fleet\'s error message, shortened and untrusted; "" if nothing failed'),
        changed: z.boolean().describe("False if the commit changes nothing in this GitRepo"),
        changes: changesSchema.describe(
          "What the pull request's rollout does to the bundles; null if that is not known, or the row is of a later commit",
        ),
        updatedTime: time,
      }),
    )
    .describe(
      "One row for each GitRepo and stage that contains the pull request: stages in the Notification's order, then by name",
    ),
});
export type CommentData = z.infer<typeof commentDataSchema>;

/** The data for the template of a commit status's description: the usual context plus `status`. */
export const statusContextSchema = templateContextSchema.extend({
  status: z
    .strictObject({
      state: z.enum(["pending", "success", "failure", "error"]).describe("The state of the commit status on GitHub"),
      description: z.string().describe("The default description, which is used if there is no template"),
    })
    .describe("The commit status"),
});
export type StatusTemplateContext = z.infer<typeof statusContextSchema>;
