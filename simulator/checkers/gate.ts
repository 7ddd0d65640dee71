import type { Status } from "../simulation/ledger.ts";
import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { checkinMs } from "../simulation/world-timings.ts";
import { repositoryWith } from "./repository-with.ts";
import { plainReturns } from "./returns.ts";
import type { Violation } from "./violation.ts";

/** An agent that is away for less misses no check-in by enough to be noticed. */
const unnoticedSilenceMs = checkinMs + 120_000;

/**
 * Checks that no gate is green early: the clusters have run the commit's own content, healthy and without a break, while a
 * process watched for `healthyForMs`. Also checks that at the quiet end no gate is still counting, and that a
 * release which was taken back is not green.
 */
export function gate(world: SimulatedWorld, healthyForMs: number): readonly Violation[] {
  const statuses = world.ledger.of("status");
  const early = statuses.flatMap((status) => {
    if (status.state !== "success") return [];
    const earnedMs = earnedIn(world, status, [status.sinceMs - world.unseenMs, status.ms]);
    return earnedMs + world.unseenMs >= healthyForMs ? [] : [broken(status, `is green after ${earnedMs} of ${healthyForMs} ms`)];
  });
  const last = new Map(statuses.map((it) => [`${it.context} ${it.sha}`, it]));
  const shut = [...last.values()].filter((it) => it.state === "pending" && it.description.startsWith("Healthy"));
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

/** The most healthy time that the status's commit had at any moment of the span, by the clusters themselves. */
function earnedIn(world: SimulatedWorld, { context, sha }: Status, [firstMs, lastMs]: readonly [number, number]): number {
  const [, gitRepo = "", target = ""] = context.split("/");
  const { tree } = repositoryWith(world.find(gitRepo), sha).commit(sha);
  let earnedMs = 0;
  let mostMs = 0;
  let deniedMs = 0;
  for (const { fromMs, toMs, kind } of world.truth.standings({ gitRepo, tree })) {
    if (fromMs > lastMs) break;
    const untilMs = Math.min(toMs, lastMs);
    const isHeld = world.truth.wasTrue({ gitRepo, tree, target }, [fromMs, fromMs]);
    // In a world with targets, the cluster that is offline may belong to another.
    const isSilent = kind === "unknown" && !world.isDivided && toMs - fromMs > unnoticedSilenceMs + world.staleMaxMs;
    deniedMs = isHeld ? 0 : deniedMs + untilMs - fromMs;
    // No agent notices a shorter illness.
    if (deniedMs > world.unseenMs) earnedMs = 0;
    if (isHeld && !isSilent) earnedMs += watchedMs(world, fromMs, untilMs);
    if (isHeld && toMs > firstMs) mostMs = Math.max(mostMs, earnedMs);
  }
  return mostMs;
}

function watchedMs({ shards }: SimulatedWorld, fromMs: number, toMs: number): number {
  const terms = shards.flatMap((it) => it.terms);
  const sumMs = terms.reduce((sum, it) => sum + Math.max(0, Math.min(toMs, it.toMs) - Math.max(fromMs, it.fromMs)), 0);
  return Math.min(sumMs, toMs - fromMs);
}
