import { outcomesOf, type RolloutStrategy } from "../world/fleet-content.ts";
import {
  badOutcome,
  changeRepository,
  crissCross,
  forcePush,
  merge,
  moveTag,
  octopus,
  pinTag,
  push,
  pushOptions,
  pushRelease,
  revert,
  type Scene,
  switchBranch,
} from "./git-acts.ts";
import { joinCluster, leaveCluster, moveCluster } from "./cluster-acts.ts";
import { type Act, type ActKind, redeploying } from "./act.ts";
import { changeContext, changeTiming, removeDestination, returnDestination, rewriteWebhook } from "./destination-acts.ts";
import { Dice } from "./dice.ts";
import { addNotification, changeTeam, removeNotification, suspend } from "./notification-acts.ts";
import { beginOutage, beginQuestionOutage } from "./outage-acts.ts";
import { muteGitRepo } from "./mute-git-repo.ts";
import { pauseGitRepo } from "./pause-git-repo.ts";
import { dealt, moveGitRepo, shardLabels } from "./shard-acts.ts";
import type { RepositoryTruth } from "./repository-truth.ts";
import { namespace } from "./simulated-notification.ts";
import type { GitRepoOfWorld, SimulatedWorld } from "./simulated-world.ts";

/** An agent reports a change that it applied within this time (`agentReport` in fleet-timings.ts). */
const reportedMs = 500;

/** Performs one act of a story. An act that is impossible now, for example on a deleted GitRepo, is skipped. */
export function perform(world: SimulatedWorld, { kind, seed }: Act): void {
  const dice = new Dice(seed);
  const gitRepo = dice.pick(world.gitRepos);
  if (redeploying.has(kind)) world.truth.redeployedMs.push(world.nowMs);
  acts[kind]({ world, dice, gitRepo, repository: gitRepo.repository });
  world.lookAtTruth();
}

/** The first commit of each repository. Later commits keep its `rollout`. */
export function firstCommits(world: SimulatedWorld, dice: Dice, rollout?: RolloutStrategy): void {
  for (const repository of world.repositories) {
    push({ world, dice, repository }, { outcome: { kind: "ok" }, from: [], fleetYaml: rollout === undefined ? {} : { rollout } });
  }
}

