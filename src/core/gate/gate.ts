import { z } from "zod";
import { limits } from "../limits.ts";
import type { Rule } from "../notification/rule.ts";
import type { Rollout } from "../rollout/rollout.ts";
import { type Restart, countOn, fullAtMs, healthyTimeSchema, lookEveryMs, startTime, whyRestart } from "./healthy-time.ts";
import type { Sight } from "./sight.ts";

/** What the stream of a gate remembers. A gate is a commit status with `healthyFor`. */
export const gateSchema = z.object({
  time: healthyTimeSchema,
  /** The commit that was judged deployed since the time started; "" if none. A new process need not wait for that again. */
  deployedCommit: z.string(),
  /** The time that the pending status names; 0 if it names none. */
  announcedMs: z.number(),
  /** What became of the commits that passed. running: their content still runs. ill and rolledBack take the success back. */
  passed: z.record(z.string(), z.enum(["running", "replaced", "ill", "rolledBack"])),
  /** The number of messages about the current commit. */
  messages: z.number(),
});
export type Gate = Readonly<z.infer<typeof gateSchema>>;

/** One look of a gate at its GitRepo. */
export interface GateLook {
  readonly rule: Rule;
  readonly rollout: Rollout;
  readonly sight: Sight;
}

/** 0 if the rule is not a gate. */
export function healthyForMsOf({ config }: Rule): number {
  return "healthyForMs" in config ? config.healthyForMs : 0;
}

/** A shorter delay, such as a restart of Signalman, is not worth a write. */
const announcedSlackMs = 300_000;

/** The only function that lets a commit pass. */
export function gateAfter(before: Gate | undefined, { rule, rollout, sight }: GateLook, now: number): Gate {
  const { commit } = rollout.key;
  const healthyForMs = healthyForMsOf(rule);
  const fresh = { time: startTime(sight, now), deployedCommit: "", announcedMs: 0 };
  const known: Gate = before ?? { ...fresh, passed: {}, messages: 0 };
  const restart = whyRestart(known.time, sight, rule);
  const gate = restart === null ? known : { ...known, ...fresh, passed: passedAfter(known, restart) };
  const time = countOn(gate.time, sight, now);
  const wasDeployed = rollout.phase === "deploying" && gate.deployedCommit === commit && now < lacksClusterFromMs(sight);
  const isDeployed = commit !== "" && (rollout.phase === "ready" || wasDeployed) && sight.healthySinceMs !== Infinity;
  const isCounting = isDeployed && !time.isStopped;
  const { [commit]: _, ...others } = gate.passed;
  const next = { ...gate, time, deployedCommit: isDeployed ? commit : "", passed: others, announcedMs: 0 };
  if (!isCounting) return next;
  const mayPass = sight.missingSinceMs === Infinity || gate.passed[commit] === "running";
  if (time.provenMs >= healthyForMs && mayPass) return { ...next, passed: { ...others, [commit]: "running" } };
  const fullMs = fullAtMs(time, sight, healthyForMs);
  const isAnnounced = gate.announcedMs <= fullMs && fullMs <= gate.announcedMs + announcedSlackMs;
  return { ...next, announcedMs: isAnnounced ? gate.announcedMs : fullMs };
}

/** When a missing BundleDeployment takes a success back. A short gap, as when a cluster joins another target, does not. */
export function lacksClusterFromMs({ missingSinceMs }: Sight): number {
  return missingSinceMs + limits.steadyMinMs;
}

function passedAfter({ passed }: Gate, restart: Restart): Gate["passed"] {
  if (restart === "unfinished") return passed;
  return Object.fromEntries(Object.entries(passed).map(([commit, it]) => [commit, it === "running" ? restart : it]));
}

/** The gate must look again once the watches have come this far. */
export function nextLookMs({ time }: Gate, { rule, sight }: GateLook): number {
  if (time.isStopped) return Infinity;
  const healthyForMs = healthyForMsOf(rule);
  if (sight.healthySinceMs === Infinity || time.provenMs >= healthyForMs) return sight.silentFromMs;
  // Gates with the same `healthyFor` look together, so that they share their writes.
  const everyMs = lookEveryMs(time.countedMs < healthyForMs ? healthyForMs : Infinity);
  const regularMs = (Math.floor(time.countedUntilMs / everyMs) + 1) * everyMs;
  const fullMs = time.countedMs < healthyForMs ? fullAtMs(time, sight, healthyForMs) : Infinity;
  return Math.min(regularMs, fullMs, sight.silentFromMs);
}

const checkinPollMaxMs = 15_000;

/** A punctual check-in has no GitRepo judged, so a gate that waits only for check-ins reads them this often. */
export function checkinPollMs({ time }: Gate, rule: Rule): number {
  const healthyForMs = healthyForMsOf(rule);
  const isWaiting = time.provenMs < healthyForMs && time.countedMs >= healthyForMs;
  if (time.isStopped) return checkinPollMaxMs;
  return isWaiting ? Math.min(lookEveryMs(healthyForMs), checkinPollMaxMs) : Infinity;
}

/** Equal for two gates unless the difference is worth a write of the Delivery. */
export function storedKeyOf({ time, ...gate }: Gate, rule: Rule): string {
  const healthyForMs = healthyForMsOf(rule);
  const isCounting = time.countedMs > 0 && time.countedMs < healthyForMs && !time.isStopped;
  const look = isCounting ? Math.floor(time.countedUntilMs / lookEveryMs(healthyForMs)) : 0;
  return JSON.stringify([gate, time.countedMs > 0 && time.reports, time.isStopped, look]);
}
