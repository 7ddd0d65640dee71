import type { CoreEffect } from "../state/core-effect.ts";
import type { CoreState } from "../state/core-state.ts";
import type { Knowledge } from "../state/knowledge.ts";
import { knowledgeOf } from "../state/knowledge-of.ts";
import { type StreamState, streamKey } from "../delivery/stream/stream.ts";
import { withdraw } from "../delivery/stream/withdraw.ts";
import type { RelationOrUnknown } from "../git/relation.ts";
import { nameOf } from "../notification/resolving/context-conflicts.ts";
import { limits } from "../limits.ts";
import { combineRollouts } from "../group/combine-rollouts.ts";
import { memoriesOf } from "../group/member-memories.ts";
import type { RepositoryGroup } from "../group/repository-group.ts";
import type { JudgedMember, KnownGroup } from "../group/repository-groups.ts";
import { followMembers } from "../delivery/stream/attachment.ts";
import { awaitGit } from "../delivery/stream/obstacles.ts";
import { reportGroup } from "../reports/report.ts";

/**
 * Passes the verdicts on a group's GitRepos to the group's streams. Called once for all members that changed in a turn. Costs
 * O(members × rules).
 */
export function decideGroup(state: CoreState, uid: string, now: number): CoreEffect[] {
  const known = state.repositoryGroups.get(uid);
  if (known === null) {
    state.wakes.delete(uid);
    return [];
  }
  const effects: CoreEffect[] = [];
  let wakeAtMs = Infinity;
  for (const [, judged] of Map.groupBy([...known.members.values()].flat(), ruleKey)) {
    const considered = considerGroup(state, { judged, known }, now);
    effects.push(...considered.effects);
    wakeAtMs = Math.min(wakeAtMs, considered.wakeAtMs);
  }
  state.wakes.set(uid, Math.max(wakeAtMs, now + 1));
  return effects;
}

/**
 * Combines the members' rollouts for one destination and target, and passes the result to the group's stream. If an override
 * gives the members different rules, the first member by name supplies the rule.
 */
function considerGroup(
  state: CoreState,
  { judged, known: { group, members } }: { judged: readonly JudgedMember[]; known: KnownGroup },
  now: number,
): { wakeAtMs: number; effects: CoreEffect[] } {
  const [first] = judged.toSorted((one, other) => (one.rollout.gitRepo.name < other.rollout.gitRepo.name ? -1 : 1));
  if (first === undefined) return { wakeAtMs: Infinity, effects: [] };
  const { rule } = first;
  const { repo, namespace } = first.rollout.gitRepo;
  const knowledge = knowledgeOf(state, { repo, branch: group.branch, namespace, rule }, now);
  const rollout = combineRollouts({ group, members: judged.map((it) => it.rollout) }, (base, head) =>
    knowledge.relation(base, head),
  );
  if (rollout === null) return { wakeAtMs: Infinity, effects: holdGroup(state, { ...first, group }, now) };
  const memory = memoriesOf(judged, now);
  const known = streamOf(state, { ...first, group });
  const relation = known === undefined ? "same" : relationToLeft(known, { members, commit: rollout.key.commit }, knowledge);
  if (relation === "unknownYet") return { wakeAtMs: Infinity, effects: holdGroup(state, { ...first, group }, now) };
  const isDeserted = relation === "behind";
  const { effects, isReportDue, wakeAtMs } = reportGroup(state, { rule, rollout, memory, knowledge, isDeserted }, now);
  state.isReportDue ||= isReportDue;
  const stream = streamOf(state, { ...first, group });
  // Keep the former members until the request in flight has ended.
  if (isDeserted && stream?.front.phase === "sending") return { effects, wakeAtMs };
  if (stream !== undefined)
    followMembers(stream, { memberUids: [...members.keys()], shownBy: shownNow(stream, judged, rollout.key.commit) });
  return { effects, wakeAtMs };
}

/** The relation of `commit` to the group's previous commit, if all members that showed the previous one are gone; else "same". */
function relationToLeft(
  { shownBy }: StreamState,
  { members, commit }: { members: KnownGroup["members"]; commit: string },
  knowledge: Knowledge,
): RelationOrUnknown {
  const isDeserted = shownBy.uids.length > 0 && shownBy.uids.every((uid) => !members.has(uid));
  return isDeserted ? knowledge.relation(shownBy.commit, commit) : "same";
}

/** The members that show the commit now or showed it before. */
function shownNow({ shownBy }: StreamState, judged: readonly JudgedMember[], commit: string): StreamState["shownBy"] {
  const now = judged.filter(({ rollout }) => rollout.key.commit === commit).map(({ rollout }) => rollout.gitRepo.uid);
  const before = shownBy.commit === commit ? shownBy.uids : [];
  return { commit, uids: [...new Set([...before, ...now])].slice(0, limits.storedMembersMax) };
}

/**
 * Withdraws the waiting messages while the newest commit is unknown: they were made before a member showed another commit. The
 * group is judged again when the git host answers.
 */
function holdGroup(state: CoreState, member: JudgedMember & { group: RepositoryGroup }, now: number): CoreEffect[] {
  const stream = streamOf(state, member);
  if (stream === undefined) return [];
  awaitGit(stream, now);
  return withdraw(state.delivery, { stream, rule: member.rule }, now);
}

function streamOf(
  { delivery }: CoreState,
  { rule: { notification, destination, target }, rollout, group }: JudgedMember & { group: RepositoryGroup },
): StreamState | undefined {
  const place = { gitRepoNamespace: rollout.gitRepo.namespace, gitRepoName: group.name };
  const identity = { notification, destination, target, ...place, subject: "" };
  return delivery.streams.get(streamKey(identity));
}

function ruleKey({ rule: { notification, destination, target } }: JudgedMember): string {
  return JSON.stringify([nameOf(notification), destination, target]);
}
