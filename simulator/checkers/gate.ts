import type { GateTimes } from "../simulation/gate-world.ts";
import type { Status } from "../simulation/ledger.ts";
import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { checkinMs } from "../simulation/world-timings.ts";
import { repositoryWith } from "./repository-with.ts";
import { plainReturns } from "./returns.ts";
import type { Violation } from "./violation.ts";

/** If an agent is offline for less than this, no check-in is late enough to be detected. */
const unnoticedSilenceMs = checkinMs + 120_000;

/**
 * Checks that no gate is green early: the clusters must have run the commit's own content, healthy and without interruption,
 * while a process watched for `healthyForMs`. With a grace period, a series of brief outages that is shorter than the grace
 * period is not an interruption. Also checks that once the world has settled, no gate is still counting, and that a release which
 * was rolled back is not green.
 */
export function gate(world: SimulatedWorld, times: GateTimes): readonly Violation[] {
  const statuses = world.ledger.of("status");
  const early = statuses.flatMap((status) => {
    if (status.state !== "success") return [];
    const earnedMs = earnedIn(world, status, times);
    const { healthyForMs } = times;
    return earnedMs + world.unseenMs >= healthyForMs ? [] : [broken(status, `is green after ${earnedMs} of ${healthyForMs} ms`)];
  });
  const last = new Map(statuses.map((it) => [`${it.context} ${it.sha}`, it]));
  const shut = [...last.values()].filter(
    (it) => it.state === "pending" && /^Passes by | to stay healthy for /.test(it.description),
  );
  const kept = [...last.values()].filter((it) => it.state === "success" && wasTakenBack(world, it, statuses));
  return [...early, ...[...shut, ...kept].map((it) => broken(it, `is left at "${it.description}"`))];
}

/** True if the GitRepo ends at a diverged commit that had passed this gate before the status's commit came. */
function wasTakenBack(world: SimulatedWorld, { context, sha }: Status, statuses: readonly Status[]): boolean {
  const [, gitRepo = ""] = context.split("/");
  const passed = statuses.filter((it) => it.context === context && it.state === "success");
  return plainReturns(world, gitRepo).some(
    ({ from, to, before, again }) =>
      from === sha &&
      again.toMs === Infinity &&
      passed.some((it) => it.sha === to && before.fromMs <= it.ms && it.ms < before.toMs) &&
      passed.some((it) => it.sha === to && again.fromMs <= it.ms),
  );
}

function broken({ ms, context, sha }: Status, text: string): Violation {
  return { promise: "gate", ms, text: `${context} of ${sha} ${text}` };
}

/**
 * The longest healthy time that the status's commit had accumulated at any point while the status was in flight, according to the
 * clusters' true state.
 */
function earnedIn(world: SimulatedWorld, { context, sha, sinceMs, ms: lastMs }: Status, times: GateTimes): number {
  const [, gitRepo = "", target = ""] = context.split("/");
  const { tree } = repositoryWith(world.find(gitRepo), sha).commit(sha);
  const { unseenMs } = world;
  // A shorter healthy interval next to a brief outage is one cycle of a crash loop. No gate may require less.
  const steadyMs = Math.min(600_000, times.healthyForMs / 2) - unseenMs;
  // `spellMs` is the healthy time since the last outage. It is added once it is steady, or if no outage came before it.
  const zero = () => ({ keptMs: 0, spellMs: 0, seriesMs: 0 });
  let run = zero();
  const isSteady = () => run.seriesMs === 0 || run.spellMs >= steadyMs;
  const earnedMs = () => run.keptMs + (isSteady() ? run.spellMs : 0);
  let mostMs = 0;
  let deniedMs = 0;
  let isDip = true;
  for (const { fromMs, toMs, kind } of world.truth.spells({ gitRepo, tree })) {
    if (fromMs > lastMs) break;
    const untilMs = Math.min(toMs, lastMs);
    if (world.truth.wasTrue({ gitRepo, tree, target }, [fromMs, fromMs])) {
      [deniedMs, isDip] = [0, true];
      // In a world with targets, the cluster that is offline may belong to another.
      const isSilent = kind === "unknown" && !world.isDivided && toMs - fromMs > unnoticedSilenceMs + world.staleMaxMs;
      if (!isSilent) run.spellMs += watchedMs(world, fromMs, untilMs);
      if (toMs > sinceMs - unseenMs) mostMs = Math.max(mostMs, earnedMs());
      continue;
    }
    // No agent detects a shorter unhealthy interval.
    const noticedMs = Math.min(untilMs - fromMs, deniedMs + untilMs - fromMs - unseenMs);
    const isSameDip = deniedMs > unseenMs;
    deniedMs += untilMs - fromMs;
    isDip &&= world.truth.ranAt({ gitRepo, tree, target }, fromMs);
    if (deniedMs <= unseenMs) continue;
    const seriesMs = noticedMs + (isSameDip || !isSteady() ? run.seriesMs : 0);
    run = isDip && seriesMs < times.unreadyGraceMs ? { keptMs: earnedMs(), spellMs: 0, seriesMs } : zero();
  }
  return mostMs;
}

function watchedMs({ shards }: SimulatedWorld, fromMs: number, toMs: number): number {
  const terms = shards.flatMap((it) => it.terms);
  const sumMs = terms.reduce((sum, it) => sum + Math.max(0, Math.min(toMs, it.toMs) - Math.max(fromMs, it.fromMs)), 0);
  return Math.min(sumMs, toMs - fromMs);
}
