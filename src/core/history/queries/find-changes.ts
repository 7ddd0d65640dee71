import { parseRepositoryKey } from "../../git/parse-repository.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import type { HistoryApp } from "./apps.ts";
import { type HistoryChange, commitToChange, pullRequestToChange } from "./change.ts";
import { getSourceTenant } from "../../app/same-app.ts";

/**
 * A change as a user specifies it. `repository` is the end of a repository's address in lower case, such as `acme/shop`, or "".
 */
export type ChangeQuery =
  | { readonly number: number; readonly repository: string }
  /** The beginning of a SHA in lower case, or the whole version of a chart. */
  | { readonly commit: string };

/** The changes that match the query: one for each repository that has the number, or for each commit that has the prefix. */
export function findHistoryChanges(histories: readonly RolloutHistory[], query: ChangeQuery): readonly HistoryChange[] {
  const findIn = (history: RolloutHistory) =>
    "number" in query ? findPullRequests(history, query) : findCommits(history, query.commit);
  // A tenant's own git server is not trusted. Its changes are ignored if a trusted history has a match in the same repository.
  const trusted = histories.filter((it) => getSourceTenant(it) === "").flatMap(findIn);
  const repositories = new Set(trusted.map((it) => it.repository));
  const ofTenants = histories.filter((it) => getSourceTenant(it) !== "").flatMap(findIn);
  const all = [...deduplicate(trusted), ...deduplicate(ofTenants.filter((it) => !repositories.has(it.repository)))];
  return all.sort(([one], [other]) => (one < other ? -1 : 1)).map(([, change]) => change);
}

function deduplicate(all: readonly HistoryChange[]): ReadonlyMap<string, HistoryChange> {
  const found = new Map<string, HistoryChange>();
  const merges = new Set(all.filter((it) => it.number !== undefined).map((it) => it.commit));
  for (const change of all) {
    // A merge commit is replaced by its pull request, because the history has more information about pull requests.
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
export function createChangeAppFinder(apps: readonly HistoryApp[]): (change: HistoryChange) => readonly HistoryApp[] {
  const cache = new Map<number | undefined, ReadonlyMap<string, readonly { app: HistoryApp }[]>>();
  return ({ number, repository }) => {
    const listRepositoryKeys = (app: HistoryApp) =>
      [...new Set(app.stages.flatMap(({ history }) => listRepositories(history, number)))].map((key) => ({ key, app }));
    if (!cache.has(number))
      cache.set(
        number,
        Map.groupBy(apps.flatMap(listRepositoryKeys), (it) => it.key),
      );
    return (cache.get(number)?.get(repository) ?? []).map((it) => it.app);
  };
}

function listRepositories(history: RolloutHistory, number: number | undefined): readonly string[] {
  const named = number === undefined ? [] : findPullRequests(history, { number, repository: "" });
  return [parseRepositoryKey(history.repo), ...named.map((it) => it.repository)];
}

function findPullRequests(
  history: RolloutHistory,
  { number, repository }: { number: number; repository: string },
): HistoryChange[] {
  return history.rollouts
    .flatMap(({ pullRequests, takenAway }) => [...pullRequests, ...takenAway].filter((it) => it.number === number))
    .map((it) => pullRequestToChange(it, history))
    .filter((it) => repository === "" || `/${it.repository}`.endsWith(`/${repository}`));
}

function findCommits(history: RolloutHistory, query: string): HistoryChange[] {
  const { rollouts, current, running } = history;
  const matches = (commit: string) => (/^[0-9a-f]+$/.test(query) ? commit.startsWith(query) : commit === query);
  const merged = rollouts.flatMap((it) =>
    [...it.pullRequests, ...it.takenAway].filter(({ mergeCommit }) => matches(mergeCommit)),
  );
  const commits = [...rollouts, current, ...(running === undefined ? [] : [running])].filter((it) => matches(it.commit));
  const pushes = rollouts.flatMap(({ pushes = [], pushesTakenAway = [] }) =>
    [...pushes, ...pushesTakenAway].filter((it) => matches(it.commit)),
  );
  return [
    ...merged.map((it) => pullRequestToChange(it, history)),
    ...[...commits, ...pushes.map((it) => ({ ...it, commitUrl: it.url }))].map((it) => commitToChange(it, history)),
  ];
}
