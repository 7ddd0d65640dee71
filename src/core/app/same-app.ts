import { helmOpNameOf, objectNameOf } from "../fleet/helm-op.ts";
import { isPlatformNamespace } from "../fleet/platform-namespace.ts";
import type { AppName } from "../fleet/record.ts";
import { appFolderOf, patternOf, stageFolderOf, stageWordIn, wordsOf } from "../fleet/stage-words.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import type { StageLabels } from "./labels.ts";
import { certainlyParted, parted, stageInPaths } from "./stage.ts";

/** A GitRepo or HelmOp, as Fleet's object or one of its histories shows it. */
export interface AppSource {
  readonly namespace: string;
  readonly gitRepo: string;
  readonly repo: string;
  readonly branch: string;
  readonly paths?: readonly string[] | undefined;
  readonly isPinned?: true | undefined;
  /** Set for a tenant that has a grant for the repository. */
  readonly isGranted?: true | undefined;
  readonly labels?: StageLabels | undefined;
  /** True if each of its bundles is an app. Its own name is then no app's. */
  readonly isDivided?: boolean | undefined;
}

export interface Named<Source> {
  readonly source: Source;
  readonly app: AppName;
}

/** `fleet-default/shop`. */
export function gitRepoOf({ namespace, gitRepo }: Pick<AppSource, "namespace" | "gitRepo">): string {
  return `${namespace}/${gitRepo}`;
}

/** Anybody can name a repository in a GitRepo. So without a grant for it, a tenant's history is the tenant's alone. Else "". */
export function tenantOf({ namespace, isGranted }: Pick<AppSource, "namespace" | "isGranted">): string {
  return isGranted === true || isPlatformNamespace(namespace) ? "" : namespace;
}

export function wordsOfName(source: Pick<AppSource, "gitRepo">): readonly string[] {
  return wordsOf(objectNameOf(source.gitRepo));
}

/** Divides GitRepos into apps, and names them. One with the label of an app belongs to that app, and so does a guessed app of that name. */
export function groupedByApp<Member extends AppSource>(sources: readonly Member[]): Named<Member>[][] {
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
    const name = members.find((it) => it.labels?.app !== undefined)?.labels?.app ?? app[0]?.name ?? "";
    const hasSiblings = members.length > 1;
    return members.map((source) => {
      const stage = source.labels?.stage ?? guessedStage(source, { name, hasSiblings });
      return { source, app: { name, ...(stage && { stage }) } };
    });
  });
}

/** The words that the app's name has lost are the GitRepo's stage. A usual word in its folders is better than an unusual one there. */
function guessedStage(source: AppSource, { name, hasSiblings }: { name: string; hasSiblings: boolean }): string | undefined {
  const words = wordsOfName(source);
  const lost = without(words, wordsOf(name));
  const parts = parted((source.isDivided === true && lost.length === 0 ? words : lost).join("-"));
  const isStage = parts !== undefined && (parts.isLast || parts.isOnlyStage || (hasSiblings && lost.length > 0));
  if (isStage) return parts.stage;
  const isShortened = hasSiblings && source.labels?.app === undefined && lost.length < words.length;
  return stageInPaths(source.paths ?? [], { hasSiblings }) ?? (isShortened ? lost.join("-") : undefined);
}

/** GitRepos of different repositories can be stages of one app only if they have this in common. */
export function stemKeyOf(source: Pick<AppSource, "namespace" | "gitRepo">): string {
  return `${source.namespace}/${parted(objectNameOf(source.gitRepo))?.stem ?? wordsOfName(source).join("-")}`;
}

/** A label reaches into another namespace only among the platform's, or within a repository for which both have a grant. */
function labelKeys(source: AppSource, app: string): readonly string[] {
  const { namespace, repo } = source;
  const scopes = [[isPlatformNamespace(namespace) ? "" : namespace], [tenantOf(source), repositoryKeyOf(repo) || namespace]];
  return scopes.map((it) => JSON.stringify([app.toLowerCase(), ...it]));
}

/** Many apps share one chart, so HelmOps of the same chart are not stages of each other. */
function foldersOf(source: AppSource): string {
  const { repo, paths = [], namespace, gitRepo } = source;
  if (repo === "" || helmOpNameOf(gitRepo) !== null) return `${namespace}/${gitRepo}`;
  return JSON.stringify([tenantOf(source), repositoryKeyOf(repo), paths.toSorted()]);
}

/** A pin counts even while it is equal to the others, so that a promotion does not divide the app. */
function hasRevisions(sources: readonly AppSource[]): boolean {
  return sources.some((it) => it.isPinned === true || it.branch !== sources[0]?.branch);
}

/** Two GitRepos that have one of these keys in common are stages of one app. */
function guessedKeys(source: AppSource, staged: ReadonlySet<string>): readonly string[] {
  const { namespace, gitRepo, repo, paths = [], labels } = source;
  const kind = helmOpNameOf(gitRepo) === null ? "GitRepo" : "HelmOp";
  const repository = [tenantOf(source), repositoryKeyOf(repo) || namespace];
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

/**
 * The words that all names have: `shop` for `shop-stg` and `prd-shop`. Else the folder that their stages are of, else the first name that
 * has more than a stage.
 */
function guessedName(sources: readonly AppSource[]): string {
  const [first] = sources as [AppSource];
  const withoutStage = (name: string) => certainlyParted(name)?.stem ?? name;
  if (sources.every((it) => it.gitRepo === first.gitRepo)) return withoutStage(objectNameOf(first.gitRepo));
  const common = commonWords(sources.map(wordsOfName)).join("-");
  const folders = (first.paths ?? []).map(appFolderOf);
  const candidates = [
    parted(common)?.stem === "" ? "" : withoutStage(common),
    ...(sources.every((it) => foldersOf(it) === foldersOf(first)) ? [] : folders),
    ...sources.map((it) => parted(objectNameOf(it.gitRepo))?.stem ?? objectNameOf(it.gitRepo)),
    ...folders,
    repositoryKeyOf(first.repo).split(/[/ ]/).at(-1),
  ];
  return candidates.find(Boolean) ?? objectNameOf(first.gitRepo);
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
