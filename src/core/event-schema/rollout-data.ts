import { z } from "zod";
import { changesSchema } from "./changes-data.ts";
import { eventTimeSchema } from "./shared-data.ts";

const clusterNames = (which: string) => z.array(z.string()).describe(`Names of the first 3 clusters that ${which}, sorted`);

export const eventClustersSchema = z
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
  sinceTime: eventTimeSchema,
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

/** `rollout` of the documented event. */
export const eventRolloutSchema = z
  .strictObject({
    phase: z.enum(["deploying", "ready", "failed", "removed"]).describe("State of the rollout"),
    applied: z.boolean().describe("Whether Fleet has applied the commit's bundles to the management cluster"),
    changed: z
      .boolean()
      .describe("Whether the rollout changes anything on a cluster; false if the commit does not affect this GitRepo's paths"),
    changes: changesSchema,
    startedTime: eventTimeSchema,
    generation: z.number().int().describe("The GitRepo's metadata.generation"),
    forceSyncGeneration: z.number().int().describe("The GitRepo's spec.forceSyncGeneration"),
    bundles: z.number().int().describe("Number of bundles in the commit"),
    clusters: eventClustersSchema,
    waitingFor: z.array(waitingFor).describe("Up to 3 reasons why the rollout is not ready, most important first"),
    workloadUrl: z
      .string()
      .optional()
      .describe("Rancher URL of the workload that is not ready. Omitted if there is none, or if no Rancher URL is configured"),
    failure,
  })
  .describe("One attempt to deploy the commit to the clusters in the stage");
