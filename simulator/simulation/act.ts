import type { Dice } from "./dice.ts";

/** The acts of users and of the world, with their relative frequency. */
const weights = {
  push: 22,
  pushTwice: 8,
  pushBad: 8,
  pushSame: 3,
  merge: 14,
  revert: 4,
  octopus: 3,
  crissCross: 3,
  pin: 6,
  pinTag: 2,
  moveTag: 3,
  unpin: 6,
  pushRelease: 3,
  switchBranch: 3,
  forcePush: 4,
  forceSync: 2,
  lateHook: 3,
  hook: 4,
  clusterOffline: 3,
  clusterOnline: 4,
  illness: 3,
  health: 3,
  removeGitRepo: 2,
  addGitRepo: 3,
  pauseGitRepo: 3,
  unpauseGitRepo: 4,
  muteGitRepo: 3,
  unmuteGitRepo: 4,
  suspend: 2,
  resume: 4,
  removeNotification: 1,
  addNotification: 2,
  kill: 4,
  deleteDelivery: 4,
  uninstall: 1,
  install: 2,
  rotateSecret: 1,
  removeSecret: 1,
  restoreSecret: 2,
  closeReceiver: 1,
  openReceiver: 2,
} as const;

/** Acts on clusters, if the Notification has targets. */
const clusterWeights = { joinCluster: 6, leaveCluster: 4, moveCluster: 10 } as const;

/**
 * Weights for worlds with cluster events: more clusters go offline, and the Notification is suspended or deleted more often. Half
 * of the `clusterOffline` acts are followed by a pause (`silenceMs`) in which the event can be reported.
 */
const offlineWeights = {
  clusterOffline: 50,
  clusterOnline: 25,
  suspend: 8,
  resume: 10,
  removeNotification: 4,
  addNotification: 6,
} as const;
const silenceMs: readonly [leastMs: number, mostMs: number] = [2_600_000, 4_500_000];

/** Acts in worlds with a staged rollout. As in real repositories, most of their commits change only values. */
const stagedWeights = { pushOptions: 90, pushBadOptions: 70 } as const;

/** Acts on the Lease, if there is one. */
const leaseWeights = { deleteLease: 8, stealLease: 4 } as const;

/** Acts on the second Notification, if there is one. */
const teamWeights = { changeTeam: 8, suspendTeam: 4, resumeTeam: 5, removeTeam: 3, addTeam: 5 } as const;

/** Acts on single destinations, in stories that change them. */
const destinationWeights = {
  changeContext: 30,
  removeDestination: 20,
  returnDestination: 30,
  rewriteWebhook: 20,
  changeTiming: 5,
} as const;

/** Acts in worlds that point GitRepos to other repositories. */
const repositoryWeights = { changeRepository: 40 } as const;

/** Acts in worlds with shards. */
const shardWeights = { moveGitRepo: 40 } as const;

export type ActKind =
  | keyof typeof shardWeights
  | keyof typeof repositoryWeights
  | keyof typeof weights
  | keyof typeof stagedWeights
  | "outage"
  | "questionOutage"
  | "pushRefused"
  | keyof typeof clusterWeights
  | keyof typeof leaseWeights
  | keyof typeof teamWeights
  | keyof typeof destinationWeights;

/** Acts that may cause a deployment to a cluster without a commit. */
export const redeploying: ReadonlySet<ActKind> = new Set<ActKind>(["forceSync", "lateHook", "joinCluster", "moveCluster"]);

/** One act of a story. Each has its own `seed`, so that removing one act does not change the others. */
export interface Act {
  readonly atMs: number;
  readonly kind: ActKind;
  readonly seed: number;
}

/** The settings that decide a story's acts, together with its dice. */
export interface StoryKind {
  readonly startMs: number;
  readonly count: number;
  readonly isDivided: boolean;
  readonly isStaged: boolean;
  readonly hasClusterNews: boolean;
  /** Two replicas run, with leader election. */
  readonly isElected: boolean;
  readonly hasTeam: boolean;
  readonly changesDestinations: boolean;
  readonly changesRepositories: boolean;
  readonly hasShards: boolean;
}

/** Pauses between acts: the next act comes during a Job's clone, during a rollout, or after the rollout. */
const pausesMs: readonly (readonly [leastMs: number, mostMs: number])[] = [
  [50, 3_000],
  [3_000, 15_000],
  [15_000, 100_000],
];

/** A random story of `count` acts, with pauses in which a rollout may or may not finish. */
export function randomStory(dice: Dice, { startMs, count, ...has }: StoryKind): readonly Act[] {
  const likely = {
    ...weights,
    ...(has.isDivided ? clusterWeights : {}),
    ...(has.isStaged ? stagedWeights : {}),
    ...(has.hasShards ? shardWeights : {}),
    ...(has.changesRepositories ? repositoryWeights : {}),
    ...(has.isElected ? leaseWeights : {}),
    ...(has.hasTeam ? teamWeights : {}),
    ...(has.changesDestinations ? destinationWeights : {}),
    ...(has.hasClusterNews ? offlineWeights : {}),
  };
  let atMs = startMs;
  let isSilent = false;
  return Array.from({ length: count }, (_, index) => {
    atMs += dice.between(...(isSilent ? silenceMs : dice.pick(pausesMs)));
    const kind = dice.weighted<ActKind>(likely as Readonly<Record<ActKind, number>>);
    isSilent = has.hasClusterNews && kind === "clusterOffline" && dice.chance(0.5);
    return { atMs, kind, seed: dice.fork(`act ${index}`).seed };
  });
}
