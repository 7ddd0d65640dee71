import type { Fate } from "../../message/message.ts";
import type { Rollout } from "../../rollout/rollout.ts";
import { attemptOf } from "./receiver-position.ts";

/**
 * The commits that Fleet was seen to bring, and what a stream's receiver was shown of each. What is to be shown of a commit that another one took the place of
 * follows from this (fates.ts).
 */
export interface RolloutHistory {
  /** Oldest first, each commit once: one that comes back moves to the end. The last one is what Fleet brings now. */
  readonly turns: readonly Turn[];
  /** The commit that was seen ready last; "" where none was since the GitRepo was made. */
  readonly runs: string;
  /** The attempt at it (`attemptOf`): to who knows the commit as ready, a failure of that one is a degradation. */
  readonly attempt: string;
  /** When that was seen ready first; 0 where it was so before anybody looked. */
  readonly readyMs: number;
}

export interface Turn {
  readonly commit: string;
  /** What was seen of it. ill: it ran, and has failed since. */
  readonly outcome: "open" | "ran" | "ill" | "failed";
  /** What it shows. "": nothing was ever about to be shown · unknown: something may have been · ended: its own outcome. */
  readonly shows: "" | "unknown" | "pending" | "ended" | Fate["fate"];
}

export const noHistory: RolloutHistory = { turns: [], runs: "", attempt: "", readyMs: 0 };

const outcomes = { deploying: "open", ready: "ran", failed: "failed" } as const;

/** What a look at a rollout adds. Asks nobody how commits stand: what was seen is known, whoever can be asked. */
export function observe(
  history: RolloutHistory,
  { phase, key, former }: Pick<Rollout, "phase" | "key" | "former">,
  { turnsMax, now }: { readonly turnsMax: number; readonly now: number },
): RolloutHistory {
  const { turns, ...running } = former?.hasSettled === true ? stillRunning(history, former.commit, now) : history;
  const { commit } = key;
  const before = turns.find((it) => it.commit === commit);
  const isSame = before !== undefined && before === turns.at(-1);
  const outcome = outcomeAfter(isSame ? before.outcome : "open", outcomes[phase]);
  const isAnother = phase === "ready" && attemptOf(key) !== history.attempt;
  if (isSame && before.outcome === outcome && !isAnother && turns === history.turns) return history;
  const runs = isAnother ? { runs: commit, attempt: attemptOf(key), readyMs: now } : running;
  const turn: Turn = { commit, outcome, shows: before?.shows ?? "" };
  return { ...runs, turns: newest([...turns.filter((it) => it !== before), turn], { runs: runs.runs, turnsMax }) };
}

/** Every cluster runs it, though another commit took its place before that was called ready. */
function stillRunning(history: RolloutHistory, commit: string, now: number): RolloutHistory {
  const { turns, runs } = history;
  const isNews = runs !== commit && turns.some((it) => it.commit === commit);
  if (!isNews) return history;
  const seen = turns.map((it) => (it.commit === commit ? ({ ...it, outcome: "ran" } as const) : it));
  return { turns: seen, runs: commit, attempt: "", readyMs: now };
}

/** What came of a commit stands while it is tried again. */
function outcomeAfter(before: Turn["outcome"], seen: "open" | "ran" | "failed"): Turn["outcome"] {
  if (seen === "open") return before;
  return seen === "failed" && (before === "ran" || before === "ill") ? "ill" : seen;
}

/** Forgets the oldest that show an outcome, then the oldest that wait; never what runs, nor what Fleet brings. */
function newest(turns: readonly Turn[], { runs, turnsMax }: { runs: string; turnsMax: number }): readonly Turn[] {
  if (turns.length <= turnsMax) return turns;
  const others = turns.slice(0, -1).filter((it) => it.commit !== runs);
  const { ended = [], open = [] } = Object.groupBy(others, (it) => (isOpen(it) ? "open" : "ended"));
  const forgotten = new Set([...ended, ...open].slice(0, turns.length - turnsMax));
  return turns.filter((it) => !forgotten.has(it));
}

/** Something of the commit is about to be shown: stored before it is. `isPending`: it takes the place of an outcome too. */
export function intended(
  history: RolloutHistory,
  commit: string,
  { isPending }: { readonly isPending: boolean },
): RolloutHistory {
  const isNews = history.turns.some((it) => it.commit === commit && !isOpen(it) && (isPending || it.shows !== "ended"));
  return isNews ? shown(history, new Map([[commit, "unknown"]])) : history;
}

/** The receiver has it. */
export function shown(history: RolloutHistory, words: ReadonlyMap<string, Turn["shows"]>): RolloutHistory {
  return { ...history, turns: history.turns.map((it) => ({ ...it, shows: words.get(it.commit) ?? it.shows })) };
}

/** Nothing is shown any more, or somebody else closes it. */
export function shownNothing(history: RolloutHistory): RolloutHistory {
  return { ...history, turns: history.turns.map((it) => ({ ...it, shows: "" })) };
}

/** Its GitRepo was made anew: what ran for the former one, and the new one brings again, has yet to run. */
export function runningNothing({ turns }: RolloutHistory): RolloutHistory {
  const last = turns.slice(-1).map((it) => ({ ...it, outcome: "open" }) as const);
  return { ...noHistory, turns: [...turns.slice(0, -1), ...last] };
}

/** Commits that may show something that is no outcome. */
export function mayBePending({ turns }: RolloutHistory): readonly Turn[] {
  return turns.filter(isOpen);
}

export function isOpen({ shows }: Turn): boolean {
  return shows === "unknown" || shows === "pending" || shows === "waiting";
}

export function hasRun({ outcome }: Turn): boolean {
  return outcome === "ran" || outcome === "ill";
}

export function saysSuccess(turn: Turn): boolean {
  return turn.shows === "deployed" || turn.shows === "ran" || (turn.shows === "ended" && hasRun(turn));
}

/** What ran before a commit came: what runs, or, where that is the commit itself, the one before it; "" where there is none. */
export function ranBefore({ turns, runs }: RolloutHistory, commit: string): string {
  if (runs !== commit) return runs;
  return turns.findLast((it) => it.commit !== commit && hasRun(it))?.commit ?? "";
}

/** The last commit before that one that was told as deployed: what came in with a commit came in since, however often its outcome is told. */
export function deployedBefore({ turns }: RolloutHistory, commit: string): string {
  return turns.findLast((it) => it.commit !== commit && it.shows === "ended" && hasRun(it))?.commit ?? "";
}
