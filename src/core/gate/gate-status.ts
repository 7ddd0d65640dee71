import { failureSentence } from "../message/sentences/failure-sentence.ts";
import type { CommitResult, GateStatus } from "../message/message.ts";
import { shortSha } from "../message/sentences/names.ts";
import { type CommitState, commitState } from "../message/status/status-description.ts";
import { formatDuration } from "../fields/duration.ts";
import { healthyForMsOf, unreadyGraceMsOf } from "./gate-times.ts";
import { type Gate, type GateCheck, announcedSlackMs, causeOf } from "./gate.ts";
import { passedText } from "../released/status-words.ts";
import { verdictWords } from "../message/sentences/verdict-words.ts";

const blindTexts = {
  paused: "Timer stopped: Fleet does not monitor paused bundles",
  offSchedule: "Timer stopped: Fleet does not monitor clusters outside their schedule",
} as const;

/**
 * A gate with a shorter soak time names no time of day. That time has minutes to spare, and beside a few seconds it would
 * look like a mistake.
 */
const timedFromMs = 60_000;

/**
 * The status of Fleet's current commit. It shows no progress, so that a healthy commit costs three writes.
 * Hosts cut the text, so the time or the cause comes first.
 */
export function currentStatus(gate: Gate, check: GateCheck): CommitState {
  const { passed, announcedMs, setback } = gate;
  const { rule, rollout, observation } = check;
  const duration = formatDuration(healthyForMsOf(rule));
  const clusters = `${rollout.clusters.total}/${rollout.clusters.total} clusters`;
  if (passed[rollout.key.commit] === "running") return commitState("success", { opening: passedText(duration, clusters) });
  if (rollout.phase === "failed" && gate.deployedCommit === "") return commitState("failure", failureSentence(rollout));
  if (observation.silentNames.length > 0)
    return commitState("pending", {
      opening: "Timer stopped: a cluster is not checking in",
      names: observation.silentNames,
    });
  if (observation.blind !== undefined)
    return commitState("pending", { opening: blindTexts[observation.blind.cause], names: observation.blind.names });
  const own = setback?.commit === rollout.key.commit ? setback : undefined;
  if (announcedMs === 0)
    return commitState("pending", {
      opening: causeOf(gate, check) ?? `Waiting for the commit to be healthy on every cluster for ${duration}`,
    });
  const opening =
    healthyForMsOf(rule) < timedFromMs
      ? `Waiting for all clusters to stay healthy for ${duration} and for their agents to check in`
      : `Passes by ${minuteAfter(announcedMs + announcedSlackMs + observation.checkinMaxMs)} if ${clusters} stay healthy (${duration})`;
  if (own === undefined) return commitState("pending", { opening });
  const remedy = own.wasDip && unreadyGraceMsOf(rule) === 0 ? " by an unready Pod; see unreadyGrace" : "";
  return commitState("pending", { opening: `${opening}. Restarted ${own.count === 1 ? "once" : `${own.count} times`}${remedy}` });
}

function minuteAfter(ms: number): string {
  return `${new Date(Math.ceil(ms / 60_000) * 60_000).toISOString().slice(0, 16).replace("T", " ")} UTC`;
}

/** The status that closes a replaced commit. It is never a success: a commit passes only while it is the current one. */
export function replacedStatus(sha: string, { passed }: Gate, { rollout }: GateCheck): GateStatus & Pick<CommitResult, "result"> {
  const current = shortSha(rollout.key.commit);
  const takenBack = (opening: string) => ({ sha, over: "anything", ...commitState("failure", { opening }) }) as const;
  if (passed[sha] === "rolledBack")
    return { ...takenBack(`${verdictWords.rolledBack.label} to ${current}`), result: "rolledBack" };
  if (passed[sha] === "ill")
    return { ...takenBack(`Became unhealthy after it passed; replaced by ${current}`), result: "failed" };
  // A commit that has passed keeps its success, if the git host has received it. Only a pending status is overwritten then.
  const over = sha in passed ? "pending" : "anything";
  return {
    sha,
    over,
    result: "leftBehind",
    ...commitState("error", { opening: `Replaced by ${current} before the gate passed` }),
  };
}
