import type { CoreEffect } from "./state/core-effect.ts";
import type { CoreState } from "./state/core-state.ts";
import { decideGitRepo } from "./decide-git-repo.ts";
import { withdraw } from "./delivery/deciding/withdraw.ts";
import { decideGroup } from "./decide-group.ts";
import { isGroupUid } from "./group/repository-group.ts";
import { limits } from "./limits.ts";

/**
 * Judges the touched GitRepos in order, up to the budget of one turn. A changed Notification touches every GitRepo, and the Lease
 * cannot be renewed while they are judged.
 */
export function decideTouched(state: CoreState, now: number): CoreEffect[] {
  const effects: CoreEffect[] = [];
  let left = limits.decidedObjectsMax;
  for (const uid of state.toJudge) {
    if (left <= 0) break;
    left -= limits.objectsInDecision + (state.inventory.view(uid)?.bundleDeployments.size ?? 0);
    state.toJudge.delete(uid);
    try {
      effects.push(...(isGroupUid(uid) ? decideGroup(state, uid, now) : decideGitRepo(state, uid, now)));
    } catch (error) {
      effects.push(...giveUp(state, { uid, error }, now));
    }
  }
  return effects;
}

/**
 * Skips a GitRepo that a bug of ours keeps from being judged, so that the others are still reported. A crash would not help: the
 * next process would find the same object. Withdraws the GitRepo's waiting messages, which may no longer be true.
 */
function giveUp(state: CoreState, { uid, error }: { uid: string; error: unknown }, now: number): CoreEffect[] {
  state.wakes.set(uid, now + limits.defectPauseMs);
  const view = state.inventory.view(uid);
  const gitRepo = view === null ? uid : `${view.gitRepo.namespace}/${view.gitRepo.name}`;
  const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const streams = [...state.delivery.streams.values()].filter((it) => it.gitRepoUid === uid);
  return [
    { kind: "note", note: { kind: "defect", gitRepo, reason } },
    ...streams.flatMap((stream) => (stream.rule === null ? [] : withdraw(state.delivery, { stream, rule: stream.rule }, now))),
  ];
}
