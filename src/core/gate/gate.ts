import { z } from "zod";
import { limits } from "../limits.ts";
import type { Rule } from "../notification/rule.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { confirmed, dipsSchema, isInDip, steadyAtMs, followDip } from "./dips.ts";
import { healthyForMsOf, steadyMsOf, unreadyGraceMsOf } from "./gate-times.ts";
import {
  type Restart,
  addHealthyTime,
  fullAtMs,
  healthyTimeSchema,
  isCatchingUp,
  checkEveryMs,
  startTime,
  whyRestart,
} from "./healthy-time.ts";
import type { Observation } from "./observation.ts";
import { setbackAfter, setbackSchema } from "./setback.ts";

/** What the stream of a gate remembers. A gate is a commit status with `healthyFor`. */
export const gateSchema = z.object({
  time: healthyTimeSchema,
  dips: dipsSchema.optional(),
  setback: setbackSchema.optional(),
  /** The commit judged deployed since the healthy time started; "" if none. A new process need not wait for that verdict. */
  deployedCommit: z.string(),
  /** When the healthy time will be complete, as announced in the pending status; 0 if the status names no time. */
  announcedMs: z.number(),
  /**
   * What became of the commits that passed. "running": their content still runs. "ill" (it became unhealthy) and "rolledBack"
   * take the success back.
   */
  passed: z.record(z.string(), z.enum(["running", "replaced", "ill", "rolledBack"])),
  /** The number of messages about the current commit. */
  messages: z.number(),
});
export type Gate = Readonly<z.infer<typeof gateSchema>>;

/** The input for one check of a gate. */
export interface GateCheck {
  readonly rule: Rule;
  readonly rollout: Rollout;
  readonly observation: Observation;
}

/** The time in a pending status includes this margin, so that a short delay, such as a restart of Signalman, costs no write. */
export const announcedSlackMs = 300_000;

/** The gate's state after one check. This is the only function that lets a commit pass. */
export function gateAfter(before: Gate | undefined, check: GateCheck, now: number): Gate {
  const { rule, rollout, observation } = check;
  const { commit } = rollout.key;
  const gate = counted(before ?? { ...fresh(observation, now), passed: {}, messages: 0 }, check, now);
  const { time } = gate;
  const isDeployed = countsAsDeployed(gate, check, now);
  const { [commit]: _, ...others } = gate.passed;
  const next = { ...gate, deployedCommit: isDeployed ? commit : "", passed: others, announcedMs: 0 };
  if (!isDeployed || time.isStopped) return next;
  const neededMs = neededMsOf(gate, rule);
  const passes = time.provenMs >= neededMs && observation.missingSinceMs === Infinity && !isInDip(gate);
  const stays = gate.passed[commit] === "running" && time.provenMs >= healthyForMsOf(rule);
  if (passes || stays) return { ...next, setback: undefined, passed: { ...others, [commit]: "running" } };
  if (time.isBlind || causeOf(gate, check) !== undefined) return next;
  const fullMs = fullAtMs(time, isInDip(gate) ? { ...observation, healthySinceMs: now } : observation, neededMs);
  const isAnnounced = gate.announcedMs <= fullMs && fullMs <= gate.announcedMs + announcedSlackMs;
  return { ...next, announcedMs: isAnnounced ? gate.announcedMs : fullMs };
}

/**
 * True if the rollout's commit is deployed and still runs. A commit that the gate has seen deployed stays so while its rollout is
 * "deploying" again, as in a dip or after a restart of Signalman. It also stays so if a further Job for it fails.
 */
function countsAsDeployed(gate: Gate, { rollout, observation }: GateCheck, now: number): boolean {
  const { commit } = rollout.key;
  const isInDoubtOnly = rollout.phase === "deploying" || rollout.failure?.kind === "job";
  const wasDeployed = isInDoubtOnly && gate.deployedCommit === commit && now < lacksClusterFromMs(observation);
  const runs = observation.healthySinceMs !== Infinity || isInDip(gate);
  return commit !== "" && (rollout.phase === "ready" || wasDeployed) && runs;
}

/** The status text that says why the healthy time restarted or stopped. The text stays through a crash loop's healthy rounds. */
export function causeOf(gate: Gate, { rule, rollout }: GateCheck): string | undefined {
  const { setback, dips, time } = gate;
  if (setback?.commit === rollout.key.commit && isRecovering(gate, rule)) return setback.description;
  return time.countedMs < steadyAtMs(gate, rule) ? dips?.description : undefined;
}

function fresh(observation: Observation, now: number): Pick<Gate, "time" | "dips" | "deployedCommit" | "announcedMs"> {
  return { time: startTime(observation, now), dips: undefined, deployedCommit: "", announcedMs: 0 };
}

