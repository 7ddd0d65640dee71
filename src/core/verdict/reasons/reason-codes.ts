/** Whose work ends a wait. */
type WaitOwner =
  | "person" // Someone has to push a commit, or change the GitRepo or the clusters.
  | "fleet" // Fleet's controllers, or the Job that they start.
  | "otherClusters" // The rolloutStrategy continues when enough other clusters are ready.
  | "settings" // A pause, a schedule, a dependency or Helm values: someone chose this wait.
  | "agent" // The cluster's agent, which has not reported on the work yet.
  | "release" // The Helm release or its resources, by the agent's own report.
  | "proof" // A poll or the git host has to confirm what already runs.
  | "time"; // Nothing is left but to stay healthy.

/** When a wait becomes a failure. */
type DeadlineKind =
  | "none" // Never. It is only reported.
  | "suspended" // Never, and the cluster's deadline restarts after it.
  | "grace" // When the grace for errors is over.
  | "cluster" // After `notReadyDeadline`, counted for each cluster (compute-verdict.ts).
  | "rollout"; // After `notReadyDeadline`, counted from the rollout's last progress (find-failure.ts).

interface ReasonTraits {
  /** The sentence after the deadline, if it differs from the usual sentence. */
  readonly overdue?: string;
  /** "shown": the code starts `ObjectHealth.errorMs`. "kept": a retry passes through this code, so an earlier error still counts. */
  readonly error?: "shown" | "kept";
  /** Set if the code proves that the agent has, or had, something to deploy. */
  readonly isWork?: true;
  /** Set if the code outlasts its deadline only while one of Fleet's controllers is down, whatever the commit has changed. */
  readonly isStall?: true;
}

/** `part`: the part of the rule that is violated (ready-rule.ts). */
type Row = readonly [
  part: "A" | "B" | "C" | "hold",
  work: WaitOwner,
  deadline: DeadlineKind,
  sentence: string,
  traits?: ReasonTraits,
];

