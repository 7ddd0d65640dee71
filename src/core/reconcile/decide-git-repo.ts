import { reportBehind } from "../reports/events/behind-events.ts";
import { wantsBundleEvents, pruneReportedBundles, reportBundles } from "../reports/events/bundle-events.ts";
import { addAppNames } from "../state/app-names.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import { type CoreState, recheckRules } from "../state/core-state.ts";
import { cancelRelabellingWakes } from "./debounce.ts";
import { findHistoryGateTime } from "../reports/gates.ts";
import { createCommitGraph } from "../state/create-commit-graph.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import { createGroupFinder } from "../state/group-finder.ts";
import { isGroupingRule } from "../group/repository-group.ts";
import type { EvaluatedMember } from "../group/repository-groups.ts";
import { reportGitRepoAdded } from "../reports/events/git-repo-events.ts";
import { isHistoryRule } from "../notification/resolving/context-conflicts.ts";
import { isMutedFor, type Rule } from "../notification/rule.ts";
import { recordConflicts, resolveGitRepoRules } from "../active-rules/notifications.ts";
import { updateFailingApps } from "./failing-apps.ts";
import { computeOccupancy } from "./occupancy.ts";
import { orphanEmptyTarget } from "../active-rules/orphan-streams.ts";
import { reportPolling } from "../reports/events/polling-events.ts";
import { restoreGitRepoMemory } from "../state/restored-memory.ts";
import { serializeMemory } from "../verdict/tracking/stored-memory.ts";
import { type RolloutMemory, newMemory } from "../verdict/tracking/memory.ts";
import { GitRepoEvaluator } from "./git-repo-evaluator.ts";
import { recordStageHistories, splitHistoriesByStage } from "../active-rules/stage-histories.ts";
import { resumeRedaction } from "./resume-redaction.ts";
import { dropTombstones, trackWithTombstones } from "./deleted-bundles.ts";
import { updateUntargeted } from "./untargeted.ts";
import { reportUntargeted } from "../reports/apps/untargeted-events.ts";
import { hasAppEvents } from "../delivery/stream/reported-apps.ts";
import { updateMutedAlerts } from "./update-muted-alerts.ts";
import { reportRollout } from "../reports/report.ts";

/**
 * The pause between two evaluations of a GitRepo, for each full hundred of its BundleDeployments: 50 ms for 1,000 clusters.
 * Evaluating 1,000 clusters takes about 7 ms, so a GitRepo whose clusters keep changing uses at most a seventh of the time.
 */
const evaluationPauseMs = 5;

/**
 * Evaluates one changed GitRepo and passes the result to its streams. Costs O(its objects + its rules). The pause between two
 * evaluations grows with its BundleDeployments, so that a burst over 25,000 clusters is not evaluated at every change.
 */
