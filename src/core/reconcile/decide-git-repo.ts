import { reportApps } from "../reports/apps/report-apps.ts";
import { reportBehind } from "../reports/events/behind-news.ts";
import { asksForBundles, forgetBundles, reportBundles } from "../reports/events/bundle-news.ts";
import { withAppNames } from "../state/app-names.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import { type CoreState, recheckRules } from "../state/core-state.ts";
import { considerConcerned } from "../reports/origins/concerned.ts";
import { cancelRelabellingWakes } from "./await-more.ts";
import { decideGate, gateTimeFor } from "./decide-gate.ts";
import { healthyForMsOf } from "../gate/gate-times.ts";
import { knownGitOf } from "../state/known-git-of.ts";
import { knowledgeOf } from "../state/knowledge-of.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import { groupsIn } from "../state/groups-in.ts";
import { isGrouping } from "../group/repository-group.ts";
import type { JudgedMember } from "../group/repository-groups.ts";
import { reportAdded } from "../reports/events/git-repo-news.ts";
import { parseRepository } from "../git/parse-repository.ts";
import { isHistory } from "../notification/resolving/context-conflicts.ts";
import { isMutedFor, type Rule, type TargetSet } from "../notification/rule.ts";
import { noteConflicts, rulesOf } from "../active-rules/notifications.ts";
import { explaining } from "./explain-judgements.ts";
import { followFailingApps } from "./failing-apps.ts";
import { occupancyOf } from "./occupancy.ts";
import { withoutForeignCommit } from "./foreign-commit.ts";
import { orphanEmptyTarget } from "../active-rules/orphan-streams.ts";
import { reportPolling } from "../reports/events/polling-news.ts";
import { restoredMemory } from "../state/restored-memory.ts";
import { type Judgement, judgeTargets } from "../verdict/judge.ts";
import type { Division } from "../verdict/scope.ts";
import { storeMemory } from "../verdict/tracking/stored-memory.ts";
import { type RolloutMemory, answerBranchHead, newMemory, track } from "../verdict/tracking/track.ts";

/**
 * The pause between two verdicts on a GitRepo, for each full hundred of its BundleDeployments: 50 ms for 1,000 clusters. A
 * verdict on 1,000 clusters takes some 7 ms, so a GitRepo whose clusters keep changing takes a seventh of the time at most.
 */
const judgePauseMs = 5;

/**
 * Judges one touched GitRepo and passes the result to its streams. Costs O(its objects + its rules). The pause between two
 * judgements grows with its BundleDeployments, so that a burst over 25,000 clusters is not judged at every change.
 */
