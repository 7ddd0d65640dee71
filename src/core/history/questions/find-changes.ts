import { repositoryKeyOf } from "../../git/parse-repository.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import type { App } from "./apps.ts";
import { type Change, changeOfCommit, changeOfPullRequest } from "./change.ts";
import { tenantOf } from "../../app/same-app.ts";

/** A change as a person names it. `repository` is the end of a repository's address in lower case, such as `acme/shop`, or "". */
export type AskedChange =
  | { readonly number: number; readonly repository: string }
  /** The beginning of a SHA in lower case, or the whole version of a chart. */
  | { readonly commit: string };

/** The changes that may be meant: one for each repository that has the number, or for each commit that has the prefix. */
export function findChanges(histories: readonly RolloutHistory[], asked: AskedChange): readonly Change[] {
  const named = (history: RolloutHistory) =>
    "number" in asked ? pullRequestsIn(history, asked) : commitsIn(history, asked.commit);
  // A tenant's own git server is not trusted. Its changes are ignored if a trusted history has a match in the same repository.
  const shared = histories.filter((it) => tenantOf(it) === "").flatMap(named);
  const repositories = new Set(shared.map((it) => it.repository));
  const ofTenants = histories.filter((it) => tenantOf(it) !== "").flatMap(named);
  const all = [...distinct(shared), ...distinct(ofTenants.filter((it) => !repositories.has(it.repository)))];
  return all.sort(([one], [other]) => (one < other ? -1 : 1)).map(([, change]) => change);
}

function distinct(all: readonly Change[]): ReadonlyMap<string, Change> {
  const found = new Map<string, Change>();
  const merges = new Set(all.filter((it) => it.number !== undefined).map((it) => it.commit));
  for (const change of all) {
    // A merge commit is replaced by its pull request, because the history knows more about pull requests.
    if (change.number === undefined && merges.has(change.commit)) continue;
    const key = `${change.repository} ${change.number ?? change.commit}`;
    if (!found.get(key)?.url) found.set(key, change);
  }
  return found;
}

/**
 * Returns a function that finds the apps of a change's repository. A fork or a mirror has the same commits, so the repository
 * must match too. Its address in `spec.repo` may differ from that in a pull request's URL, so both count. Many repositories have
 * a pull request with the same number, so the result is cached for each number.
 */
export function appsOfChange(apps: readonly App[]): (change: Change) => readonly App[] {
  const known = new Map<number | undefined, ReadonlyMap<string, readonly { app: App }[]>>();
  return ({ number, repository }) => {
    const placesOf = (app: App) =>
      [...new Set(app.stages.flatMap(({ history }) => repositoriesOf(history, number)))].map((key) => ({ key, app }));
    if (!known.has(number))
      known.set(
        number,
        Map.groupBy(apps.flatMap(placesOf), (it) => it.key),
      );
    return (known.get(number)?.get(repository) ?? []).map((it) => it.app);
  };
}

function repositoriesOf(history: RolloutHistory, number: number | undefined): readonly string[] {
  const named = number === undefined ? [] : pullRequestsIn(history, { number, repository: "" });
  return [repositoryKeyOf(history.repo), ...named.map((it) => it.repository)];
}

function pullRequestsIn(history: RolloutHistory, { number, repository }: { number: number; repository: string }): Change[] {
  return history.rollouts
    .flatMap(({ pullRequests, takenAway }) => [...pullRequests, ...takenAway].filter((it) => it.number === number))
    .map((it) => changeOfPullRequest(it, history))
    .filter((it) => repository === "" || `/${it.repository}`.endsWith(`/${repository}`));
}

function commitsIn(history: RolloutHistory, asked: string): Change[] {
  const { rollouts, current, running } = history;
  const isMeant = (commit: string) => (/^[0-9a-f]+$/.test(asked) ? commit.startsWith(asked) : commit === asked);
  const merged = rollouts.flatMap((it) =>
    [...it.pullRequests, ...it.takenAway].filter(({ mergeCommit }) => isMeant(mergeCommit)),
  );
  const commits = [...rollouts, current, ...(running === undefined ? [] : [running])].filter((it) => isMeant(it.commit));
  const pushes = rollouts.flatMap(({ pushes = [], pushesTakenAway = [] }) =>
    [...pushes, ...pushesTakenAway].filter((it) => isMeant(it.commit)),
  );
  return [
    ...merged.map((it) => changeOfPullRequest(it, history)),
    ...[...commits, ...pushes.map((it) => ({ ...it, commitUrl: it.url }))].map((it) => changeOfCommit(it, history)),
  ];
}
