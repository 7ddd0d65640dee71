import { failureSentence } from "../message/failure-sentence.ts";
import type { Fate, GateStatus } from "../message/message.ts";
import { shortSha } from "../message/names.ts";
import { type CommitState, commitState } from "../message/status-description.ts";
import { formatDuration } from "../fields/duration.ts";
import { type Gate, type GateLook, healthyForMsOf } from "./gate.ts";
import { passedText } from "./passed-text.ts";

/** The status of Fleet's current commit. It shows no progress, so that a healthy commit costs three writes. */
export function currentStatus({ passed, announcedMs }: Gate, { rule, rollout, sight }: GateLook): CommitState {
  const duration = formatDuration(healthyForMsOf(rule));
  const clusters = `${rollout.clusters.total}/${rollout.clusters.total} clusters`;
  if (passed[rollout.key.commit] === "running") return commitState("success", { opening: passedText(duration, clusters) });
  if (rollout.phase === "failed") return commitState("failure", failureSentence(rollout));
  if (sight.silentNames.length > 0)
    return commitState("pending", { opening: "No time counts while a cluster does not check in", names: sight.silentNames });
  if (announcedMs === 0)
    return commitState("pending", { opening: `Passes once it has been healthy on every cluster for ${duration}` });
  const time = `${new Date(announcedMs).toISOString().slice(0, 19).replace("T", " ")} UTC`;
  return commitState("pending", { opening: `Healthy on ${clusters}; passes when they check in after ${time} (${duration})` });
}

/** The status that closes a replaced commit. It is never a success: a commit passes only while it is the current one. */
export function replacedStatus(sha: string, { passed }: Gate, { rollout }: GateLook): GateStatus & Pick<Fate, "fate"> {
  const current = shortSha(rollout.key.commit);
  const takenBack = (opening: string) => ({ sha, over: "anything", ...commitState("failure", { opening }) }) as const;
  if (passed[sha] === "rolledBack") return { ...takenBack(`Rolled back to ${current}`), fate: "rolledBack" };
  if (passed[sha] === "ill") return { ...takenBack(`Became unhealthy after it passed; replaced by ${current}`), fate: "failed" };
  // A success that was earned stays, if it has arrived.
  const over = sha in passed ? "pending" : "anything";
  return { sha, over, fate: "leftBehind", ...commitState("error", { opening: `Replaced by ${current} before it passed` }) };
}