export function decideGitRepo(state: CoreState, uid: string, now: number): CoreEffect[] {
  const seen = state.inventory.view(uid);
  if (seen === null) {
    forget(state, uid);
    return [];
  }
  const { gitRepo } = seen;
  if (gitRepo.deleting) {
    // Fleet deletes the bundles first. That is not a rollout, and the GitRepo no longer counts in its group.
    state.wakes.delete(uid);
    takeMember(state, gitRepo, []);
    return [];
  }
  if (state.handover.arrivals.has(uid)) {
    // Another shard may still report on this GitRepo. `takeOver` schedules the next verdict.
    state.wakes.delete(uid);
    return [];
  }
  const soonestMs = soonestVerdictMs(state, seen);
  if (soonestMs > now) {
    state.wakes.set(uid, soonestMs);
    return [];
  }
  state.decided.set(uid, now);
  cancelRelabellingWakes(state, seen);
  state.references.forget(uid);
  const rules = rulesInOrder(state, gitRepo);
  const memory = remember(state, gitRepo);
  track(memory, seen, now);
  const view = withAppNames(state, seen);
  const judge = judging(state, { view, memory, asksHost: rules.length > 0 }, now);
  const gaugeWakeAtMs = followFailingApps(state, { gitRepo, memory, judge }, now);
  // Only one stream stores the memory. Otherwise each step of the rollout would write every Delivery.
  const stored = storeMemory(memory);
  let kept = stored.text;
  const explain = explaining(state, { view, rules }, now);
  const effects: CoreEffect[] = [];
  const grouped: Omit<JudgedMember, "memory">[] = [];
  let wakeAtMs = rules.length === 0 ? Infinity : stored.changesMs;
  for (const rule of rules) {
    const division = divisionOf(state, { view, memory, targets: rule.targets }, now);
    const found = judge(rule.targets).get(rule.target);
    if (found === undefined) throw new Error(`target "${rule.target}" is missing from the rule's target set`);
    const judgement = explain(found, rule);
    wakeAtMs = Math.min(wakeAtMs, judgement.wakeAtMs);
    const own = { ...judgement, rollout: withoutForeignCommit(memory, judgement.rollout) };
    const occupancy = occupancyOf(state, { ...own, rule, division });
    if (occupancy.kind === "vacant") orphanEmptyTarget(state, { rule, gitRepo, hasLostObjects: memory.hasLostObjects }, now);
    if (occupancy.kind !== "occupied") continue;
    const { rollout, eachCluster } = occupancy;
    if (isGrouping(rule)) {
      grouped.push({ rule, rollout });
      continue;
    }
    const { repo, branch, namespace, paths } = gitRepo;
    const knowledge = knowledgeOf(state, { repo, branch, namespace, paths, rule }, now);
    const gate = gateTimeFor(state, { rule, rules, rollout });
    const pass = { rule, rollout, memory: kept, knowledge, judgement, view, gate, eachCluster };
    const considered = passToStreams(state, { ...pass, rules, division }, now);
    kept = "";
    effects.push(...considered.effects);
    state.isReportDue ||= considered.isReportDue;
    wakeAtMs = Math.min(wakeAtMs, considered.wakeAtMs);
  }
  state.workloads?.sweep(uid, now);
  const members = grouped.map((it, index) => ({ ...it, memory: index === 0 ? kept : "" }));
  takeMember(state, gitRepo, members);
  const news = reportNews(state, { view, memory, rules }, now);
  // Everything due was just judged. Wake strictly later, or the loop would never rest.
  state.wakes.set(uid, Math.max(Math.min(wakeAtMs, gaugeWakeAtMs, news.wakeAtMs), now + 1));
  return [...effects, ...news.effects];
}

function soonestVerdictMs({ decided }: CoreState, { gitRepo, bundleDeployments }: GitRepoView): number {
  return (decided.get(gitRepo.uid) ?? -Infinity) + Math.floor(bundleDeployments.size / 100) * judgePauseMs;
}

type Judged = Parameters<typeof decideGate>[1] & Parameters<typeof considerConcerned>[1];

/** Passes a verdict to a rule's streams. The apps come after the GitRepo's stream, whose journal and ledger they read. */
function passToStreams(state: CoreState, judged: Judged, now: number): ReturnType<typeof considerConcerned> {
  if (healthyForMsOf(judged.rule) > 0) return decideGate(state, judged, now);
  const { wakeAtMs, isReportDue, effects } = considerConcerned(state, judged, now);
  const ofApps = reportApps(state.delivery, judged, now);
  return { wakeAtMs: Math.min(wakeAtMs, ofApps.wakeAtMs), isReportDue, effects: [...effects, ...ofApps.effects] };
}

/** The GitRepo's rules that are not muted. Histories come last, because they show what the gates have found. */
function rulesInOrder(state: CoreState, gitRepo: GitRepoRecord): readonly Rule[] {
  const rules = rulesOf(state, gitRepo).filter((rule) => !isMutedFor(rule, gitRepo));
  return rules.sort((one, other) => Number(isHistory(one)) - Number(isHistory(other)));
}

/** Reports the GitRepo's events that are not about its rollout. */
function reportNews(
  state: CoreState,
  { view, memory, rules }: { view: GitRepoView; memory: RolloutMemory; rules: readonly Rule[] },
  now: number,
): { wakeAtMs: number; effects: CoreEffect[] } {
  const { gitRepo } = view;
  const reports: { wakeAtMs: number; effects: readonly CoreEffect[] }[] = [reportBehind(state, { rules, gitRepo, memory }, now)];
  for (const rule of rules) {
    reports.push({ wakeAtMs: Infinity, effects: reportAdded(state, { rule, gitRepo }, now) });
    reports.push(reportPolling(state, { rule, gitRepo, memory }, now));
  }
  const ofBundles = rules.filter(asksForBundles);
  forgetBundles(state, { gitRepo, rules: ofBundles });
  for (const [first, ...others] of Map.groupBy(ofBundles, (it) => it.targets.key).values()) {
    if (first === undefined) continue;
    const division = divisionOf(state, { view, memory, targets: first.targets }, now);
    reports.push(reportBundles(state, { rules: [first, ...others], division }, now));
  }
  return { wakeAtMs: Math.min(...reports.map((it) => it.wakeAtMs)), effects: reports.flatMap((it) => it.effects) };
}

