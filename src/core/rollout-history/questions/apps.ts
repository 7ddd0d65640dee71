import { repositoryKeyOf } from "../../history/parse-repository.ts";
import { helmOpNameOf } from "../../fleet/helm-op.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";
import type { CurrentState, RolloutHistory } from "../rollout-history.ts";

/** One GitRepo with its targets, or the GitRepos that read the same folders of one repository from different branches. */
export interface App {
  /** That of its first stage. */
  readonly namespace: string;
  readonly name: string;
  /** In the order in which a change passes them. Never empty. */
  readonly stages: readonly Stage[];
  /** The worst state among its stages. */
  readonly state: CurrentState;
}

export interface Stage {
  /** Unique in its app. It is "" if the app has only the unnamed target. */
  readonly name: string;
  readonly history: RolloutHistory;
}

const worstFirst: readonly CurrentState[] = ["failed", "degraded", "waiting", "unknown", "deploying", "deployed", "removed"];

/** Apps in trouble come first, and deleted ones last. Apps of the same state are sorted by namespace and name. */
export function appsOf(histories: readonly RolloutHistory[]): readonly App[] {
  const gitRepos = [...Map.groupBy(histories, gitRepoOf).values()];
  const bySource = Map.groupBy(gitRepos, (targets) => sourceOf(targets[0] as RolloutHistory));
  const apps = [...bySource.values()].flatMap((same) => {
    const hasBranches = new Set(same.map(([first]) => first?.branch)).size > 1;
    return hasBranches ? [appOf(same.flat())] : same.map(appOf);
  });
  return apps.sort(
    (one, other) =>
      worstFirst.indexOf(one.state) - worstFirst.indexOf(other.state) ||
      compare(one.namespace, other.namespace) ||
      compare(one.name, other.name),
  );
}

/** The apps with their stages of today. A history that nobody keeps, beside one that is kept, is that of a former target. */
export function presentAppsOf(histories: readonly RolloutHistory[]): readonly App[] {
  const isKept = (history: RolloutHistory) => history.current.state !== "unknown";
  const kept = new Set(histories.filter(isKept).map(gitRepoOf));
  return appsOf(histories.filter((it) => isKept(it) || !kept.has(gitRepoOf(it))));
}

/** `fleet-default/shop`. */
export function gitRepoOf({ namespace, gitRepo }: RolloutHistory): string {
  return `${namespace}/${gitRepo}`;
}

/** Anybody can name a repository in a GitRepo. So without a grant for it, a tenant's history is the tenant's alone. Else "". */
export function ownerOf({ namespace, isGranted }: RolloutHistory): string {
  return isGranted === true || isPlatformNamespace(namespace) ? "" : namespace;
}

/** Many apps share one chart, so HelmOps of the same chart are not stages of each other. */
function sourceOf(history: RolloutHistory): string {
  const { repo, paths = [], gitRepo } = history;
  if (repo === "" || helmOpNameOf(gitRepo) !== null) return gitRepoOf(history);
  return JSON.stringify([ownerOf(history), repositoryKeyOf(repo), paths.toSorted()]);
}

function appOf(histories: readonly RolloutHistory[]): App {
  const gated = new Set(histories.filter((it) => it.gate !== undefined).map(gitRepoOf));
  const sorted = histories.toSorted(
    (one, other) =>
      placeOf(one) - placeOf(other) ||
      Number(gated.has(gitRepoOf(other))) - Number(gated.has(gitRepoOf(one))) ||
      compare(gitRepoOf(one), gitRepoOf(other)) ||
      one.targetIndex - other.targetIndex ||
      compare(one.target, other.target),
  );
  const stageName = stageNaming(sorted);
  return {
    namespace: sorted[0]?.namespace ?? "",
    name: appName(sorted),
    stages: sorted.map((history) => ({ name: stageName(history), history })),
    state: worstFirst.find((state) => histories.some((it) => it.current.state === state)) ?? "removed",
  };
}

/** Fleet does not know in which order GitRepos get a change, so their usual names decide. Any other name stands before production. */
const usualNames = [/\b(dev|develop|development)\b/i, /\b(test|testing|qa)\b/i, /\b(stage|staging|uat|pre-?prod)\b/i];
const production = /\b(prod|production|live)\b/i;

function placeOf({ gitRepo, branch, namespace }: RolloutHistory): number {
  for (const name of [gitRepo, branch, namespace]) {
    const place = usualNames.findIndex((it) => it.test(name));
    if (place !== -1) return place;
    if (production.test(name)) return usualNames.length + 1;
  }
  return usualNames.length;
}

/** The words with which all its GitRepos' names begin: `shop` for `shop-staging` and `shop-prod`. Else its last GitRepo's name. */
function appName(histories: readonly RolloutHistory[]): string {
  const [first = [], ...others] = histories.map((it) => it.gitRepo.split("-"));
  const end = first.findIndex((word, index) => others.some((it) => it[index] !== word));
  return (end === -1 ? first : first.slice(0, end)).join("-") || (histories.at(-1)?.gitRepo ?? "");
}

/** A stage is named by its target. Among several GitRepos, the shortest name that tells them apart comes before that. */
function stageNaming(histories: readonly RolloutHistory[]): (history: RolloutHistory) => string {
  const count = new Set(histories.map(gitRepoOf)).size;
  if (count === 1) return ({ target }) => target || (histories.length === 1 ? "" : "(others)");
  const namings = [(it: RolloutHistory) => it.gitRepo, (it: RolloutHistory) => it.namespace];
  const naming = namings.find((it) => new Set(histories.map(it)).size === count) ?? gitRepoOf;
  return (it) => (it.target === "" ? naming(it) : `${naming(it)} (${it.target})`);
}

/** `localeCompare` would load collation data, and sort differently on each machine. */
function compare(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}