/** The rows are ranked by importance to a reader: errors, waits that a person chose, work in progress, confirmations. */
const rows = {
  NoCommit: ["A", "person", "none", "Fleet has not seen a commit yet"],
  NotAccepted: ["A", "person", "grace", "Fleet rejected the GitRepo"],
  JobFailed: ["A", "person", "grace", "the Job that applies the commit failed"],
  BundleError: ["B", "person", "grace", "Fleet cannot render or target the bundle", { error: "shown" }],
  NotInstalled: ["C", "release", "grace", "Helm did not install the new content", { isWork: true }],
  ErrApplied: ["C", "release", "grace", "the agent cannot apply the new content", { error: "shown", isWork: true }],
  GenerationNotObserved: ["A", "fleet", "rollout", "Fleet has not processed the GitRepo's latest change", { isStall: true }],
  ForceSyncNotObserved: ["A", "fleet", "rollout", "Fleet has not picked up the forced sync", { isStall: true }],
  JobUnfinished: ["A", "fleet", "rollout", "the Job that applies the commit has not finished"],
  JobNotSeen: [
    "A",
    "proof",
    "rollout",
    "the Job that applies the commit was not observed to finish",
    { overdue: "Fleet has not created a Job for the commit", isStall: true },
  ],
  BranchAndRevision: [
    "A",
    "person",
    "none",
    "branch and revision are both set, so Fleet deploys the branch's head but labels it with the revision; set only one",
  ],
  NotReady: ["C", "release", "cluster", "resources are not ready", { isWork: true }],
  Modified: ["C", "release", "grace", "live resources differ from the commit"],
  NoBundles: ["B", "fleet", "rollout", "the commit produced no bundles"],
  BundlesElsewhere: ["B", "person", "none", "the GitRepo's bundles remain in another shard until the next commit or forced sync"],
  AwaitingVersion: ["B", "fleet", "none", "Fleet's next poll must choose a version of the chart"],
  NoTargets: ["C", "person", "none", "no cluster matches the GitRepo"],
  // A dependency that does not exist does have a deadline (compute-verdict.ts).
  DependencyWait: ["C", "settings", "suspended", "waiting for a bundle that it depends on"],
  Paused: ["C", "settings", "suspended", "paused: the cluster keeps its current content"],
  OffSchedule: ["C", "settings", "suspended", "outside the cluster's schedule"],
  WaitingForValues: ["C", "settings", "suspended", "waiting for Helm values"],
  Offline: ["C", "agent", "suspended", "its agent is offline"],
  WaitApplied: [
    "C",
    "agent",
    "cluster",
    "the agent has not applied the new content",
    { overdue: "see fleet-agent's log: the change is not applied", error: "kept", isWork: true },
  ],
  AwaitingAgent: [
    "C",
    "agent",
    "cluster",
    "the agent has not reported since it received the new content",
    { overdue: "the agent has not reported on the new content", isWork: true },
  ],
  NotMonitored: ["C", "release", "cluster", "the agent is not reporting the status of the resources"],
  ClusterMissing: ["C", "fleet", "rollout", "a cluster has no BundleDeployment yet"],
  OutOfSync: [
    "C",
    "otherClusters",
    "rollout",
    "Fleet is holding back the new content from the cluster",
    { overdue: "the rolloutStrategy is holding back the change", error: "kept", isWork: true },
  ],
  ContentNotCurrent: [
    "C",
    "otherClusters",
    "rollout",
    "Fleet has not sent the new content or options to the cluster",
    { overdue: "Fleet has not sent the change to the cluster" },
  ],
  BundleCommit: ["B", "fleet", "rollout", "the bundle is still on a different commit", { isStall: true }],
  BundleNotObserved: ["B", "fleet", "rollout", "Fleet has not processed the bundle", { error: "kept", isStall: true }],
  BundlePartitions: [
    "C",
    "otherClusters",
    "suspended",
    "Fleet has stopped at a partition and does not show whether the commit changes this cluster",
  ],
  BundleDeleting: ["B", "fleet", "rollout", "the bundle is still being deleted"],
  ClusterCommit: ["C", "fleet", "rollout", "the cluster's BundleDeployment is still on a different commit", { isStall: true }],
  AwaitingPoll: ["A", "proof", "none", "waiting for the next poll of the branch to confirm the commit"],
  AwaitingBranchHead: ["A", "proof", "none", "waiting for the git host to confirm that the commit is the head of the branch"],
  Settling: ["hold", "time", "none", "everything is ready; waiting for the settle time to pass"],
} as const satisfies Record<string, Row>;

/** Why a rollout is not ready. Users see these codes, so they stay as they are. */
export type ReasonCode = keyof typeof rows;

function toReasonInfo([part, work, deadline, sentence, traits]: Row, rank: number) {
  return { rank, part, work, deadline, sentence, overdue: sentence, ...traits };
}

/** All that depends on a reason's code alone. A smaller `rank` is more important. */
export const reasonCodes = Object.fromEntries(
  Object.entries(rows).map(([code, row], rank) => [code, toReasonInfo(row, rank)]),
) as Readonly<Record<ReasonCode, ReturnType<typeof toReasonInfo>>>;

/** True for the reasons that remain when every cluster has the commit, and the success only needs to be confirmed. */
export function isConfirmation({ code }: { readonly code: ReasonCode }): boolean {
  return reasonCodes[code].work === "proof" || reasonCodes[code].work === "time";
}

export function isMissingDependency({ code, message }: { readonly code: ReasonCode | null; readonly message: string }): boolean {
  return code === "DependencyWait" && message.includes("no bundles matching labels");
}

/** True for the errors that keep Fleet from applying a commit at all, also while their grace period lasts. */
export function blocksCommit({ code }: { readonly code: ReasonCode }): boolean {
  return reasonCodes[code].part === "A" && reasonCodes[code].deadline === "grace";
}
