import type { Reason, ReasonCode } from "../rollout/rollout.ts";
import type { MessageRollout } from "./message.ts";
import { limits } from "../limits.ts";
import { oneLine } from "../template/one-line.ts";
import { errorLine } from "./error-text.ts";
import type { Sentence } from "./sentence.ts";

/** The reasons that remain when every cluster has the commit and the success only needs to be confirmed. */
const confirmations: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  "AwaitingPoll",
  "AwaitingBranchHead",
  "Settling",
  "JobNotSeen",
]);

/** Describes how far an unfinished rollout is and why it waits. */
export function progress(rollout: MessageRollout): Sentence {
  const { clusters, waitingFor } = rollout;
  const has = (code: ReasonCode) => waitingFor.some((it) => it.code === code);
  const isAllReady = clusters.total > 0 && clusters.ready === clusters.total;
  const isConfirming = rollout.confirming || waitingFor.every((it) => confirmations.has(it.code));
  if (isAllReady && isConfirming) return { head: `${countReady(rollout)}, confirming` };
  if (has("BundlesElsewhere")) return { head: "Bundles stay in another shard until the next commit or forced sync" };
  if (!rollout.applied && !(isConfirming && waitingFor.length > 0)) return { head: "Waiting for Fleet to apply this commit" };
  if (has("NoBundles")) return { head: "No bundles in the paths of this GitRepo" };
  if (clusters.total === 0) return { head: "No clusters match this GitRepo" };
  if (isAllReady) return { head: `${countReady(rollout)}, waiting for Fleet` };
  if (clusters.paused > 0 && clusters.ready + clusters.paused === clusters.total) return { head: paused(clusters.paused) };
  return { ...clusterGroups(rollout), ...(standing(waitingFor) === "" ? {} : { reason: standing(waitingFor) }) };
}

/** `31/40 clusters ready`. */
export function countReady({ clusters }: Pick<MessageRollout, "clusters">): string {
  return `${clusters.ready}/${clusters.total} clusters ready`;
}

function paused(count: number): string {
  return count === 1 ? "Paused: 1 cluster keeps what it has" : `Paused: ${count} clusters keep what they have`;
}

/**
 * `31/40 clusters ready, 7 updating, 2 offline`, and the names of the last group. Clusters that are updating are named only if
 * all of them can be: they change all the time, and each change would be another status.
 */
function clusterGroups(rollout: MessageRollout): Sentence {
  const { clusters } = rollout;
  const groups = [
    { count: clusters.updating, word: "updating", names: clusters.updatingNames },
    { count: clusters.paused, word: "paused", names: clusters.pausedNames },
    { count: clusters.failed, word: "failing", names: clusters.failedNames },
    { count: clusters.offline, word: "offline", names: clusters.offlineNames },
  ].filter((group) => group.count > 0);
  const head = [countReady(rollout), ...groups.map((group) => `${group.count} ${group.word}`)].join(", ");
  const last = groups.at(-1);
  if (last === undefined || (last.word === "updating" && last.count > limits.namesInDescriptionMax)) return { head };
  return { head, names: last.names, count: last.count };
}

/** Describes a wait that may last long but is not a failure, so that users see why the commit is still pending. */
function standing(waitingFor: readonly Reason[]): string {
  for (const { code, message } of waitingFor) {
    if (code === "DependencyWait") {
      const bundles = /not ready: \[([^\]]*)\]/.exec(message)?.[1];
      return bundles === undefined ? "waiting for another bundle" : oneLine(`waiting for ${bundles.split(" ").join(", ")}`);
    }
    if (code === "OffSchedule") return "outside of the schedule";
    if (code === "WaitingForValues") return "waiting for Helm values";
    if (code === "Modified") return errorLine(message) || "live resources differ";
    if (code === "AwaitingAgent") return `last error, from before this commit: ${errorLine(message)}`;
  }
  return "";
}
