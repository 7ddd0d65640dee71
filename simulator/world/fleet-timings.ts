import type { Duration } from "./agenda.ts";

/** How long each thing takes in a simulated Fleet; milliseconds. */
export interface FleetTimings {
  /** An object changes → its controller reconciles it. */
  readonly reconcile: Duration;
  /** From a Job's creation to the GitRepo's status that names its commit (fleet-facts §1.1, step 3: Job first, status second). */
  readonly jobToStatus: Duration;
  /** Job created → its pod is being created. */
  readonly jobStart: Duration;
  /** Pod being created → it runs. */
  readonly podStart: Duration;
  /** The pod runs → the repository is cloned. The Job misses any later commit. */
  readonly clone: Duration;
  /** Cloned → `fleet apply` has read the bundles and begins to write. */
  readonly apply: Duration;
  /** Between two writes in one pass: the bundles of a Job, or the BundleDeployments of a Bundle. */
  readonly betweenWrites: Duration;
  /** Each of the steps from the Job's last write to its final status and its deletion. */
  readonly jobEnd: Duration;
  /** An old Job was deleted → the new one is created. */
  readonly jobAgain: Duration;
  /** spec.deploymentID changed → the agent has applied the content. */
  readonly agentApply: Duration;
  /** The content is applied → the agent reports it. */
  readonly agentReport: Duration;
  /** A bundle's dependency is not ready → the agent checks again. */
  readonly dependencyRetry: Duration;
  /** A BundleDeployment is deleted → its content is removed from the cluster. */
  readonly agentUninstall: Duration;
  /** A change in health or drift → the agent detects it. */
  readonly agentNotices: Duration;
  /** A `crashesSoon` bundle became healthy → it fails. */
  readonly crash: Duration;
  /** The GitRepo's status lags behind its Bundles by this much (fleet-facts §1.1, step 8). */
  readonly gitRepoStatus: Duration;
  /** The random part of a polling interval, as a fraction of it. */
  readonly pollJitter: number;
  /** The fraction of polling intervals that have an extra poll, which times out. */
  readonly failedPolls: number;
  /** The fraction of forced syncs after which Fleet overwrites `status.updateGeneration` with its previous value. */
  readonly lostSyncs: number;
  /** How long Fleet waits for a webhook's commit that is not the branch's head. */
  readonly webhookPatience: Duration;
  /** An agent came back → it checks in for the first time (fleet-facts §2.4), and then at intervals. */
  readonly agentFirstCheckin: Duration;
  readonly agentCheckin: Duration;
  /** How long a deleted GitRepo remains after its bundles are gone. */
  readonly gitRepoGone: Duration;
}

/** As recorded (Fleet 0.16.1 on one machine, Jobs that pull no image). */
export const recordedTimings: FleetTimings = {
  reconcile: [8, 40],
  jobToStatus: [8, 60],
  jobStart: [15, 60],
  podStart: [1_550, 1_900],
  clone: [20, 60],
  apply: [50, 200],
  betweenWrites: [10, 220],
  jobEnd: [15, 150],
  jobAgain: 5_000,
  agentApply: [230, 800],
  agentReport: [15, 150],
  dependencyRetry: [30_000, 30_200],
  agentUninstall: [60, 250],
  agentNotices: [5_000, 5_200],
  crash: [20_000, 90_000],
  gitRepoStatus: [300, 3_000],
  pollJitter: 0.1,
  failedPolls: 0,
  lostSyncs: 0,
  webhookPatience: 30_000,
  agentFirstCheckin: 15_000,
  agentCheckin: 900_000,
  gitRepoGone: [100, 2_000],
};

/** About ten times faster, for the demo. Events have the same order and the same time windows, only shorter. */
export const fastTimings: FleetTimings = {
  ...recordedTimings,
  podStart: [150, 250],
  clone: [10, 30],
  apply: [50, 100],
  betweenWrites: [5, 60],
  jobAgain: 300,
  agentApply: [80, 250],
  agentReport: [15, 120],
  dependencyRetry: 3_000,
  agentNotices: [500, 600],
  gitRepoStatus: 300,
  agentFirstCheckin: 1_000,
  agentCheckin: 5_000,
  gitRepoGone: [50, 100],
};