const acts: Readonly<Record<ActKind, (scene: Scene) => void>> = {
  push: (scene) => push(scene, { outcome: { kind: "ok" } }),
  pushTwice: (scene) => pushTwice(scene),
  pushBad: (scene) => push(scene, { outcome: badOutcome(scene.dice) }),
  pushRefused: (scene) => push(scene, { outcome: { kind: "applyFails", message: "it is refused" } }),
  pushOptions: (scene) => pushOptions(scene, { kind: "ok" }),
  pushBadOptions: (scene) => pushOptions(scene, badOutcome(scene.dice)),
  pushSame: (scene) => push(scene, { outcome: null }),
  merge: (scene) => merge(scene),
  revert: (scene) => revert(scene),
  octopus: (scene) => octopus(scene),
  crissCross: (scene) => crissCross(scene),
  forcePush: (scene) => forcePush(scene),
  pin({ world, dice, gitRepo, repository }) {
    if (!gitRepo.isThere) return;
    const older = [...repository.commits.keys()].slice(-8);
    Object.assign(gitRepo, { revision: dice.pick(older), movedMs: world.nowMs });
    world.tell(`${gitRepo.name} is pinned to ${gitRepo.revision}`);
    world.fleet.setRevision(gitRepo.name, gitRepo.revision);
  },
  pinTag: (scene) => pinTag(scene),
  moveTag: (scene) => moveTag(scene),
  pushRelease: (scene) => pushRelease(scene),
  switchBranch: (scene) => switchBranch(scene),
  changeRepository: (scene) => changeRepository(scene),
  unpin({ world, gitRepo }) {
    if (!gitRepo.isThere || gitRepo.revision === "") return;
    Object.assign(gitRepo, { revision: "", movedMs: world.nowMs });
    world.tell(`${gitRepo.name} follows its branch again`);
    world.fleet.setRevision(gitRepo.name, "");
  },
  forceSync({ world, gitRepo }) {
    if (!gitRepo.isThere) return;
    world.tell(`${gitRepo.name}: forceSync`);
    world.fleet.forceSync(gitRepo.name);
  },
  lateHook({ world, dice, gitRepo, repository }) {
    if (!gitRepo.isThere) return;
    const sha = dice.pick([...repository.commits.keys()]);
    world.tell(`${gitRepo.name}: a webhook of ${sha} arrives late`);
    world.fleet.webhook(gitRepo.name, sha);
  },
  hook({ world, gitRepo, repository }) {
    if (gitRepo.isThere) world.fleet.webhook(gitRepo.name, repository.wanted(gitRepo));
  },
  clusterOffline: ({ world, dice }) => setOnline(world, dice, false),
  clusterOnline: ({ world, dice }) => setOnline(world, dice, true),
  joinCluster: (scene) => joinCluster(scene),
  leaveCluster: (scene) => leaveCluster(scene),
  moveCluster: (scene) => moveCluster(scene),
  illness: (scene) => setLive(scene, { isHealthy: false }),
  health: (scene) => heal(scene.world, scene.gitRepo),
  removeGitRepo({ world, gitRepo }) {
    if (!gitRepo.isThere) return;
    gitRepo.isThere = false;
    gitRepo.absences.push({ fromMs: world.nowMs, toMs: Infinity });
    world.isDisturbed = true;
    world.tell(`${gitRepo.name} is deleted`);
    world.fleet.removeGitRepo(gitRepo.name);
  },
  addGitRepo: ({ world, gitRepo }) => addGitRepo(world, gitRepo),
  pauseGitRepo: ({ world, gitRepo }) => pauseGitRepo(world, gitRepo, true),
  unpauseGitRepo: ({ world, gitRepo }) => pauseGitRepo(world, gitRepo, false),
  muteGitRepo: ({ world, gitRepo }) => muteGitRepo(world, gitRepo, true),
  unmuteGitRepo: ({ world, gitRepo }) => muteGitRepo(world, gitRepo, false),
  moveGitRepo: (scene) => moveGitRepo(scene),
  suspend: ({ world }) => suspend(world, world.notification, true),
  resume: ({ world }) => suspend(world, world.notification, false),
  removeNotification: ({ world }) => removeNotification(world, world.notification),
  addNotification: ({ world }) => addNotification(world, world.notification),
  changeTeam: (scene) => changeTeam(scene),
  suspendTeam: ({ world }) => suspend(world, world.team, true),
  resumeTeam: ({ world }) => suspend(world, world.team, false),
  removeTeam: ({ world }) => removeNotification(world, world.team),
  addTeam: ({ world }) => addNotification(world, world.team),
  changeContext: (scene) => changeContext(scene),
  removeDestination: (scene) => removeDestination(scene),
  returnDestination: (scene) => returnDestination(scene),
  changeTiming: (scene) => changeTiming(scene),
  rewriteWebhook: (scene) => rewriteWebhook(scene),
  deleteDelivery({ world, dice }) {
    const names = [...world.deliveries.documents.keys()];
    // With several shards, a shard that takes over in the meantime would find no Delivery. The guarantees do not cover that case.
    if (names.length === 0 || world.shards.length > 1) return;
    const name = dice.pick(names);
    world.tell(`the Delivery ${name} is deleted by hand`);
    world.deliveries.delete(name, { isKept: true });
  },
  kill: ({ world, dice }) => (dice.chance(0.5) ? world.kill("by the story") : world.stop()),
  outage: (scene) => beginOutage(scene),
  questionOutage: (scene) => beginQuestionOutage(scene),
  uninstall: ({ world }) => setInstalled(world, { isInstalled: false, isTold: false }),
  install: ({ world, dice }) => setInstalled(world, { isInstalled: true, isTold: dice.chance(0.5) }),
  rotateSecret({ world }) {
    world.access.rotate();
    world.tell("the receiver's token is another one, and so is the Secret");
  },
  removeSecret({ world }) {
    world.access.secret = "";
    world.tell("the Secret is deleted");
  },
  restoreSecret: ({ world }) => restoreSecret(world),
  closeReceiver: ({ world }) => setReceiver(world, { isGone: true }),
  openReceiver: ({ world }) => setReceiver(world, { isGone: false }),
  deleteLease({ world }) {
    if (world.lease.remove(world.nowMs)) world.tell("the Lease is deleted by hand");
  },
  stealLease({ world }) {
    if (world.lease.nameHolder("somebody")) world.tell("the Lease is edited by hand: somebody else holds it");
  },
};

