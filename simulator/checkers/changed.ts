import type { Status } from "../simulation/ledger.ts";
import type { SimulatedWorld } from "../simulation/simulated-world.ts";
import { textOf } from "../simulation/truth-timeline.ts";
import { gitRepoOf, isOfGroup, targetOf } from "./contexts.ts";
import { repositoryWith } from "./repository-with.ts";
import type { Checker, Violation } from "./violation.ts";

/** A success on a commit that Fleet was meant to run. */
interface Success {
  readonly status: Status;
  /** The content and values that the commit has for the status's target. */
  readonly release: string;
}

/**
 * Checks "No changes" and "Deployed to" in each target, against the success before it. Only a commit's first success counts: a
 * later one is about another attempt.
 */
export const changed: Checker<SimulatedWorld> = (world) => {
  const statuses = world.ledger.of("status").filter(({ context, sha, description }) => {
    return (
      /^(?:No changes|Deployed to)/.test(description) &&
      !isOfGroup(context) &&
      world.wanted.ever(gitRepoOf(context)).includes(sha)
    );
  });
  return [...Map.groupBy(statuses, (it) => it.context).values()].flatMap((own) => {
    const successes = own.map((status): Success => ({ status, release: releaseOf(world, status) }));
    return successes.flatMap((success, index): Violation[] => {
      const { ms, context, sha, description } = success.status;
      const before = successes[index - 1];
      if (before === undefined || own.findIndex((it) => it.sha === sha) < index || !isDenied(world, before, success)) return [];
      return [{ promise: "changed", ms, text: `${context}: "${description}" on ${sha}, after ${before.status.sha}` }];
    });
  });
};

function isDenied(world: SimulatedWorld, before: Success, { status, release }: Success): boolean {
  const gitRepo = gitRepoOf(status.context);
  const wanted = world.wanted.of(gitRepo).filter((it) => it.fromMs <= status.ms);
  const [former, last] = wanted.slice(-2);
  // A commit in between may have made the change, or made another change that this commit reverts.
  if (former?.sha !== before.status.sha || last?.sha !== status.sha || before.status.ms > last.fromMs) return false;
  // A forced sync, a late webhook, or a cluster that joins or moves may have the same effect.
  if (
    world.truth.redeployedMs.some((ms) => ms >= former.fromMs && ms <= status.ms) ||
    world.isDisturbed ||
    world.shards.length > 1
  )
    return false;
  if (status.description.startsWith("No changes")) return release !== before.release;
  // If a process died before it stored the ids, its successor cannot compare them, so a commit counts as a change.
  const hasRestarted = world.ledger.of("look").some(({ why, ms }) => why === "start" && ms >= former.fromMs && ms <= status.ms);
  // Fleet left the previous commit after its success, and then returned to it. The return is a change that no status has
  // reported.
  const hasReturned = before.status.ms < former.fromMs;
  return release === before.release && !hasRestarted && !hasReturned;
}

function releaseOf(world: SimulatedWorld, { context, sha }: Status): string {
  return textOf(repositoryWith(world.find(gitRepoOf(context)), sha).commit(sha).tree, targetOf(context));
}
