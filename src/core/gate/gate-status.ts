import { buildFailureSentence } from "../message/sentences/failure-sentence.ts";
import type { CommitResult, GateStatus, PreparedStatus } from "../message/message.ts";
import { shortenSha } from "../message/sentences/names.ts";
import { prepareStatus } from "../message/public/prepared-status.ts";
import { formatDuration } from "../fields/duration.ts";
import { getHealthyForMs, getUnreadyGraceMs } from "./gate-durations.ts";
import { type Gate, type GateCheck, announcedSlackMs, describeTimerInterruption } from "./gate.ts";
import { formatGatePassed } from "../released/status-texts.ts";
import { verdictTexts } from "../message/sentences/verdict-labels.ts";

const unmonitoredTexts = {
  paused: "Timer stopped: Fleet does not monitor paused bundles",
  offSchedule: "Timer stopped: Fleet does not monitor clusters outside their schedule",
} as const;

/**
 * A gate with a shorter soak time shows no time of day. That time includes a margin of minutes, which would look like a mistake
 * next to a soak time of a few seconds.
 */
const showsClockTimeFromMs = 60_000;

/**
 * The status of Fleet's current commit. It shows no progress, so that a healthy commit costs three writes. Hosts truncate the
 * text, so the time or the cause comes first.
 */
export function buildCurrentGateStatus(gate: Gate, check: GateCheck): PreparedStatus {
  const { passed, announcedMs } = gate;
  const { rule, rollout, observation } = check;
  const duration = formatDuration(getHealthyForMs(rule));
  const clusters = `${rollout.clusters.total}/${rollout.clusters.total} clusters`;
  if (passed[rollout.key.commit] === "running") return prepareStatus("success", { prefix: formatGatePassed(duration, clusters) });
  // A failed rollout fails the gate unless its commit still counts as deployed, as when only a further Job has failed.
  if (rollout.phase === "failed" && gate.deployedCommit === "") return prepareStatus("failure", buildFailureSentence(rollout));
  if (observation.missedCheckinNames.length > 0)
    return prepareStatus("pending", {
      prefix: "Timer stopped: a cluster is not checking in",
      names: observation.missedCheckinNames,
    });
  if (observation.unmonitored !== undefined)
    return prepareStatus("pending", {
      prefix: unmonitoredTexts[observation.unmonitored.cause],
      names: observation.unmonitored.names,
    });
  const hasAnnouncedTime = announcedMs !== 0;
  if (!hasAnnouncedTime) {
    const problem = describeTimerInterruption(gate, check);
    if (problem === undefined)
      return prepareStatus("pending", { prefix: `Waiting for the commit to be healthy on every cluster for ${duration}` });
    return { state: "pending", description: problem.description, publicDescription: problem.publicDescription };
  }
  const prefix =
    getHealthyForMs(rule) < showsClockTimeFromMs
      ? `Waiting for all clusters to stay healthy for ${duration} and for their agents to check in`
      : `Passes by ${formatNextMinute(announcedMs + announcedSlackMs + observation.checkinMaxMs)} if ${clusters} stay healthy (${duration})`;
  const restart = gate.setback;
  if (restart?.commit !== rollout.key.commit) return prepareStatus("pending", { prefix });
  const remedy = restart.wasDip && getUnreadyGraceMs(rule) === 0 ? " by an unready Pod; see unreadyGrace" : "";
  return prepareStatus("pending", {
    prefix: `${prefix}. Restarted ${restart.count === 1 ? "once" : `${restart.count} times`}${remedy}`,
  });
}

function formatNextMinute(ms: number): string {
  return `${new Date(Math.ceil(ms / 60_000) * 60_000).toISOString().slice(0, 16).replace("T", " ")} UTC`;
}

/** The status that closes a replaced commit. It is never a success: a commit passes only while it is the current one. */
export function buildReplacedGateStatus(
  sha: string,
  { passed }: Gate,
  { rollout }: GateCheck,
): GateStatus & Pick<CommitResult, "result"> {
  const current = shortenSha(rollout.key.commit);
  const buildRevoked = (text: string) =>
    ({ sha, overwrites: "anything", ...prepareStatus("failure", { prefix: text }) }) as const;
  if (passed[sha] === "rolledBack")
    return { ...buildRevoked(`${verdictTexts.rolledBack.label} to ${current}`), result: "rolledBack" };
  if (passed[sha] === "ill")
    return { ...buildRevoked(`Became unhealthy after it passed; replaced by ${current}`), result: "failed" };
  // A commit that has passed keeps its success, if the git host has received it. Only a pending status is overwritten then.
  const overwrites = sha in passed ? "pending" : "anything";
  return {
    sha,
    overwrites,
    result: "leftBehind",
    ...prepareStatus("error", { prefix: `Replaced by ${current} before the gate passed` }),
  };
}
