import { getHelmOpName, getObjectName } from "../fleet/helm-op.ts";
import { getNamespaceOwnerKey } from "../fleet/platform-namespace.ts";
import type { AppName } from "../fleet/record.ts";
import { findAppFolder, toStagePattern, findStageFolder, findStageWord, splitNameWords } from "../fleet/stage-names.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import type { StageLabels } from "./labels.ts";
import { splitCertainStageName, splitStageName, findStageInPaths } from "./stage.ts";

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
  /** True if each of the GitRepo's bundles is an app. The GitRepo's name is then not the name of an app. */
  readonly isDivided?: boolean | undefined;
}

export interface NamedSource<Source> {
  readonly source: Source;
  readonly app: AppName;
}

/** `fleet-default/shop`. */
export function getSourceKey({ namespace, gitRepo }: Pick<AppSource, "namespace" | "gitRepo">): string {
  return `${namespace}/${gitRepo}`;
}

/**
 * The namespace of a tenant that has no grant for the repository; otherwise "". Anybody can name any repository in a GitRepo, so
 * such a tenant's history is kept apart from those of other namespaces.
 */
export function getSourceTenant({ namespace, isGranted }: Pick<AppSource, "namespace" | "isGranted">): string {
  return isGranted === true ? "" : getNamespaceOwnerKey(namespace);
}

export function splitSourceName(source: Pick<AppSource, "gitRepo">): readonly string[] {
  return splitNameWords(getObjectName(source.gitRepo));
}

/**
 * Groups GitRepos into apps, and names the apps. A GitRepo with the label `signalman.dev/app` belongs to that app, and so do the
 * GitRepos whose guessed app has the same name.
 */
export function groupGitReposByApp<Member extends AppSource>(sources: readonly Member[]): NamedSource<Member>[][] {
  const foldersWithRevisions = new Set(
    [...Map.groupBy(sources, getFoldersKey)].filter(([, same]) => hasRevisions(same)).map(([key]) => key),
  );
  const guessed = groupBySharedKeys(sources, (it) => guessGroupKeys(it, foldersWithRevisions)).flatMap((members, index) => {
    const name = guessAppName(members);
    return members.map((source) => ({ source, index, name }));
  });
  const labelled = new Set(sources.flatMap((it) => (it.labels?.app === undefined ? [] : getLabelKeys(it, it.labels.app))));
  const apps = groupBySharedKeys(guessed, ({ source, index, name }) =>
    source.labels?.app === undefined
      ? [String(index), ...getLabelKeys(source, name).filter((it) => labelled.has(it))]
      : getLabelKeys(source, source.labels.app),
  );
  return apps.map((app) => {
    const members = app.map((it) => it.source);
    const name = members.find((it) => it.labels?.app !== undefined)?.labels?.app ?? app[0]?.name ?? "";
    const hasSiblings = members.length > 1;
    return members.map((source) => {
      const stage = source.labels?.stage ?? guessStage(source, { name, hasSiblings });
      return { source, app: { name, ...(stage && { stage }) } };
    });
  });
}

/**
 * The stage is the part of the GitRepo's name that is not in the app's name: `prod` for `shop-prod`. If that is not a well-known
 * stage name, a well-known name in the GitRepo's `paths` is preferred.
 */
function guessStage(source: AppSource, { name, hasSiblings }: { name: string; hasSiblings: boolean }): string | undefined {
  const words = splitSourceName(source);
  const extraWords = subtractWords(words, splitNameWords(name));
  const parts = splitStageName((source.isDivided === true && extraWords.length === 0 ? words : extraWords).join("-"));
  const isStage = parts !== undefined && (parts.isLast || parts.isUnambiguous || (hasSiblings && extraWords.length > 0));
  if (isStage) return parts.stage;
  const isShortened = hasSiblings && source.labels?.app === undefined && extraWords.length < words.length;
  return findStageInPaths(source.paths ?? [], { hasSiblings }) ?? (isShortened ? extraWords.join("-") : undefined);
}

/** The namespace and the name without its stage. GitRepos of different repositories are one app only if this key is equal. */
export function getBaseNameKey(source: Pick<AppSource, "namespace" | "gitRepo">): string {
  return `${source.namespace}/${splitStageName(getObjectName(source.gitRepo))?.baseName ?? splitSourceName(source).join("-")}`;
}

/**
 * The keys by which the label of an app joins GitRepos. It joins different namespaces only if both are the platform's, or if both
 * have a grant for the same repository.
 */
function getLabelKeys(source: AppSource, app: string): readonly string[] {
  const { namespace, repo } = source;
  const scopes = [[getNamespaceOwnerKey(namespace)], [getSourceTenant(source), parseRepositoryKey(repo) || namespace]];
  return scopes.map((it) => JSON.stringify([app.toLowerCase(), ...it]));
}

/** A key that is equal for GitRepos that read the same folders. Each HelmOp has its own key, because many apps share a chart. */
function getFoldersKey(source: AppSource): string {
  const { repo, paths = [], namespace, gitRepo } = source;
  if (repo === "" || getHelmOpName(gitRepo) !== null) return `${namespace}/${gitRepo}`;
  return JSON.stringify([getSourceTenant(source), parseRepositoryKey(repo), paths.toSorted()]);
}

