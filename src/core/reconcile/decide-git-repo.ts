import { reportBehind } from "../reports/events/behind-news.ts";
import { asksForBundles, forgetBundles, reportBundles } from "../reports/events/bundle-news.ts";
import { withAppNames } from "../state/app-names.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import { type CoreState, recheckRules } from "../state/core-state.ts";
import { cancelRelabellingWakes } from "./await-more.ts";
import { gateTimeFor } from "../reports/gates.ts";
import { knowledgeOf } from "../state/knowledge-of.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import { groupsIn } from "../state/groups-in.ts";
import { isGrouping } from "../group/repository-group.ts";
import type { JudgedMember } from "../group/repository-groups.ts";
import { reportAdded } from "../reports/events/git-repo-news.ts";
import { isHistory } from "../notification/resolving/context-conflicts.ts";
import { isMutedFor, type Rule } from "../notification/rule.ts";
import { noteConflicts, rulesOf } from "../active-rules/notifications.ts";
import { followFailingApps } from "./failing-apps.ts";
import { occupancyOf } from "./occupancy.ts";
import { orphanEmptyTarget } from "../active-rules/orphan-streams.ts";
import { reportPolling } from "../reports/events/polling-news.ts";
import { restoredMemory } from "../state/restored-memory.ts";
import { storeMemory } from "../verdict/tracking/stored-memory.ts";
import { type RolloutMemory, newMemory } from "../verdict/tracking/track.ts";
import { Judging } from "./judging.ts";
import { noteStageHistories, withStageHistories } from "../active-rules/stage-histories.ts";
import { dropStandIns, trackWithStandIns } from "./deleted-bundles.ts";
import { followUntargeted } from "./untargeted.ts";
import { reportUntargeted } from "../reports/apps/untargeted-news.ts";
import { asksForApps } from "../delivery/stream/told-apps.ts";
import { followMutedAlerts } from "./follow-muted-alerts.ts";
import { report } from "../reports/report.ts";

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
  const soonestMs = (state.decided.get(uid) ?? -Infinity) + pauseMsOf(seen);
  if (soonestMs > now) {
    state.wakes.set(uid, soonestMs);
    return [];
  }
  state.decided.set(uid, now);
  cancelRelabellingWakes(state, seen);
  state.references.forget(uid);
  const { view, memory, wakeAtMs: absenceWakeAtMs } = followGitRepo(state, seen, now);
  const { rules, muted } = rulesInOrder(state, view);
  const judging = new Judging(state, { view, memory, rules }, now);
  const gaugeWakeAtMs = followFailingApps(state, { gitRepo, memory, judging }, now);
  // Only one stream stores the memory. Otherwise each step of the rollout would write every Delivery.
  const stored = storeMemory(memory);
  let kept = stored.text;
  const effects: CoreEffect[] = [];
  const grouped: Omit<JudgedMember, "memory">[] = [];
  let wakeAtMs = rules.length === 0 ? Infinity : stored.changesMs;
  for (const rule of rules) {
    const division = judging.divisionOf(rule.targets);
    const { whole, counted: judgement } = judging.forRule(rule);
    const occupancy = occupancyOf(state, { ...judgement, rule, division }, now);
    if (occupancy.kind === "unsettled") wakeAtMs = Math.min(wakeAtMs, occupancy.untilMs ?? Infinity);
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
    const ofApps = whole === judgement ? rollout : whole.rollout;
    const considered = report(state, { ...pass, rules, division, ofApps }, now);
    kept = "";
    effects.push(...considered.effects);
    state.isReportDue ||= considered.isReportDue;
    wakeAtMs = Math.min(wakeAtMs, considered.wakeAtMs);
  }
  wakeAtMs = Math.min(wakeAtMs, followMutedAlerts(state, { gitRepo, rules, muted, judging }, now));
  state.workloads?.sweep(uid, now);
  const members = grouped.map((it, index) => ({ ...it, memory: index === 0 ? kept : "" }));
  takeMember(state, gitRepo, members);
  const news = reportNews(state, { view, memory, rules, judging }, now);
  // The verdicts on the stages take as long again, so the next pause begins later.
  if (judging.hasJudgedStages) state.decided.set(uid, now + pauseMsOf(seen));
  // Everything due was just judged. Wake strictly later, or the loop would never rest.
  state.wakes.set(uid, Math.max(Math.min(wakeAtMs, judging.wakeAtMs, gaugeWakeAtMs, absenceWakeAtMs, news.wakeAtMs), now + 1));
  return [...effects, ...news.effects];
}