/** Adds a GitRepo, unless it exists or is still being deleted. */
export function addGitRepo(world: SimulatedWorld, gitRepo: GitRepoOfWorld): void {
  if (gitRepo.isThere || isGoing(world, gitRepo)) return;
  gitRepo.isThere = true;
  const absence = gitRepo.absences.at(-1);
  if (absence !== undefined) absence.toMs = world.nowMs;
  const pause = gitRepo.pauses?.at(-1);
  if (pause !== undefined) pause.toMs = Math.min(pause.toMs, world.nowMs);
  Object.assign(gitRepo, { revision: "", branch: "main", movedMs: world.nowMs, addedMs: world.nowMs });
  world.tell(`${gitRepo.name} is added`);
  const labels = shardLabels(dealt(world, gitRepo));
  const { pollingIntervalMs } = world;
  world.fleet.addGitRepo({ namespace, name: gitRepo.name, repo: gitRepo.repository.url, labels, pollingIntervalMs });
  // The annotation was deleted with the previous GitRepo.
  muteGitRepo(world, gitRepo, false);
}

/** Fleet gets a webhook for the first push. The second push comes while the Job starts, so the Job clones that commit. */
function pushTwice(scene: Scene): void {
  const { world, dice, repository } = scene;
  push(scene, { outcome: { kind: "ok" } });
  for (const gitRepo of world.gitRepos)
    if (gitRepo.isThere && gitRepo.repository === repository) world.fleet.webhook(gitRepo.name, repository.head);
  world.clock.wakeAt(world.nowMs + dice.between(200, 2_500), () => push(scene, { outcome: { kind: "ok" } }));
}

/** Fixes everything that users can fix, so that the final state depends only on the last commit. */
export function putRight(world: SimulatedWorld): void {
  for (const cluster of world.fleet.clusterNames) goOnline(world, cluster);
  putRightAround(world);
}

/** Like `putRight`, but offline clusters stay offline. */
export function putRightAround(world: SimulatedWorld): void {
  for (const gitRepo of world.gitRepos) heal(world, gitRepo);
  for (const gitRepo of world.gitRepos) muteGitRepo(world, gitRepo, false);
  for (const gitRepo of world.gitRepos) pauseGitRepo(world, gitRepo, false);
  for (const notification of world.notifications) suspend(world, notification, false);
  setInstalled(world, { isInstalled: true, isTold: false });
  restoreSecret(world);
  setReceiver(world, { isGone: false });
  world.lookAtTruth();
}

/**
 * Runs Fleet's periodic resync of all Bundles. Until then, a Bundle's status can be out of date (fleet-facts §1.6). A forced sync
 * moves the Bundles that were left in another shard.
 */
export function resync(world: SimulatedWorld): void {
  world.fleet.resync();
  if (world.shards.length > 1) for (const { isThere, name } of world.gitRepos) if (isThere) world.fleet.forceSync(name);
}

function isGoing(world: SimulatedWorld, { name }: GitRepoOfWorld): boolean {
  return world.fleet.gitRepoNames.includes(name);
}