/** True if the GitRepos follow different branches, or one is pinned. Equal pins count too, or a promotion would split the app. */
function hasRevisions(sources: readonly AppSource[]): boolean {
  return sources.some((it) => it.isPinned === true || it.branch !== sources[0]?.branch);
}

/** Two GitRepos that have one of these keys in common are stages of one app. */
function guessGroupKeys(source: AppSource, foldersWithRevisions: ReadonlySet<string>): readonly string[] {
  const { namespace, gitRepo, repo, paths = [], labels } = source;
  const kind = getHelmOpName(gitRepo) === null ? "GitRepo" : "HelmOp";
  const repository = [getSourceTenant(source), parseRepositoryKey(repo) || namespace];
  const words = splitSourceName(source);
  const word = findStageWord(words);
  const baseName = (word ? [...word.before, ...word.after] : words).join("-");
  const folders = paths.map((it) => findStageFolder(it)?.pattern ?? maskStageFolder(it, labels?.stage));
  // Each property is one way in which GitRepos can be stages of one app, and is false if it does not apply to this GitRepo:
  // - revisions: they read the same folders from different branches or pins.
  // - folders: their folders differ only in a stage, as `shop/dev` and `shop/prod` do.
  // - nameAndFolders, nameInRepository, name: their names are equal without the stage. The more certain the stage word is, the
  //   less else they must share.
  // - pattern: their names have a stage word in the same position, between the same words.
  const keys = {
    revisions: foldersWithRevisions.has(getFoldersKey(source)) && [getFoldersKey(source)],
    folders: folders.some((it) => it.includes("*")) && [...repository, folders.toSorted()],
    nameAndFolders: [...repository, paths.toSorted(), baseName],
    nameInRepository: baseName !== "" && word?.isCertain !== false && [...repository, namespace, baseName],
    name: baseName !== "" && word?.isCertain === true && [namespace, baseName],
    pattern: word !== undefined && [namespace, toStagePattern(word), baseName === "" && repository],
  };
  return Object.entries(keys).flatMap(([name, key]) => (key === false ? [] : JSON.stringify([name, kind, key])));
}

/** Replaces the folder that is named like the GitRepo's stage label by `*`: `shop/blue` gives `shop/*` for the stage blue. */
function maskStageFolder(path: string, stage = ""): string {
  const names = path.toLowerCase().split("/");
  return names.map((it) => (it === stage.toLowerCase() ? "*" : it)).join("/");
}

/**
 * The app's name is made of the words that all its GitRepos' names have: `shop` for `shop-stg` and `prd-shop`. Without such words
 * it is the app's folder in `paths`, or else the first GitRepo's name that is more than a stage.
 */
function guessAppName(sources: readonly AppSource[]): string {
  const [first] = sources as [AppSource];
  const withoutStage = (name: string) => splitCertainStageName(name)?.baseName ?? name;
  if (sources.every((it) => it.gitRepo === first.gitRepo)) return withoutStage(getObjectName(first.gitRepo));
  const common = findCommonWords(sources.map(splitSourceName)).join("-");
  const folders = (first.paths ?? []).map(findAppFolder);
  const candidates = [
    splitStageName(common)?.baseName === "" ? "" : withoutStage(common),
    ...(sources.every((it) => getFoldersKey(it) === getFoldersKey(first)) ? [] : folders),
    ...sources.map((it) => splitStageName(getObjectName(it.gitRepo))?.baseName ?? getObjectName(it.gitRepo)),
    ...folders,
    parseRepositoryKey(first.repo).split(/[/ ]/).at(-1),
  ];
  return candidates.find(Boolean) ?? getObjectName(first.gitRepo);
}

/** The words of the first list that every list has, as often as every list has them. */
export function findCommonWords([first = [], ...others]: readonly (readonly string[])[]): readonly string[] {
  return others.reduce((common, words) => subtractWords(common, subtractWords(common, words)), first);
}

/** Removes one occurrence of each of `taken` from `words`. */
export function subtractWords(words: readonly string[], taken: readonly string[]): readonly string[] {
  return taken.reduce((left, it) => (left.includes(it) ? left.toSpliced(left.indexOf(it), 1) : left), words);
}

/** Groups the items that share a key, directly or through other items (union-find). Each group keeps the items' order. */
export function groupBySharedKeys<Item>(items: readonly Item[], getKeys: (item: Item) => readonly string[]): Item[][] {
  const parents = items.map((_, index) => index);
  const findRoot = (start: number) => {
    let index = start;
    for (let parent = parents[index] ?? index; parent !== index; parent = parents[index] ?? index) {
      // Path halving keeps later lookups short.
      parents[index] = parents[parent] ?? parent;
      index = parent;
    }
    return index;
  };
  const lastWithKey = new Map<string, number>();
  for (const [index, item] of items.entries())
    for (const key of getKeys(item)) {
      parents[findRoot(index)] = findRoot(lastWithKey.get(key) ?? index);
      lastWithKey.set(key, index);
    }
  return [...Map.groupBy(items, (_, index) => findRoot(index)).values()];
}
