import type { GitRepoCounts } from "../../verdict/rollout.ts";
import type { MessageRollout } from "../message.ts";
import type { Sentence } from "./sentence.ts";
import { failureCause } from "./failure-sentence.ts";

/** `198/200 GitRepos deployed, 2 waiting: pay, shop`. Shows names only if all fit, because each change costs a new status. */
export function groupProgress({ total, ready, failed, waitingNames }: GitRepoCounts): Sentence {
  const opening = `${ready}/${total} GitRepos deployed`;
  const waiting = total - ready - failed;
  if (waiting === 0) return { opening };
  return { opening: `${opening}, ${waiting} waiting`, ...(waiting <= waitingNames.length && { names: waitingNames }) };
}

/** `2/200 GitRepos failed: pay, shop: image not found`. */
export function groupFailure({ total, failed, failedNames }: GitRepoCounts, { failure }: MessageRollout): Sentence {
  const cause = failure === null ? undefined : failureCause(failure);
  return { opening: `${failed}/${total} GitRepos failed`, names: failedNames, count: failed, cause };
}
