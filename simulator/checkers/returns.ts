import { stages } from "../simulation/simulated-notification.ts";
import type { ObservedWorld } from "./observed-world.ts";
import { repositoryWith } from "./repository-with.ts";

/** A GitRepo's step from one commit to another. */
export interface Step {
  readonly gitRepo: string;
  readonly from: string;
  readonly to: string;
}

/** After this time plus a polling interval, Fleet has left a commit that is no longer wanted. */
const leftLateMs = 30_000;

/** True if the two commits have diverged, and the clusters had already run `to` by the time that they left `from`. */
export function isReturn(world: ObservedWorld, { gitRepo, from, to }: Step, ms: number): boolean {
  const repository = repositoryWith(world.find(gitRepo), to);
  if (repository.relation(from, to) !== "diverged") return false;
  const wanted = world.wanted.of(gitRepo).filter((it) => it.fromMs <= ms);
  const first = wanted.find((it) => it.sha === to);
  const left = wanted.findLast((it) => it.sha === from);
  if (first === undefined || left === undefined || left.fromMs < first.fromMs) return false;
  const untilMs = Math.min(ms, left.toMs + world.pollingIntervalMs + leftLateMs);
  const { tree } = repository.commit(to);
  const targets = world.isDivided ? ["", ...stages] : [undefined];
  return targets.some((target) =>
    world.truth.wasTrue({ gitRepo, tree, ...(target !== undefined && { target }) }, [first.fromMs, untilMs]),
  );
}

/** An unambiguous return: `to` was wanted, then a diverged commit for the first time, then `to` again. */
export interface PlainReturn extends Step {
  /** The earlier interval in which `to` was wanted. */
  readonly before: { readonly fromMs: number; readonly toMs: number };
  /** The interval in which it was wanted again. */
  readonly again: { readonly fromMs: number; readonly toMs: number };
}

export function plainReturns(world: ObservedWorld, gitRepo: string): readonly PlainReturn[] {
  const wanted = world.wanted.of(gitRepo);
  return wanted.flatMap((left, index) => {
    const [before, again] = [wanted[index - 1], wanted[index + 1]];
    if (before === undefined || before.sha !== again?.sha || wanted.find((it) => it.sha === left.sha) !== left) return [];
    const repository = repositoryWith(world.find(gitRepo), left.sha);
    const isDiverged = repository.commits.has(again.sha) && repository.relation(left.sha, again.sha) === "diverged";
    return isDiverged ? [{ gitRepo, from: left.sha, to: again.sha, before, again }] : [];
  });
}
