import type { CoreEffect } from "../state/core-effect.ts";
import type { CoreState } from "../state/core-state.ts";
import type { CommitGraph } from "../state/commit-graph.ts";
import { createCommitGraph } from "../state/create-commit-graph.ts";
import { type StreamState, toStreamKey } from "../delivery/stream/stream.ts";
import { withdrawStaleMessages } from "../delivery/stream/withdraw.ts";
import type { RelationOrUnknown } from "../git/relation.ts";
import { formatNotificationName } from "../notification/resolving/context-conflicts.ts";
import { limits } from "../limits.ts";
import { combineRollouts } from "../group/combine-rollouts.ts";
import { serializeMemberMemories } from "../group/member-memories.ts";
import type { RepositoryGroup } from "../group/repository-group.ts";
import type { EvaluatedMember, GroupWithMembers } from "../group/repository-groups.ts";
import { attachGroupMembers } from "../delivery/stream/attachment.ts";
import { startWaitingForGit } from "../delivery/stream/blockers.ts";
import { reportGroup } from "../reports/report.ts";

// With `group: repository`, the GitRepos (**members**) of a namespace that follow one branch are reported as one **group**. For
// example, `shop-web` and `shop-api` get a single status on each commit. Fleet polls each member separately, so they can show
// different commits. The group reports the newest.

/**
 * Passes the verdicts on a group's GitRepos to the group's streams. Called once for all members that changed in a step. Costs
 * O(members × rules).
 */
export function decideGroup(state: CoreState, uid: string, now: number): CoreEffect[] {
  const membership = state.repositoryGroups.get(uid);
  if (membership === null) {
    state.wakes.delete(uid);
    return [];
  }
  const effects: CoreEffect[] = [];
  let wakeAtMs = Infinity;
  for (const [, evaluated] of Map.groupBy([...membership.members.values()].flat(), getRuleKey)) {
    const result = reconcileGroupStream(state, { ...membership, evaluated }, now);
    effects.push(...result.effects);
    wakeAtMs = Math.min(wakeAtMs, result.wakeAtMs);
  }
  state.wakes.set(uid, Math.max(wakeAtMs, now + 1));
  return effects;
}

/**
 * Combines the members' rollouts for one destination and target, and passes the result to the group's stream. If an override
 * gives the members different rules, the first member by name supplies the rule.
 */
function reconcileGroupStream(
  state: CoreState,
  { group, members, evaluated }: GroupWithMembers & { evaluated: readonly EvaluatedMember[] },
  now: number,
): { wakeAtMs: number; effects: CoreEffect[] } {
  const [first] = evaluated.toSorted((one, other) => (one.rollout.gitRepo.name < other.rollout.gitRepo.name ? -1 : 1));
  if (first === undefined) return { wakeAtMs: Infinity, effects: [] };
  const { rule } = first;
  const { repo, namespace } = first.rollout.gitRepo;
  const graph = createCommitGraph(state, { repo, branch: group.branch, namespace, rule }, now);
  const rollout = combineRollouts({ group, members: evaluated.map((it) => it.rollout) }, (base, head) =>
    graph.relation(base, head),
  );
  // Without a rollout, it is not known yet which member has the newest commit.
  if (rollout === null) return { wakeAtMs: Infinity, effects: withdrawGroupMessages(state, { ...first, group }, now) };
  const memory = serializeMemberMemories(evaluated, now);
  const existing = findGroupStream(state, { ...first, group });
  const relation = existing && compareToAbandonedCommit(existing, { members, commit: rollout.key.commit }, graph);
  if (relation === "unknownYet") return { wakeAtMs: Infinity, effects: withdrawGroupMessages(state, { ...first, group }, now) };
  // The members that showed the previous commit are gone, and the remaining ones show an older commit. That is not a rollback,
  // so `attachStream` starts the stream again.
  const isDeserted = relation === "behind";
  const { effects, isReportDue, wakeAtMs } = reportGroup(state, { rule, rollout, memory, graph, isDeserted }, now);
  state.isReportDue ||= isReportDue;
  const stream = findGroupStream(state, { ...first, group });
  // The stream cannot start again while a request is in flight. Keep the previous members, so that it is still deserted later.
  if (isDeserted && stream?.head.phase === "sending") return { effects, wakeAtMs };
  if (stream !== undefined)
    attachGroupMembers(stream, {
      memberUids: [...members.keys()],
      shownBy: updateShownBy(stream, evaluated, rollout.key.commit),
    });
  return { effects, wakeAtMs };
}

/** The relation of `commit` to the group's previous commit, if all members that showed the previous one are gone; else null. */
function compareToAbandonedCommit(
  { shownBy }: StreamState,
  { members, commit }: { members: GroupWithMembers["members"]; commit: string },
  graph: CommitGraph,
): RelationOrUnknown | null {
  const areAllGone = shownBy.uids.length > 0 && shownBy.uids.every((uid) => !members.has(uid));
  return areAllGone ? graph.relation(shownBy.commit, commit) : null;
}

/** The members that show the commit now or showed it before. */
function updateShownBy({ shownBy }: StreamState, evaluated: readonly EvaluatedMember[], commit: string): StreamState["shownBy"] {
  const now = evaluated.filter(({ rollout }) => rollout.key.commit === commit).map(({ rollout }) => rollout.gitRepo.uid);
  const before = shownBy.commit === commit ? shownBy.uids : [];
  return { commit, uids: [...new Set([...before, ...now])].slice(0, limits.storedMembersMax) };
}

/**
 * Withdraws the queued messages while the newest commit is unknown: they were created before a member showed another commit. The
 * group is evaluated again when the git host responds.
 */
function withdrawGroupMessages(
  state: CoreState,
  member: EvaluatedMember & { group: RepositoryGroup },
  now: number,
): CoreEffect[] {
  const stream = findGroupStream(state, member);
  if (stream === undefined) return [];
  startWaitingForGit(stream, now);
  return withdrawStaleMessages(state.delivery, { stream, rule: member.rule }, now);
}

function findGroupStream(
  { delivery }: CoreState,
  { rule: { notification, destination, target }, rollout, group }: EvaluatedMember & { group: RepositoryGroup },
): StreamState | undefined {
  const gitRepoFields = { gitRepoNamespace: rollout.gitRepo.namespace, gitRepoName: group.name };
  const identity = { notification, destination, target, ...gitRepoFields, subject: "" };
  return delivery.streams.get(toStreamKey(identity));
}

function getRuleKey({ rule: { notification, destination, target } }: EvaluatedMember): string {
  return JSON.stringify([formatNotificationName(notification), destination, target]);
}
