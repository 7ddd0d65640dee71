import { helmOpNameOf, helmOpRecordName } from "../../fleet/helm-op.ts";
import { isPlatformNamespace } from "../../fleet/platform-namespace.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { appFolderOf, patternOf, stageFolderOf, stageWordIn, wordsOf } from "../../fleet/stage-words.ts";

/** A GitRepo or HelmOp, as one of its histories shows it. */
export type AppSource = Pick<
  RolloutHistory,
  "namespace" | "gitRepo" | "repo" | "branch" | "paths" | "isPinned" | "isGranted" | "labels" | "bundle"
>;

/** Anybody can name a repository in a GitRepo. So without a grant for it, a tenant's history is the tenant's alone. Else "". */
export function ownerOf({ namespace, isGranted }: Pick<AppSource, "namespace" | "isGranted">): string {
  return isGranted === true || isPlatformNamespace(namespace) ? "" : namespace;
}

export function wordsOfName({ gitRepo }: AppSource): readonly string[] {
  return wordsOf(helmOpNameOf(gitRepo) ?? gitRepo);
}

export function wordsOfBundle({ bundle }: AppSource): readonly string[] {
  return wordsOf(bundle?.shortName ?? "");
}

/** Divides GitRepos into apps. One with the label of an app belongs to that app, and so does a guessed app of that name. */
export function groupedByApp<Member extends AppSource>(sources: readonly Member[]): { name: string; members: Member[] }[] {
  const staged = new Set([...Map.groupBy(sources, foldersOf)].filter(([, same]) => hasRevisions(same)).map(([key]) => key));
  const guessed = joined(sources, (it) => guessedKeys(it, staged)).flatMap((members, index) => {
    const name = guessedName(members);
    return members.map((source) => ({ source, index, name }));
  });
  const labelled = new Set(sources.flatMap((it) => (it.labels?.app === undefined ? [] : labelKeys(it, it.labels.app))));
  const apps = joined(guessed, ({ source, index, name }) =>
    source.labels?.app === undefined
      ? [String(index), ...labelKeys(source, name).filter((it) => labelled.has(it))]
      : labelKeys(source, source.labels.app),
  );
  return apps.map((app) => {
    const members = app.map((it) => it.source);
    return { name: members.find((it) => it.labels?.app !== undefined)?.labels?.app ?? app[0]?.name ?? "", members };
  });
}

/** A label reaches into another namespace only among the platform's, or within a repository for which both have a grant. */
function labelKeys(source: AppSource, app: string): readonly string[] {
  const { namespace, repo } = source;
  const scopes = [[isPlatformNamespace(namespace) ? "" : namespace], [ownerOf(source), repositoryKeyOf(repo) || namespace]];
  return scopes.map((it) => JSON.stringify([app.toLowerCase(), ...it]));
}

/** Many apps share one chart, so HelmOps of the same chart are not stages of each other. */
function foldersOf(source: AppSource): string {
  const { repo, paths = [], namespace, gitRepo } = source;
  if (repo === "" || helmOpNameOf(gitRepo) !== null) return `${namespace}/${gitRepo}`;
  return JSON.stringify([ownerOf(source), repositoryKeyOf(repo), paths.toSorted()]);
}

/** A pin counts even while it is equal to the others, so that a promotion does not divide the app. */
function hasRevisions(sources: readonly AppSource[]): boolean {
  return sources.some((it) => it.isPinned === true || it.branch !== sources[0]?.branch);
}

/** Two GitRepos that have one of these keys in common are stages of one app. */
function guessedKeys(source: AppSource, staged: ReadonlySet<string>): readonly string[] {
  const { namespace, gitRepo, repo, paths = [], labels } = source;
  const kind = helmOpNameOf(gitRepo) === null ? "GitRepo" : "HelmOp";
  const repository = [ownerOf(source), repositoryKeyOf(repo) || namespace];
  const words = wordsOfName(source);
  const word = stageWordIn(words);
  const stem = (word ? [...word.before, ...word.after] : words).join("-");
  const folders = paths.map((it) => stageFolderOf(it)?.pattern ?? ownStageBlanked(it, labels?.stage));
  const keys = {
    revisions: staged.has(foldersOf(source)) && [foldersOf(source)],
    folders: folders.some((it) => it.includes("*")) && [...repository, folders.toSorted()],
    nameAndFolders: [...repository, paths.toSorted(), stem],
    nameInRepository: stem !== "" && word?.isCertain !== false && [...repository, namespace, stem],
    name: stem !== "" && word?.isCertain === true && [namespace, stem],
    pattern: word !== undefined && [namespace, patternOf(word), stem === "" && repository],
  };
  return Object.entries(keys).flatMap(([name, key]) => (key === false ? [] : JSON.stringify([name, kind, key])));
}

/** A folder that is called like the label of its GitRepo's stage is that stage. */
function ownStageBlanked(path: string, stage = ""): string {
  const names = path.toLowerCase().split("/");
  return names.map((it) => (it === stage.toLowerCase() ? "*" : it)).join("/");
}

/** The words that all names have: `shop` for `shop-stg` and `prd-shop`. Else what they have beside a stage, else their folder's. */
function guessedName(sources: readonly AppSource[]): string {
  const [first] = sources as [AppSource];
  if (sources.every((it) => it.gitRepo === first.gitRepo)) return first.gitRepo;
  const stems = sources.map((it) => {
    const word = stageWordIn(wordsOfName(it));
    return word ? [...word.before, ...word.after] : wordsOfName(it);
  });
  const candidates = [
    commonWords(sources.map(wordsOfName)).join("-"),
    ...stems.map((it) => it.join("-")).sort(),
    ...(first.paths ?? []).map(appFolderOf),
    repositoryKeyOf(first.repo).split(/[/ ]/).at(-1),
  ];
  const name = candidates.find(Boolean) ?? first.gitRepo;
  return helmOpNameOf(first.gitRepo) === null ? name : helmOpRecordName(name);
}

/** The words of the first list that every list has, as often as every list has them. */
export function commonWords([first = [], ...others]: readonly (readonly string[])[]): readonly string[] {
  return others.reduce((common, words) => without(common, without(common, words)), first);
}

/** `words`, with one occurrence less for each of `taken`. */
export function without(words: readonly string[], taken: readonly string[]): readonly string[] {
  return taken.reduce((left, it) => (left.includes(it) ? left.toSpliced(left.indexOf(it), 1) : left), words);
}

/** Groups the items that share a key, also through others. Each group keeps the items' order. */
export function joined<Item>(items: readonly Item[], keysOf: (item: Item) => readonly string[]): Item[][] {
  const parents = items.map((_, index) => index);
  const rootOf = (start: number) => {
    let index = start;
    for (let parent = parents[index] ?? index; parent !== index; parent = parents[index] ?? index) {
      // Halving each path that is walked keeps the next walk short.
      parents[index] = parents[parent] ?? parent;
      index = parent;
    }
    return index;
  };
  const holders = new Map<string, number>();
  for (const [index, item] of items.entries())
    for (const key of keysOf(item)) {
      parents[rootOf(index)] = rootOf(holders.get(key) ?? index);
      holders.set(key, index);
    }
  return [...Map.groupBy(items, (_, index) => rootOf(index)).values()];
}
