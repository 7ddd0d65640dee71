import type { PullRequest, RelationOrUnknown } from "../../history/relation.ts";
import { limits } from "../../limits.ts";
import type { Fate } from "../../message/message.ts";
import type { EventType } from "../../notification/rule.ts";
import type { Knowledge } from "./knowledge.ts";
import type { MovedPullRequests } from "./moved-pull-requests.ts";
import { type RolloutHistory, type Turn, hasRun, isOpen, saysSuccess } from "../stream/rollout-history.ts";

interface Found {
  readonly isReady: boolean;
  readonly revision: number | undefined;
  readonly fates: readonly Fate[];
}

/** A rollout is looked at whenever one of its objects changes: what was found stays so until its history changes, or more is known of git. */
const found = new WeakMap<RolloutHistory, Found>();

/**
 * What is to be shown anew of the commits that Fleet does not bring now. `isReady`: while what runs is tried again, or is ill for a
 * moment, nobody is told that it is deployed.
 */
export function fatesToTell(
  history: RolloutHistory,
  { isReady }: { readonly isReady: boolean },
  { relation, revision }: Pick<Knowledge, "relation" | "revision">,
): readonly Fate[] {
  const known = found.get(history);
  if (revision !== undefined && known?.isReady === isReady && known.revision === revision) return known.fates;
  const others = history.turns.slice(0, -1);
  const crowded = new Set(others.filter(isOpen).slice(0, -limits.replacedMax));
  const fates = others.flatMap((turn): readonly Fate[] => {
    if (turn.shows === "" && !hasRun(turn)) return [];
    const so = fateOf(turn, history, relation);
    const fate = so === "waiting" && crowded.has(turn) ? "crowdedOut" : so;
    // Told once it is known: what is so of one commit holds up no other.
    if (fate === null || fate === "unknownYet" || fate === turn.shows) return [];
    const isSuccess = fate === "deployed" || fate === "ran";
    if (!isReady && (fate === "deployed" || fate === "rolledBack")) return [];
    // A commit that never showed anything begins to with what takes it away.
    if (turn.shows === "" ? fate !== "rolledBack" : isSuccess && saysSuccess(turn)) return [];
    // Another one's failure may stand there, and the process have died before it could store that; a failure of its own stays.
    const mayShowFailure = isSuccess && turn.outcome !== "failed";
    const isRevised = fate !== "rolledBack" && turn.shows !== "ended" && (mayShowFailure || !isOpen(turn));
    return [{ commit: turn.commit, fate, ...(isRevised && { isRevised }) }];
  });
  found.set(history, { isReady, revision, fates });
  return fates;
}

/**
 * What is so of a commit that had its turn. Two others decide it: the one that runs, and the one that Fleet brings now. null: what it shows stands.
 *
 * | the commit                                                  | is                                       |
 * |-------------------------------------------------------------|------------------------------------------|
 * | shows its own failure, and is in what runs                  | as it was                                |
 * | is in what runs, and that is what Fleet brings              | deployed with it                         |
 * | came in with what runs, which has fallen ill                | failed with it                           |
 * | is in what runs, or ran itself and shows no outcome         | deployed before what Fleet brings        |
 * | is newer than what runs, and that came after it             | rolled back                              |
 * | shows an outcome                                            | as it was                                |
 * | waits                                                       | what becomes of what Fleet brings        |
 */
export function fateOf(
  turn: Turn,
  { turns, runs }: RolloutHistory,
  relation: (base: string, head: string) => RelationOrUnknown,
): Fate["fate"] | null | "unknownYet" {
  const now = turns.at(-1);
  if (now === undefined) return null;
  // Both are asked at once: an answer may take minutes.
  const toNow = relation(turn.commit, now.commit);
  const toRuns = runs === "" ? "diverged" : relation(turn.commit, runs);
  if (toNow === "unknownYet" || toRuns === "unknownYet") return "unknownYet";
  const isRunning = now.commit === runs && now.outcome === "ran";
  if (toRuns === "same" || toRuns === "ahead") {
    if (turn.outcome === "failed" && turn.shows === "ended") return null;
    if (isRunning) return "deployed";
    // What came in with it is as ill as it is.
    const ranBefore = turns.findLastIndex((it) => it !== now && hasRun(it));
    return now.commit !== runs || turns.indexOf(turn) <= ranBefore ? "ran" : "failed";
  }
  if (isRunning && toRuns === "behind") return "rolledBack";
  if (!isOpen(turn)) return null;
  if (hasRun(turn)) return "ran";
  if (toNow === "diverged") return "rewritten";
  if (now.outcome === "open") return "waiting";
  if (toNow === "unknownEver") return "unrelated";
  return toNow === "behind" ? "leftBehind" : "failed";
}

/** What merged the pull requests that an outcome moves, where Fleet never brought it by itself: it came in between two of its polls. */
export function fatesOfMerges(
  { pullRequests, arrivedPullRequests }: Pick<MovedPullRequests, "pullRequests" | "arrivedPullRequests">,
  { event, history }: { readonly event: EventType; readonly history: RolloutHistory },
): readonly Fate[] {
  const known = new Set(history.turns.map((it) => it.commit));
  const sharing = (fate: Fate["fate"]) => (it: PullRequest) => ({ commit: it.mergeCommit, fate, isRevised: true }) as const;
  const shared = { GitRepoReady: "deployed", GitRepoFailed: "failed", GitRepoRolledBack: "rolledBack" } as const;
  const moved = event in shared ? pullRequests.map(sharing(shared[event as keyof typeof shared])) : [];
  return [...moved, ...arrivedPullRequests.map(sharing("deployed"))].filter((it) => !known.has(it.commit));
}