/** Brings the GitRepo's memory up to date. The view that is returned has the names of the apps. */
export function followGitRepo(
  state: CoreState,
  seen: GitRepoView,
  now: number,
): { view: GitRepoView; memory: RolloutMemory; wakeAtMs: number } {
  const memory = remember(state, seen.gitRepo);
  const lost = state.losses.take(seen.gitRepo.uid, now);
  trackWithStandIns({ inventory: state.inventory, view: seen, memory }, lost, now);
  const view = withAppNames(state, seen);
  return { view, memory, wakeAtMs: followUntargeted(state, { view, memory, lost: lost.deployments }, now) };
}

function pauseMsOf({ bundleDeployments }: GitRepoView): number {
  return Math.floor(bundleDeployments.size / 100) * judgePauseMs;
}

/** The GitRepo's rules, apart from the muted ones. Histories come last, because they show what the gates have found. */
function rulesInOrder(state: CoreState, view: GitRepoView): { rules: readonly Rule[]; muted: readonly Rule[] } {
  const { gitRepo } = view;
  const all = withStageHistories(state, view, rulesOf(state, gitRepo));
  noteStageHistories(state, gitRepo, all);
  const { rules = [], muted = [] } = Object.groupBy(all, (rule) => (isMutedFor(rule, gitRepo) ? "muted" : "rules"));
  return { rules: rules.sort((one, other) => Number(isHistory(one)) - Number(isHistory(other))), muted };
}

/** Reports the GitRepo's events that are not about its rollout. */
function reportNews(
  state: CoreState,
  { view, memory, rules, judging }: { view: GitRepoView; memory: RolloutMemory; rules: readonly Rule[]; judging: Judging },
  now: number,
): { wakeAtMs: number; effects: CoreEffect[] } {
  const { gitRepo } = view;
  const stagesOf = (rule: Rule) => judging.stagingOf(rule.targets).all();
  const behind = reportBehind(state, { rules, gitRepo, memory, stagesOf }, now);
  const reports: { wakeAtMs: number; effects: readonly CoreEffect[] }[] = [behind];
  for (const rule of rules) {
    reports.push({ wakeAtMs: Infinity, effects: reportAdded(state, { rule, gitRepo, stagesOf }, now) });
    reports.push(reportPolling(state, { rule, gitRepo, memory, stagesOf }, now));
    if (!asksForApps(rule)) continue;
    const rollout = () => judging.forRule(rule).whole.rollout;
    reports.push({ wakeAtMs: Infinity, effects: reportUntargeted(state.delivery, { rule, view, memory, rollout }, now) });
  }
  const ofBundles = rules.filter(asksForBundles);
  forgetBundles(state, { gitRepo, rules: ofBundles });
  for (const [first, ...others] of Map.groupBy(ofBundles, (it) => it.targets.key).values()) {
    if (first === undefined) continue;
    const division = judging.divisionOf(first.targets);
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

function remember(state: CoreState, gitRepo: GitRepoRecord): RolloutMemory {
  const known = state.memories.get(gitRepo.uid);
  if (known !== undefined) return known;
  const memory = restoredMemory(state, gitRepo) ?? newMemory();
  state.memories.set(gitRepo.uid, memory);
  return memory;
}

function forget(state: CoreState, uid: string): void {
  dropStandIns(state.inventory, state.memories.get(uid));
  state.losses.forget(uid);
  state.memories.delete(uid);
  state.appNames.delete(uid);
  state.historyStages.delete(uid);
  state.failingApps?.delete(uid);
  state.workloads?.forget(uid);
  state.reportedBundles.delete(uid);
  state.decided.delete(uid);
  state.references.forget(uid);
  state.wakes.delete(uid);
  for (const group of state.repositoryGroups.remove(uid)) state.toJudge.add(group);
  noteConflicts(state, uid, []);
}