export function decideGitRepo(state: CoreState, uid: string, now: number): CoreEffect[] {
  const observed = state.inventory.view(uid);
  if (observed === null) {
    dropGitRepoState(state, uid);
    return [];
  }
  const { gitRepo } = observed;
  if (gitRepo.deleting) {
    // Fleet deletes the bundles first. That is not a rollout, and the GitRepo no longer counts in its group.
    state.wakes.delete(uid);
    updateGroupMember(state, gitRepo, []);
    return [];
  }
  if (state.handover.arrivals.has(uid)) {
    // Another shard may still report on this GitRepo. `takeOver` schedules the next verdict.
    state.wakes.delete(uid);
    return [];
  }
  const soonestMs = (state.evaluatedMs.get(uid) ?? -Infinity) + getPauseMs(observed);
  if (soonestMs > now) {
    state.wakes.set(uid, soonestMs);
    return [];
  }
  state.evaluatedMs.set(uid, now);
  cancelRelabellingWakes(state, observed);
  state.references.delete(uid);
  const { view, memory, wakeAtMs: absenceWakeAtMs } = updateGitRepoMemory(state, observed, now);
  const { rules, muted } = listOrderedRules(state, view);
  const evaluator = new GitRepoEvaluator(state, { view, memory, rules }, now);
  const gaugeWakeAtMs = updateFailingApps(state, { gitRepo, memory, evaluator }, now);
  // Only one stream stores the memory. Otherwise each step of the rollout would write every Delivery.
  const stored = serializeMemory(memory);
  let memoryToStore = stored.text;
  const effects: CoreEffect[] = [];
  const grouped: Omit<EvaluatedMember, "memory">[] = [];
  let wakeAtMs = rules.length === 0 ? Infinity : stored.changesMs;
  for (const rule of rules) {
    const partition = evaluator.getPartition(rule.targets);
    const { whole, counted: evaluation } = evaluator.evaluateRule(rule);
    const occupancy = computeOccupancy(state, { ...evaluation, rule, partition }, now);
    if (occupancy.kind === "unsettled") wakeAtMs = Math.min(wakeAtMs, occupancy.untilMs ?? Infinity);
    if (occupancy.kind === "vacant") orphanEmptyTarget(state, { rule, gitRepo, hasLostObjects: memory.hasLostObjects }, now);
    if (occupancy.kind !== "occupied") continue;
    const { rollout, eachCluster } = occupancy;
    if (isGroupingRule(rule)) {
      grouped.push({ rule, rollout });
      continue;
    }
    const { repo, branch, namespace, folders } = gitRepo;
    const graph = createCommitGraph(state, { repo, branch, namespace, folders, rule }, now);
    const gate = findHistoryGateTime(state, { rule, rules, rollout });
    const context = { rule, rollout, memory: memoryToStore, graph, evaluation, view, gate, eachCluster };
    const appsRollout = whole === evaluation ? rollout : whole.rollout;
    const result = reportRollout(state, { ...context, rules, partition, appsRollout }, now);
    memoryToStore = "";
    effects.push(...result.effects);
    state.isReportDue ||= result.isReportDue;
    wakeAtMs = Math.min(wakeAtMs, result.wakeAtMs);
  }
  wakeAtMs = Math.min(wakeAtMs, updateMutedAlerts(state, { gitRepo, rules, muted, evaluator }, now));
  state.workloads?.sweep(uid, now);
  // If no stream above has taken the memory, the stream of the first group stores it.
  const members = grouped.map((it, index) => ({ ...it, memory: index === 0 ? memoryToStore : "" }));
  updateGroupMember(state, gitRepo, members);
  const events = reportOtherEvents(state, { view, memory, rules, evaluator }, now);
  // Evaluating the stages takes as long again, so the next pause begins later.
  if (evaluator.hasEvaluatedStages) state.evaluatedMs.set(uid, now + getPauseMs(observed));
  const nextWakeMs = Math.min(wakeAtMs, evaluator.wakeAtMs, gaugeWakeAtMs, absenceWakeAtMs, events.wakeAtMs);
  // Everything due was just evaluated. Wake strictly later, or the loop would spin.
  state.wakes.set(uid, Math.max(nextWakeMs, now + 1));
  return [...effects, ...events.effects];
}

/** Updates the GitRepo's memory. The returned view includes the app names. */
export function updateGitRepoMemory(
  state: CoreState,
  observed: GitRepoView,
  now: number,
): { view: GitRepoView; memory: RolloutMemory; wakeAtMs: number } {
  const memory = getOrRestoreMemory(state, observed.gitRepo);
  const lost = state.losses.take(observed.gitRepo.uid, now);
  resumeRedaction(state.inventory, observed, memory);
  trackWithTombstones({ inventory: state.inventory, view: observed, memory }, lost, now);
  const view = addAppNames(state, observed);
  return { view, memory, wakeAtMs: updateUntargeted(state, { view, memory, lost: lost.deployments }, now) };
}

function getPauseMs({ bundleDeployments }: GitRepoView): number {
  return Math.floor(bundleDeployments.size / 100) * evaluationPauseMs;
}

