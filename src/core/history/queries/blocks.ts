import { getRetryAdvice } from "../../message/sentences/failure-sentence.ts";
import type { ApplyBlock, LastChange } from "../rollout-history.ts";
import { type HistoryApp, type HistoryStage, getSourceKey, hasHistoryEnded } from "./apps.ts";

/** A GitRepo to which Fleet cannot apply commits. Its apps may all be healthy, but none of them gets a change. */
export interface BlockedGitRepo extends Omit<ApplyBlock, "sinceMs"> {
  /** NAMESPACE/NAME. */
  readonly gitRepo: string;
  /** Absent if only Fleet's status shows the block. */
  readonly sinceMs?: number | undefined;
  /** What to do; "" unless the cause may be transient. */
  readonly advice: string;
}

/** The blocked GitRepos of these apps, each once. */
export function listBlockedGitRepos(apps: readonly HistoryApp[]): readonly BlockedGitRepo[] {
  const stages = apps.flatMap((app) => app.stages).filter(({ history }) => !hasHistoryEnded(history.parent ?? history));
  return [...Map.groupBy(stages, (it) => getSourceKey(it.history))].flatMap(([gitRepo, own]) => {
    const found = findStoredBlock(own) ?? findLiveBlock(own);
    return found === undefined ? [] : { ...found, gitRepo, advice: getRetryAdvice(found.cause) };
  });
}

/** A waiting change is listed only in the histories of the stages that it may affect. */
function findStoredBlock(stages: readonly HistoryStage[]): ApplyBlock | undefined {
  const all = [...new Set(stages.flatMap(({ history }) => (history.parent ?? history).blocked ?? []))];
  const waiting = [...new Map<string, LastChange>(all.flatMap((it) => it.waiting).map((it) => [it.commit, it])).values()];
  return all[0] && { ...all[0], waiting, waitingCount: Math.max(waiting.length, ...all.map((it) => it.waitingCount)) };
}

/** A history does not show the block if an earlier version wrote it, or if Signalman is not running. */
function findLiveBlock(stages: readonly HistoryStage[]): Omit<ApplyBlock, "sinceMs"> | undefined {
  const cause = stages.find((it) => it.applyError !== undefined)?.applyError;
  return cause === undefined ? undefined : { cause, apps: [], waiting: [], waitingCount: 0 };
}

/** The stage's problem, unless that only repeats the cause of a block. */
export function getProblemExceptBlock({ history: { parent }, problem, isProblemOfParent }: HistoryStage): string | undefined {
  return parent?.blocked !== undefined && isProblemOfParent === true ? undefined : problem;
}
