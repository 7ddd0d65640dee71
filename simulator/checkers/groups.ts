import type { Status } from "../simulation/ledger.ts";
import type { GitRepoOfWorld } from "../simulation/world-setting.ts";
import { groupContext, isOfGroup } from "./contexts.ts";
import { type FinalState, finalStates } from "./final-state.ts";
import type { ObservedWorld } from "./observed-world.ts";
import { claimOf, held } from "./truth.ts";
import type { Checker, Violation } from "./violation.ts";

/** The maximum time until the product detects that a GitRepo was created, deleted, or follows another branch or revision. */
const unknownMs = 25_000;

/**
 * Checks the group status of a repository's GitRepos. A success must be true of every member. Once the world has settled, the
 * status must show the true state of the commit that they follow, and no other commit may be pending.
 */
export const groups: Checker = (world) =>
  world.isGrouped ? [...world.ledger.of("status").flatMap((it) => lies(world, it)), ...losses(world), ...leftPending(world)] : [];

/**
 * Checks only the GitRepos that were certainly members when the message was made; the past branches of the others are not
 * recorded. A pinned GitRepo is a member if there is only one branch.
 */
function lies(world: ObservedWorld, status: Status): Violation[] {
  const { context, state, description, sha, repository: name, sinceMs, ms } = status;
  if (state !== "success" || !isOfGroup(context)) return [];
  const all = world.gitRepos.filter((it) => it.repository.name === name);
  const isOneBranch = new Set(all.map((it) => it.branch)).size === 1 && all.every((it) => isSteady(it, sinceMs));
  // "Deployed before" is about the GitRepos that were in the group at that earlier time.
  const fromMs = description.startsWith("Deployed before ") ? -Infinity : sinceMs - unknownMs;
  const isSilenced = ({ name: gitRepo }: GitRepoOfWorld) =>
    world.notification.silencesOf(gitRepo).some((it) => it.fromMs <= ms && it.toMs > fromMs);
  const members = all.filter((it) => {
    const isMember = context === groupContext(it.branch) && isSteady(it, sinceMs) && !isSilenced(it);
    return isMember && (it.revision === "" || isOneBranch);
  });
  return members.flatMap(({ name: gitRepo, repository }): Violation[] => {
    const { commits, span } = claimOf(world, repository, status);
    if (commits.some((it) => held(world, { gitRepo, target: "", sha: it.sha, span }))) return [];
    return [{ promise: "groups", ms, text: `${context}: success on ${sha} ("${description}"): ${gitRepo} denies it` }];
  });
}

function isSteady({ isThere, movedMs, absences }: GitRepoOfWorld, fromMs: number): boolean {
  const isAway = absences.some((it) => it.toMs > fromMs - unknownMs);
  return (isThere || absences.length > 0) && movedMs < fromMs - unknownMs && !isAway;
}

/** Skips repositories with a pinned GitRepo, because the other members and their replaced commits may wait for it. */
function losses(world: ObservedWorld): Violation[] {
  if (!isTold(world)) return [];
  return [...free(world)].flatMap(([, states]) => {
    return [...Map.groupBy(states, (it) => it.gitRepo.branch)].flatMap(([branch, members]) => loss(world, { branch, members }));
  });
}

function loss(world: ObservedWorld, { branch, members }: { branch: string; members: readonly FinalState[] }): Violation[] {
  const [first] = members;
  if (first === undefined) return [];
  const { commit, gitRepo } = first;
  const context = groupContext(branch);
  const isOurs = (it: { context: string; repository: string }) =>
    it.context === context && it.repository === gitRepo.repository.name;
  const statuses = world.gitHub.latestStatuses().filter(isOurs);
  const shown = statuses.find(({ sha }) => sha === commit);
  const mayBeOld = members.some((it) => it.mayBeOld || beginsThere(world, it));
  if (shown === undefined && mayBeOld && (statuses.length === 0 || world.isDisturbed)) return [];
  const isReady = members.every((it) => it.phase === "ready");
  if (shown?.state === (isReady ? "success" : "failure")) return [];
  const said = shown === undefined ? "nothing" : `${shown.state} "${shown.description}"`;
  const truth = members.map((it) => `${it.gitRepo.name} ${it.phase}`).join(", ");
  return [{ promise: "groups", ms: world.nowMs, text: `${context} shows ${said} on ${commit}: ${truth}` }];
}

/**
 * True if the GitRepo already ran the commit when it switched to the branch. That is a group's first observation
 * (docs/reference/guarantees-in-detail.md).
 */
function beginsThere(world: ObservedWorld, { gitRepo: { name, movedMs, repository }, commit }: FinalState): boolean {
  return world.truth.wasTrue({ gitRepo: name, tree: repository.commit(commit).tree }, [movedMs, movedMs + 60_000]);
}

function leftPending(world: ObservedWorld): Violation[] {
  const states = free(world);
  const told = isTold(world) ? [...states.values()].flat() : [];
  const current = new Set(told.map(({ gitRepo, commit }) => `${gitRepo.repository.name} ${commit}`));
  return world.gitHub.latestStatuses().flatMap(({ repository, sha, context, state, description }): Violation[] => {
    if (!isOfGroup(context) || state !== "pending" || !states.has(repository) || current.has(`${repository} ${sha}`)) return [];
    return [{ promise: "groups", ms: world.nowMs, text: `${context} of ${sha} is left pending: "${description}"` }];
  });
}

/** False if the group's destination was removed. */
function isTold({ notification }: ObservedWorld): boolean {
  return notification.forms.now("group").isThere;
}

/** The final states of the repositories whose GitRepos all follow a branch. */
function free(world: ObservedWorld): ReadonlyMap<string, readonly FinalState[]> {
  const byRepository = Map.groupBy(finalStates(world), (it) => it.gitRepo.repository.name);
  return new Map([...byRepository].filter(([, states]) => states.every((it) => it.gitRepo.revision === "")));
}