/** Lets the healthy time go on, stand still, or start again. */
function counted(gate: Gate, check: GateCheck, now: number): Gate {
  const { rule, observation } = check;
  const restart = whyRestart(gate.time, observation, rule);
  if (restart === "replaced") return restarted(gate, { ...check, restart }, now);
  const hasGrace =
    unreadyGraceMsOf(rule) > 0 && gate.time.countedMs > 0 && !isRecovering(gate, rule) && !isCatchingUp(gate.time, now);
  if (isInDip(gate) || (hasGrace && observation.unreadySinceMs !== Infinity)) {
    const graced = followDip(gate, check, now);
    return graced === null ? restarted(gate, { ...check, restart: "ill" }, now) : { ...gate, ...graced };
  }
  const dips = gate.dips && confirmed(gate.dips, observation);
  if (restart !== null || dips === null) return restarted(gate, { ...check, restart: restart ?? "ill" }, now);
  return { ...gate, dips, time: addHealthyTime(gate.time, observation, now) };
}

function restarted(gate: Gate, { rule, rollout, observation, restart }: GateCheck & { restart: Restart }, now: number): Gate {
  const { commit } = rollout.key;
  const isKnown = gate.setback?.commit === commit && isRecovering(gate, rule);
  const isNews = restart === "ill" && commit !== "" && gate.deployedCommit === commit && !isKnown;
  const kept = restart === "replaced" ? undefined : gate.setback;
  const { time, ...start } = fresh(observation, now);
  const setback = isNews ? setbackAfter(kept, commit, observation) : kept;
  return { ...gate, ...start, time: addHealthyTime(time, observation, now), setback, passed: passedAfter(gate, restart) };
}

/** True from a setback until the steady time has been counted. A dip in between gets no grace. */
function isRecovering({ setback, time }: Gate, rule: Rule): boolean {
  return setback !== undefined && time.countedMs < steadyMsOf(rule);
}

/**
 * The counted time that a commit needs to pass. A dip near the end may be the first round of a crash loop, so it extends the
 * time.
 */
function neededMsOf(gate: Gate, rule: Rule): number {
  return Math.max(healthyForMsOf(rule), steadyAtMs(gate, rule));
}

/** When a missing BundleDeployment takes a success back. A short gap, as when a cluster joins another target, does not. */
export function lacksClusterFromMs({ missingSinceMs }: Observation): number {
  return missingSinceMs + limits.steadyMinMs;
}

function passedAfter({ passed }: Gate, restart: Restart): Gate["passed"] {
  if (restart === "unfinished") return passed;
  return Object.fromEntries(Object.entries(passed).map(([commit, it]) => [commit, it === "running" ? restart : it]));
}

/** The gate must be checked again once the watches have delivered all changes up to this time. */
export function nextCheckMs(gate: Gate, { rule, observation }: GateCheck): number {
  const { time, dips } = gate;
  const confirmedMs = dips?.unconfirmed?.untilMs ?? Infinity;
  if (time.isStopped) return confirmedMs;
  if (time.isBlind) return Math.min(confirmedMs, observation.silentFromMs);
  const neededMs = neededMsOf(gate, rule);
  const isHealthy = observation.healthySinceMs !== Infinity;
  // A gate with a grace is still checked after it has passed, because it must know that it was watching when a dip begins.
  const keepsChecking = isHealthy ? time.provenMs < neededMs || unreadyGraceMsOf(rule) > 0 : isInDip(gate);
  if (!keepsChecking) return observation.silentFromMs;
  // Gates with the same `healthyFor` are checked together, so that they share their writes.
  const everyMs = checkEveryMs(time.countedMs < neededMs ? healthyForMsOf(rule) : Infinity);
  const regularMs = (Math.floor(time.countedUntilMs / everyMs) + 1) * everyMs;
  const fullMs = time.countedMs < neededMs ? fullAtMs(time, observation, neededMs) : Infinity;
  return Math.min(regularMs, fullMs, confirmedMs, observation.silentFromMs);
}

const checkinPollMaxMs = 15_000;

/** How often a gate that waits only for check-ins must read them. A punctual check-in causes no verdict (routine-checkin.ts). */
export function checkinPollMs(gate: Gate, rule: Rule): number {
  const { time } = gate;
  const neededMs = neededMsOf(gate, rule);
  const isWaiting = time.provenMs < neededMs && time.countedMs >= neededMs;
  if (time.isStopped) return checkinPollMaxMs;
  return isWaiting ? Math.min(checkEveryMs(healthyForMsOf(rule)), checkinPollMaxMs) : Infinity;
}

/** A key of the gate's state. The key changes only if the state has changed enough to justify a write of the Delivery. */
export function storedKeyOf(gate: Gate, rule: Rule): string {
  const { time, dips, setback, deployedCommit, announcedMs, passed, messages } = gate;
  const isCounting = time.countedMs > 0 && time.countedMs < neededMsOf(gate, rule) && !time.isStopped && !isInDip(gate);
  const check = isCounting ? Math.floor(time.countedUntilMs / checkEveryMs(healthyForMsOf(rule))) : 0;
  const reports = time.countedMs > 0 && time.reports;
  return JSON.stringify([
    dips,
    setback,
    deployedCommit,
    announcedMs,
    passed,
    messages,
    reports,
    time.isStopped,
    time.isBlind,
    check,
  ]);
}
