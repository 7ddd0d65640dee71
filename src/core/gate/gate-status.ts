import { failureSentence } from "../message/sentences/failure-sentence.ts";
import type { Fate, GateStatus } from "../message/message.ts";
import { shortSha } from "../message/sentences/names.ts";
import { type CommitState, commitState } from "../message/status/status-description.ts";
import { formatDuration } from "../fields/duration.ts";
import { healthyForMsOf, unreadyGraceMsOf } from "./gate-times.ts";
import { type Gate, type GateLook, announcedSlackMs, causeOf } from "./gate.ts";
import { passedText } from "../released/status-words.ts";
import { verdictWords } from "../message/sentences/verdict-words.ts";

const blindTexts = {
  paused: "No time counts while Fleet's agent does not look, in a pause",
  offSchedule: "No time counts while Fleet's agent does not look, outside a schedule",
} as const;

/**
 * The status of Fleet's current commit. It shows no progress, so that a healthy commit costs three writes.
 * Hosts cut the text, so the time or the cause comes first.
 */
export function currentStatus(gate: Gate, look: GateLook): CommitState {
  const { passed, announcedMs, setback } = gate;
  const { rule, rollout, sight } = look;
  const duration = formatDuration(healthyForMsOf(rule));
  const clusters = `${rollout.clusters.total}/${rollout.clusters.total} clusters`;
  if (passed[rollout.key.commit] === "running") return commitState("success", { opening: passedText(duration, clusters) });
  if (rollout.phase === "failed" && gate.deployedCommit === "") return commitState("failure", failureSentence(rollout));
  if (sight.silentNames.length > 0)
    return commitState("pending", { opening: "No time counts while a cluster does not check in", names: sight.silentNames });
  if (sight.blind !== undefined)
    return commitState("pending", { opening: blindTexts[sight.blind.cause], names: sight.blind.names });
  const own = setback?.commit === rollout.key.commit ? setback : undefined;
  if (announcedMs === 0)
    return commitState("pending", {
      opening: causeOf(gate, look) ?? `Passes once it has been healthy on every cluster for ${duration}`,
    });
  const opening = `Passes by ${minuteAfter(announcedMs + announcedSlackMs + sight.checkinMaxMs)} if ${clusters} stay healthy (${duration})`;
  if (own === undefined) return commitState("pending", { opening });
  const remedy = own.wasDip && unreadyGraceMsOf(rule) === 0 ? "; any unready Pod does that without unreadyGrace" : "";
  return commitState("pending", { opening: `${opening}. Restarted ${own.count === 1 ? "once" : `${own.count} times`}${remedy}` });
}

function minuteAfter(ms: number): string {
  return `${new Date(Math.ceil(ms / 60_000) * 60_000).toISOString().slice(0, 16).replace("T", " ")} UTC`;
}

/** The status that closes a replaced commit. It is never a success: a commit passes only while it is the current one. */
export function replacedStatus(sha: string, { passed }: Gate, { rollout }: GateLook): GateStatus & Pick<Fate, "fate"> {
  const current = shortSha(rollout.key.commit);
  const takenBack = (opening: string) => ({ sha, over: "anything", ...commitState("failure", { opening }) }) as const;
  if (passed[sha] === "rolledBack") return { ...takenBack(`${verdictWords.rolledBack.label} to ${current}`), fate: "rolledBack" };
  if (passed[sha] === "ill") return { ...takenBack(`Became unhealthy after it passed; replaced by ${current}`), fate: "failed" };
  // A commit that has passed keeps its success, if the git host has received it. Only a pending status is overwritten then.
  const over = sha in passed ? "pending" : "anything";
  return {
    sha,
    over,
    fate: "leftBehind",
    ...commitState("error", { opening: `${verdictWords.replaced.label} by ${current} before it passed` }),
  };
}
