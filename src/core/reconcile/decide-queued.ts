import type { CoreEffect } from "../state/core-effect.ts";
import type { CoreState } from "../state/core-state.ts";
import { decideGitRepo } from "./decide-git-repo.ts";
import { withdrawStaleMessages } from "../delivery/stream/withdraw.ts";
import { decideGroup } from "./decide-group.ts";
import { isGroupUid } from "../group/repository-group.ts";

/** If the evaluation of a GitRepo throws, it is retried after this time, even if nothing changes. */
export const defectPauseMs = 300_000;
/** One step evaluates GitRepos until their BundleDeployments add up to this: about 7 ms, in addition to the step's other work. */
export const decidedObjectsMax = 1_000;
/** The fixed cost of evaluating a GitRepo, counted in BundleDeployments. */
export const objectsInDecision = 50;

/**
 * Evaluates the GitRepos in `toEvaluate` in order, up to the budget of one step. The budget is needed because a changed
 * Notification affects every GitRepo, and the Lease cannot be renewed during a step.
 */
export function decideQueued(state: CoreState, now: number): CoreEffect[] {
  const effects: CoreEffect[] = [];
  let budget = decidedObjectsMax;
  for (const uid of state.toEvaluate) {
    if (budget <= 0) break;
    budget -= objectsInDecision + (state.inventory.view(uid)?.bundleDeployments.size ?? 0);
    state.toEvaluate.delete(uid);
    try {
      effects.push(...(isGroupUid(uid) ? decideGroup(state, uid, now) : decideGitRepo(state, uid, now)));
    } catch (error) {
      effects.push(...skipAfterDefect(state, { uid, error }, now));
    }
  }
  return effects;
}

/**
 * Skips a GitRepo whose evaluation hit a bug in Signalman, so that the others are still reported. A crash would not help: the
 * next process would find the same object. Withdraws the GitRepo's queued messages, which may no longer be true.
 */
function skipAfterDefect(state: CoreState, { uid, error }: { uid: string; error: unknown }, now: number): CoreEffect[] {
  state.wakes.set(uid, now + defectPauseMs);
  const view = state.inventory.view(uid);
  const gitRepo = view === null ? uid : `${view.gitRepo.namespace}/${view.gitRepo.name}`;
  const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const streams = [...state.delivery.streams.values()].filter((it) => it.gitRepoUid === uid);
  return [
    { kind: "note", note: { kind: "defect", gitRepo, reason } },
    ...streams.flatMap((stream) =>
      stream.rule === null ? [] : withdrawStaleMessages(state.delivery, { stream, rule: stream.rule }, now),
    ),
  ];
}
