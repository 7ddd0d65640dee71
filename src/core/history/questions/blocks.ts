import { retryAdvice } from "../../message/sentences/failure-sentence.ts";
import type { Blocked, LastChange } from "../rollout-history.ts";
import { type App, type Stage, gitRepoOf, hasEnded } from "./apps.ts";

/** A GitRepo to which Fleet cannot apply commits. Its apps may all run well, but none of them gets a change. */
export interface Block extends Omit<Blocked, "sinceMs"> {
  /** NAMESPACE/NAME. */
  readonly gitRepo: string;
  /** Absent if only Fleet's status shows the block. */
  readonly sinceMs?: number | undefined;
  /** What to do; "" unless the cause may pass. */
  readonly advice: string;
}

/** The blocked GitRepos of these apps, each once. */
export function blocksAmong(apps: readonly App[]): readonly Block[] {
  const stages = apps.flatMap((app) => app.stages).filter(({ history }) => !hasEnded(history.whole ?? history));
  return [...Map.groupBy(stages, (it) => gitRepoOf(it.history))].flatMap(([gitRepo, own]) => {
    const found = storedBlockOf(own) ?? presentBlockOf(own);
    return found === undefined ? [] : { ...found, gitRepo, advice: retryAdvice(found.cause) };
  });
}

/** A change waits in the histories of only those stages that it may concern. */
function storedBlockOf(stages: readonly Stage[]): Blocked | undefined {
  const all = [...new Set(stages.flatMap(({ history }) => (history.whole ?? history).blocked ?? []))];
  const waiting = [...new Map<string, LastChange>(all.flatMap((it) => it.waiting).map((it) => [it.commit, it])).values()];
  return all[0] && { ...all[0], waiting, waitingCount: Math.max(waiting.length, ...all.map((it) => it.waitingCount)) };
}

/** A history lacks the block if an earlier version wrote it, or if Signalman is not running. */
function presentBlockOf(stages: readonly Stage[]): Omit<Blocked, "sinceMs"> | undefined {
  const cause = stages.find((it) => it.applyError !== undefined)?.applyError;
  return cause === undefined ? undefined : { cause, apps: [], waiting: [], waitingCount: 0 };
}

/** The stage's trouble, unless that only repeats the cause of a block. */
export function troubleBesideBlock({ history: { whole }, trouble, isTroubleOfWhole }: Stage): string | undefined {
  return whole?.blocked !== undefined && isTroubleOfWhole === true ? undefined : trouble;
}