/** The GitRepo's active rules and its muted rules. Histories come last, because they show the results of the gates. */
function listOrderedRules(state: CoreState, view: GitRepoView): { rules: readonly Rule[]; muted: readonly Rule[] } {
  const { gitRepo } = view;
  const all = splitHistoriesByStage(state, view, resolveGitRepoRules(state, gitRepo));
  recordStageHistories(state, gitRepo, all);
  const { rules = [], muted = [] } = Object.groupBy(all, (rule) => (isMutedFor(rule, gitRepo) ? "muted" : "rules"));
  return { rules: rules.sort((one, other) => Number(isHistoryRule(one)) - Number(isHistoryRule(other))), muted };
}

interface OtherEventSources {
  readonly view: GitRepoView;
  readonly memory: RolloutMemory;
  readonly rules: readonly Rule[];
  readonly evaluator: GitRepoEvaluator;
}

/** Reports the GitRepo's events that are not about its rollout. */
function reportOtherEvents(
  state: CoreState,
  { view, memory, rules, evaluator }: OtherEventSources,
  now: number,
): { wakeAtMs: number; effects: CoreEffect[] } {
  const { gitRepo } = view;
  const getStages = (rule: Rule) => evaluator.getResolver(rule.targets).listAll();
  const behind = reportBehind(state, { rules, gitRepo, memory, getStages }, now);
  const reports: { wakeAtMs: number; effects: readonly CoreEffect[] }[] = [behind];
  for (const rule of rules) {
    reports.push({ wakeAtMs: Infinity, effects: reportGitRepoAdded(state, { rule, gitRepo, getStages }, now) });
    reports.push(reportPolling(state, { rule, gitRepo, memory, getStages }, now));
    if (!hasAppEvents(rule)) continue;
    const rollout = () => evaluator.evaluateRule(rule).whole.rollout;
    reports.push({ wakeAtMs: Infinity, effects: reportUntargeted(state.delivery, { rule, view, memory, rollout }, now) });
  }
  const bundleRules = rules.filter(wantsBundleEvents);
  pruneReportedBundles(state, { gitRepo, rules: bundleRules });
  for (const [first, ...others] of Map.groupBy(bundleRules, (it) => it.targets.key).values()) {
    if (first === undefined) continue;
    const partition = evaluator.getPartition(first.targets);
    reports.push(reportBundles(state, { rules: [first, ...others], partition }, now));
  }
  return { wakeAtMs: Math.min(...reports.map((it) => it.wakeAtMs)), effects: reports.flatMap((it) => it.effects) };
}

/** Passes the GitRepo's verdicts to its group, which reports them. */
function updateGroupMember(state: CoreState, gitRepo: GitRepoRecord, evaluated: readonly EvaluatedMember[]): void {
  const { repositoryGroups, toEvaluate } = state;
  const previous = repositoryGroups.getGroupUid(gitRepo.uid);
  const changed =
    evaluated.length === 0
      ? repositoryGroups.remove(gitRepo.uid)
      : repositoryGroups.put(gitRepo.uid, { group: createGroupFinder(state)(gitRepo), evaluated });
  for (const uid of changed) toEvaluate.add(uid);
  // A pinned GitRepo can change its group without any change of its own (state/group-finder.ts).
  if (previous !== null && repositoryGroups.get(previous) === null) recheckRules(state, gitRepo);
}

function getOrRestoreMemory(state: CoreState, gitRepo: GitRepoRecord): RolloutMemory {
  const cached = state.memories.get(gitRepo.uid);
  if (cached !== undefined) return cached;
  const memory = restoreGitRepoMemory(state, gitRepo) ?? newMemory();
  state.memories.set(gitRepo.uid, memory);
  return memory;
}

function dropGitRepoState(state: CoreState, uid: string): void {
  dropTombstones(state.inventory, state.memories.get(uid));
  state.losses.delete(uid);
  state.memories.delete(uid);
  state.appNames.delete(uid);
  state.historyStages.delete(uid);
  state.failingApps?.delete(uid);
  state.workloads?.deleteGitRepo(uid);
  state.reportedBundles.delete(uid);
  state.evaluatedMs.delete(uid);
  state.references.delete(uid);
  state.wakes.delete(uid);
  for (const group of state.repositoryGroups.remove(uid)) state.toEvaluate.add(group);
  recordConflicts(state, uid, []);
}
