import { contexts, inPlace, placeOf } from "./contexts.ts";
import { finalStates } from "./final-state.ts";
import { storedFromMs } from "./first-sight.ts";
import { hidesCommits } from "./hides-commits.ts";
import { isDeployedRow } from "./is-deployed-row.ts";
import type { Checker, Violation } from "./violation.ts";
import { statesOf } from "../world/comment-table.ts";

/**
 * Checks that no other user's comment is edited, and that each pull request which is deployed at the end has a comment that
 * reports this, if it was merged while its GitRepo was reported on. The second check skips:
 * - worlds in which a Notification or a GitRepo was created or deleted, because a merge may predate the first observation;
 * - repositories in which the host hid a commit until the product stopped waiting;
 * - merges before any process had stored the GitRepo's stream (docs/guarantees.md, delivery).
 */
export const conversations: Checker = (world) => [...world.gitHub.trespasses.map(trespass), ...unsaid(world)];

function trespass({
  ms,
  repository,
  number,
  login,
}: {
  ms: number;
  repository: string;
  number: number;
  login: string;
}): Violation {
  return { promise: "conversations", ms, text: `a comment of ${login} on ${repository}#${number} was to be edited` };
}

const unsaid: Checker = (world) => {
  const wasAway = world.notification.forms.ever("pr").some((it) => !it.isThere);
  if (world.isDisturbed || world.isDivided || wasAway) return [];
  const comments = new Map(world.gitHub.comments().map((it) => [`${it.repository} ${it.number}`, it.bodies.join("\n")]));
  const told = world.ledger.of("status").filter((it) => it.state === "success" && it.place === 0);
  return finalStates(world).flatMap(({ gitRepo: { name, repository }, commit, phase }): Violation[] => {
    const first = told.find((it) => inPlace(contexts.status(name), placeOf(it.context)) === it.context);
    if (phase !== "ready" || first === undefined || hidesCommits(repository)) return [];
    const { contains } = repository.commit(commit);
    const knownMs = storedFromMs(world, { by: world.notification.name, destination: "pr", gitRepo: name });
    const merged = [...repository.commits.values()].filter((it) => it.pullRequest !== null && contains.has(it.sha));
    return merged.flatMap(({ sha, pushedMs, pullRequest }): Violation[] => {
      const [row] = statesOf(comments.get(`${repository.name} ${pullRequest?.number ?? 0}`) ?? "", name);
      const isNewer = pushedMs > first.ms && !repository.commit(first.sha).contains.has(sha);
      if (!isNewer || isDeployedRow(row ?? "", { repository, sha, commit }) || pushedMs < knownMs) return [];
      const said = row ?? "nothing";
      return [
        {
          promise: "conversations",
          ms: world.nowMs,
          text: `#${pullRequest?.number ?? 0} runs in ${name}; its comment says ${said}`,
        },
      ];
    });
  });
};