/** `isTold`: whether GitHub's installation webhook is delivered. */
function setInstalled(world: SimulatedWorld, { isInstalled, isTold }: { isInstalled: boolean; isTold: boolean }): void {
  if (world.access.isInstalled === isInstalled) return;
  world.access.isInstalled = isInstalled;
  // While the App is uninstalled, GitHub cannot be queried about new commits.
  world.isDisturbed = true;
  world.tell(isInstalled ? "the App is installed again" : "the App is uninstalled");
  if (isTold) world.feed({ kind: "installed" });
}

function setReceiver(world: SimulatedWorld, { isGone }: { isGone: boolean }): void {
  if (world.access.isReceiverGone === isGone) return;
  world.access.isReceiverGone = isGone;
  world.tell(isGone ? "the receivers are gone (410)" : "the receivers are there again");
}

function restoreSecret(world: SimulatedWorld): void {
  if (world.access.secret !== "") return;
  world.access.restore();
  world.tell("the Secret is there again");
}

export function setOnline(world: SimulatedWorld, dice: Dice, isOnline: boolean): void {
  const cluster = dice.pick(world.fleet.clusterNames);
  if (isOnline) {
    goOnline(world, cluster);
    return;
  }
  // The product cannot detect a change that an agent has not seen or reported before it goes offline (docs/guarantees.md).
  if (world.nowMs - world.truth.lastMs < reportedMs) return;
  if (world.nowMs - world.hurtMs < 10_000 || world.repositories.some((it) => showsLate(it))) return;
  world.tell(`${cluster} is offline`);
  world.offline.add(cluster);
  world.fleet.setClusterOnline(cluster, false);
}

/** Manifests that cannot be made healthy. A `crashesSoon` container may not have crashed yet. */
const broken = /(neverReady|unhealthyLate|crashesSoon)/;

/** True if one of the newest commits looks healthy at first and fails later. */
function showsLate({ commits }: RepositoryTruth): boolean {
  const outcomes = [...commits.values()].slice(-3).flatMap(({ tree }) => outcomesOf(tree));
  return outcomes.some(({ kind }) => kind === "unhealthyLate" || kind === "crashesSoon");
}

function goOnline(world: SimulatedWorld, cluster: string): void {
  if (!world.offline.delete(cluster)) return;
  world.tell(`${cluster} is online`);
  world.fleet.setClusterOnline(cluster, true);
}

function setLive({ world, dice, gitRepo }: Scene, { isHealthy }: { isHealthy: boolean }): void {
  if (!gitRepo.isThere) return;
  const cluster = dice.pick(world.fleet.clusterNames);
  if (world.offline.has(cluster)) return;
  world.hurtMs = world.nowMs;
  const isIll = dice.chance(0.6);
  for (const path of world.fleet.runs(cluster, gitRepo.name).keys()) {
    world.tell(`${path} of ${gitRepo.name} is ${isIll ? "ill" : "changed by hand"} on ${cluster}`);
    if (isIll) world.fleet.setHealthy({ gitRepo: gitRepo.name, path, cluster }, isHealthy);
    else world.fleet.setWhole({ gitRepo: gitRepo.name, path, cluster }, false);
    return;
  }
}

/** Repairs bundles that became unhealthy or were changed by hand. A bundle that its own commit breaks stays broken. */
function heal(world: SimulatedWorld, gitRepo: GitRepoOfWorld): void {
  if (!gitRepo.isThere) return;
  for (const cluster of world.fleet.clusterNames) {
    for (const [path, live] of world.fleet.runs(cluster, gitRepo.name)) {
      const target = { gitRepo: gitRepo.name, path, cluster };
      if (!live.isHealthy && !broken.test(live.manifest)) world.fleet.setHealthy(target, true);
      if (!live.isWhole) world.fleet.setWhole(target, true);
    }
  }
}
