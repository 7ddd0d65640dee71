import type { RepositoryTruth } from "../simulation/repository-truth.ts";
import { contexts } from "./contexts.ts";
import { type FinalState, finalStates } from "./final-state.ts";
import { storedFromMs } from "./first-sight.ts";
import { hidesCommits } from "./hides-commits.ts";
import type { ObservedWorld } from "./observed-world.ts";
import { appsOf, firstParents, hasLostApp, isCancelledOut } from "./own-apps.ts";
import type { Checker, Violation } from "./violation.ts";

/**
 * Checks that each commit which changed an app has a status once a later commit runs, even if Fleet skipped it. That status is a
 * success if the commit is not broken and all of it runs. Skips commits from before the first observation, and worlds that may
 * have had a new first observation.
 */
export const statusesByApp: Checker = (world) => {
  const wasRewritten = world.notification.forms.ever("status").length > 1;
  if (!world.isByApp || world.isDisturbed || wasRewritten) return [];
  return finalStates(world)
    .filter(({ phase, gitRepo }) => phase === "ready" && !hidesCommits(gitRepo.repository))
    .flatMap((state) => missingOutcomes(world, state));
};

function missingOutcomes(world: ObservedWorld, state: FinalState): Violation[] {
  const [{ name, repository }, { commit }] = [state.gitRepo, state];
  const context = contexts.status(name);
  const shown = new Map(world.ledger.of("status").flatMap((it) => (it.context === context ? [[it.sha, it] as const] : [])));
  const knownMs = storedFromMs(world, { by: world.notification.name, destination: "status", gitRepo: name });
  const changes = firstParents(repository, commit).filter((it) => it.pushedMs > knownMs && appsOf(repository, it.sha).length > 0);
  return changes.flatMap(({ sha, isGood }): Violation[] => {
    const status = shown.get(sha);
    if (status === undefined && (arrivedInMerge(repository, sha, [...shown.keys()]) || isCancelledOut(world, state, sha)))
      return [];
    const runs = isGood && repository.lines.isWholeIn(sha, commit) && !hasLostApp(repository, sha, commit);
    if (runs ? status?.state === "success" : status !== undefined) return [];
    const said = status === undefined ? "nothing" : `${status.state} "${status.description}"`;
    return [{ promise: "by app", ms: world.nowMs, text: `${context} shows ${said} on ${sha} while ${commit} runs` }];
  });
}

/**
 * True if the commit first reached the GitRepo on the side branch of a merge, which got the status. A force-push can later make it
 * a first parent, but does not deploy it again. `marked` has the commits in the order of their first status.
 */
function arrivedInMerge(repository: RepositoryTruth, sha: string, marked: readonly string[]): boolean {
  const first = marked.find((it) => repository.commits.get(it)?.contains.has(sha));
  return first !== undefined && firstParents(repository, first).every((it) => it.sha !== sha);
}