/** Passes the GitRepo's verdicts to its group, which reports them. */
function takeMember(state: CoreState, gitRepo: GitRepoRecord, judged: readonly JudgedMember[]): void {
  const { repositoryGroups, toJudge } = state;
  const former = repositoryGroups.groupUidOf(gitRepo.uid);
  const changed =
    judged.length === 0
      ? repositoryGroups.remove(gitRepo.uid)
      : repositoryGroups.put(gitRepo.uid, { group: groupsIn(state)(gitRepo), judged });
  for (const uid of changed) toJudge.add(uid);
  // A pinned GitRepo can change its group without any change of its own (state/groups-in.ts).
  if (former !== null && repositoryGroups.get(former) === null) recheckRules(state, gitRepo);
}

/**
 * Returns a function that judges the GitRepo once for each set of targets. `asksHost` is false if only the gauge of failing apps
 * needs the verdict: the gauge alone causes no request to the git host.
 */
function judging(
  state: CoreState,
  { asksHost, ...subject }: { view: GitRepoView; memory: RolloutMemory; asksHost: boolean },
  now: number,
): (targets: TargetSet) => ReadonlyMap<string, Judgement> {
  const judged = new Map<string, ReadonlyMap<string, Judgement>>();
  const judge = (division: Division) => (asksHost ? judgeWithHead(state, division, now) : judgeTargets(division, now));
  return (targets) => {
    const judgements = judged.get(targets.key) ?? judge(divisionOf(state, { ...subject, targets }, now));
    judged.set(targets.key, judgements);
    return judgements;
  };
}

/**
 * Judges with the branch's head from the host, which decides cases that Fleet's objects cannot (fleet-facts §1.3). The head is
 * requested once the commit is applied (is-applied.ts), or if polls cannot confirm a rollback.
 */
function judgeWithHead(state: CoreState, division: Division, now: number): ReadonlyMap<string, Judgement> {
  const { view, memory } = division;
  const judgements = judgeTargets(division, now);
  const [first] = judgements.values();
  // The question is the same for all targets of the GitRepo.
  const wantsBranchHeadAfterMs = first?.wantsBranchHeadAfterMs ?? null;
  if (wantsBranchHeadAfterMs === null) return judgements;
  const { repo, branch } = view.gitRepo;
  const repository = parseRepository(repo);
  const head = knownGitOf(state, view.gitRepo).branchHead({ repository, branch }, { now, notBeforeMs: wantsBranchHeadAfterMs });
  if (head === null) return judgements;
  answerBranchHead(memory, head);
  return judgeTargets(division, now);
}

function divisionOf(
  { clusterClaims, inventory }: CoreState,
  { view, memory, targets }: { view: GitRepoView; memory: RolloutMemory; targets: TargetSet },
  now: number,
): Division {
  return {
    view,
    memory,
    targets: targets.targets.map((it) => ({ ...it, target: it.name })),
    claimOn: (deployment) => clusterClaims.claimOn(targets, { deployment, inventory }, now),
  };
}

function remember(state: CoreState, gitRepo: GitRepoRecord): RolloutMemory {
  const known = state.memories.get(gitRepo.uid);
  if (known !== undefined) return known;
  const memory = restoredMemory(state, gitRepo) ?? newMemory();
  state.memories.set(gitRepo.uid, memory);
  return memory;
}

function forget(state: CoreState, uid: string): void {
  state.memories.delete(uid);
  state.appNames.delete(uid);
  state.failingApps?.delete(uid);
  state.workloads?.forget(uid);
  state.reportedBundles.delete(uid);
  state.decided.delete(uid);
  state.references.forget(uid);
  state.wakes.delete(uid);
  for (const group of state.repositoryGroups.remove(uid)) state.toJudge.add(group);
  noteConflicts(state, uid, []);
}
