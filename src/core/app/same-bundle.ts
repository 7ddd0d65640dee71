import { isTruncatedBundleName } from "../fleet/bundle-name.ts";
import type { AppName } from "../fleet/record.ts";
import type { BundleRecord } from "../fleet/bundle-record.ts";
import { toStagePattern, getStageNameRank, findStageWord, splitNameWords } from "../fleet/stage-names.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import { type AppFolder, parseAppFolder } from "./folder.ts";
import {
  type AppSource,
  type NamedSource,
  findCommonWords,
  getSourceKey,
  groupBySharedKeys,
  getSourceTenant,
  subtractWords,
} from "./same-app.ts";
import { splitCertainStageName, splitStageName } from "./stage.ts";

// Finds the bundles that are stages of one app, such as the folders `shop-dev` and `shop-prod`, which are both the app `shop`.
// Each bundle first gets a provisional name from its Helm release or its folder. Bundles with similar names are then grouped, and
// a group is split again if two of its bundles are deployed to the same location of one cluster.

/** One bundle of one GitRepo, as Fleet's objects or its histories show it. */
export interface BundleSource extends AppSource {
  readonly bundle: Pick<BundleRecord, "name"> & {
    /** See `createNameShortener`. */
    readonly shortName: string;
    readonly releaseName?: string | undefined;
    readonly releaseNamespace?: string | undefined;
  };
  /** The app name of the bundle's whole GitRepo. */
  readonly gitRepoApp: AppName;
  /** True if `gitRepoApp` has other GitRepos too. */
  readonly hasSiblings: boolean;
  /** The keys of the bundle's clusters. They are read only if another bundle would get the same name. */
  readonly clusterKeys: () => readonly string[];
}

/** A bundle with the name that it would have without the other GitRepos. */
interface ProvisionalName<Source> {
  readonly source: Source;
  readonly folder: AppFolder;
  readonly own: AppName;
  /** True if `own` is the name of a Helm release, and not that of a folder. */
  readonly isRelease: boolean;
}

/**
 * Groups bundles into apps, and names the apps. Bundles of one repository and tenant are one app if they share a name
 * (`getGroupKeys`) and are deployed to different locations. An app has a `stage` only if that differs from its GitRepo's stage.
 */
export function groupBundlesByApp<Source extends BundleSource>(sources: readonly Source[]): NamedSource<Source>[][] {
  const getShortName = createShortNameResolver(sources);
  const all = [...Map.groupBy(sources, getSourceKey).values()].flatMap((it) => computeProvisionalNames(it, getShortName));
  return mergeDisjointGroups(groupBySharedKeys(all, getGroupKeys))
    .flatMap(splitCollidingBundles)
    .map((same) => {
      const name = findCommonName(same);
      return same.map((it) => {
        const stage = resolveOwnStage(it, { name, hasSiblings: same.length > 1 });
        return { source: it.source, app: { name, ...(stage && { stage }) } };
      });
    });
}

/**
 * Names each bundle by its Helm release, or else by its folder. Two apps can each have a release "postgres". So bundles with the
 * same release name on the same cluster are named by their folders.
 */
function computeProvisionalNames<Source extends BundleSource>(
  ofGitRepo: readonly Source[],
  getShortName: (source: Source) => string,
): ProvisionalName<Source>[] {
  const withFolders = ofGitRepo.map((source) => ({
    source,
    folder: parseAppFolder({ name: source.bundle.name, shortName: getShortName(source) }, source.paths),
  }));
  const byName = Map.groupBy(withFolders, (it) => it.source.bundle.releaseName ?? it.folder.name);
  return [...byName].flatMap(([wanted, same]) => {
    const clusters = same.length === 1 ? [] : same.flatMap((it) => [...new Set(it.source.clusterKeys())]);
    const isAmbiguous = new Set(clusters).size < clusters.length;
    return same.map((it) => ({
      ...it,
      own: splitOffStage(isAmbiguous ? it.folder.name : wanted, it.source),
      isRelease: !isAmbiguous && it.source.bundle.releaseName !== undefined,
    }));
  });
}

/** Splits a stage off the name, unless the GitRepo has another stage: in production, `mirror-staging` is the name of an app. */
function splitOffStage(name: string, { gitRepoApp }: BundleSource): AppName {
  const parts = splitCertainStageName(name);
  if (parts === undefined || getStageNameRank(gitRepoApp.stage ?? parts.stage) !== getStageNameRank(parts.stage)) return { name };
  return { name: parts.baseName, stage: parts.stage };
}

/**
 * Two bundles that have one of these keys in common may be stages of one app. Many products have a subfolder `database`, so a
 * folder's name counts only together with something else that the bundles share.
 */
function getGroupKeys({ source, folder, own, isRelease }: ProvisionalName<BundleSource>): readonly string[] {
  const word = findStageWord(splitNameWords(folder.name));
  // The folder's name with `*` in place of its stage word. It is only `*` for a folder such as `prod`.
  const pattern = word && toStagePattern(word);
  const isOnlyStage = folder.name === "" || pattern === "*";
  const names = [own.name, folder.name, isOnlyStage ? "" : (pattern ?? "")].filter(Boolean);
  const keys = [
    ...(isRelease && own.name !== "" ? [`release ${own.name}`] : []),
    // All folders of one GitRepo that are named only after a stage are one app.
    ...(isOnlyStage ? [`* ${getSourceKey(source)}`] : []),
    ...[...new Set(names)].flatMap((name) => getQualifiers(source).map((it) => `${name} ${it}`)),
  ];
  const repository = getRepositoryScope(source);
  return keys.map((it) => `${repository} ${it}`);
}

/**
 * Merges groups that share only a folder's name if their clusters are disjoint, as in a layout with a folder for each cluster.
 */
function mergeDisjointGroups<Member extends ProvisionalName<BundleSource>>(groups: readonly Member[][]): readonly Member[][] {
  // A group that must not be merged is its own key.
  const getMergeKey = (group: readonly Member[]) =>
    group[0]?.own.name && group.every((it) => !it.isRelease)
      ? `${getRepositoryScope(group[0].source)} ${group[0].own.name}`
      : group;
  return [...Map.groupBy(groups, getMergeKey).values()].flatMap((same) => {
    const clustersByGroup =
      same.length === 1 ? [] : same.map((group) => [...new Set(group.flatMap((it) => it.source.clusterKeys()))]);
    const clusters = clustersByGroup.flat();
    const areDisjoint = clustersByGroup.every((it) => it.length > 0) && new Set(clusters).size === clusters.length;
    return areDisjoint ? [same.flat()] : same;
  });
}

function getRepositoryScope(source: BundleSource): string {
  return `${getSourceTenant(source)} ${parseRepositoryKey(source.repo) || getSourceKey(source)}`;
}

/**
 * What else two bundles of the same name can share: the app of their GitRepo, their namespace without a stage, or their whole
 * path.
 */
function getQualifiers({ gitRepo, gitRepoApp, bundle }: BundleSource): readonly string[] {
  const { name, releaseNamespace = "" } = bundle;
  return [
    `of ${gitRepoApp.name}`,
    `in ${splitStageName(releaseNamespace)?.baseName ?? releaseNamespace}`,
    `at ${name.slice(gitRepo.length)}`,
  ];
}

/** The name of a group: the words that its provisional names share, or else the words that its folders share. */
function findCommonName(same: readonly ProvisionalName<BundleSource>[]): string {
  const [first] = same as [ProvisionalName<BundleSource>];
  const lists = [same.map((it) => it.own.name), same.map((it) => it.folder.name)];
  const agreed = lists.map((names) =>
    new Set(names).size === 1 ? names[0] : findCommonWords(names.map(splitNameWords)).join("-"),
  );
  // Folders that are called only `dev` and `prod` are the stages of their GitRepo.
  const isOnlyStage = first.own.name === "" || splitStageName(first.own.name) !== undefined;
  return agreed.find(Boolean) ?? (isOnlyStage ? first.source.gitRepoApp.name : first.own.name);
}

/**
 * The bundle's stage, from its folder or from the part of its name that is not in the app's name. undefined if it is the
 * GitRepo's stage.
 */
function resolveOwnStage(
  { source, folder, own }: ProvisionalName<BundleSource>,
  { name, hasSiblings }: { readonly name: string; readonly hasSiblings: boolean },
): string | undefined {
  const { labels, gitRepoApp } = source;
  if (labels?.stage !== undefined) return undefined;
  const findExtraStage = (whole: string) =>
    hasSiblings ? splitStageName(subtractWords(splitNameWords(whole), splitNameWords(name)).join("-"))?.stage : undefined;
  const wellKnown = folder.stage ?? own.stage ?? findExtraStage(own.name) ?? findExtraStage(folder.name);
  if (gitRepoApp.stage === undefined) return wellKnown ?? (hasSiblings ? folder.overlay : undefined);
  return wellKnown === undefined || getStageNameRank(wellKnown) === getStageNameRank(gitRepoApp.stage) ? undefined : wellKnown;
}

/**
 * Returns a function that gives a bundle's short name. Fleet truncates a long name at a different letter in each GitRepo, so the
 * longest form is used. Two bundles of one GitRepo whose truncated names are equal keep their full Bundle names.
 */
function createShortNameResolver(sources: readonly BundleSource[]): (source: BundleSource) => string {
  const names = new Map<BundleSource, string>();
  for (const same of Map.groupBy(sources, (it) => `${getSourceTenant(it)} ${parseRepositoryKey(it.repo)}`).values()) {
    const all = [...new Set(same.map((it) => it.bundle.shortName))].sort((one, other) => other.length - one.length);
    const byShortName = Map.groupBy(same, (it) => `${getSourceKey(it)} ${it.bundle.shortName}`);
    for (const source of same) {
      const { name, shortName } = source.bundle;
      const isTruncated = isTruncatedBundleName(name) && name.slice(0, -"-hash5".length).endsWith(shortName);
      const countInGitRepo = (short: string) => byShortName.get(`${getSourceKey(source)} ${short}`)?.length ?? 0;
      names.set(source, isTruncated ? completeTruncatedName(source.bundle, all, countInGitRepo) : shortName);
    }
  }
  return (it) => names.get(it) ?? it.bundle.shortName;
}

/** Completes `payment-gate` to `payment-gateway` if that is in `longestFirst`, the short names of the repository's bundles. */
function completeTruncatedName(
  { name, shortName }: BundleSource["bundle"],
  longestFirst: readonly string[],
  countInGitRepo: (shortName: string) => number,
): string {
  if (countInGitRepo(shortName) !== 1) return name;
  const [longest = shortName, ...others] = longestFirst.filter((it) => it.startsWith(shortName));
  // Another bundle of the same GitRepo already has the longer form.
  if (longest !== shortName && countInGitRepo(longest) > 0) return name;
  // Forms that continue differently, such as `payment-gateway` and `payment-gates`, do not show which one is meant.
  return others.every((it) => longest.startsWith(it)) ? longest : shortName;
}

/**
 * A key for the location of a bundle within a cluster. Manifests can specify their own namespace, which the Bundle does not show.
 * So bundles that are named after different stages count as different locations.
 */
function getLocationKey({ source, folder }: ProvisionalName<BundleSource>): string {
  const { bundle, hasSiblings } = source;
  const isStaged = folder.overlay !== undefined || splitStageName(bundle.shortName) !== undefined;
  return JSON.stringify([bundle.releaseNamespace, hasSiblings && getSourceKey(source), isStaged && bundle.shortName]);
}

/** Splits bundles into groups, so that no group has two bundles in the same location of one cluster. */
function splitCollidingBundles<Member extends ProvisionalName<BundleSource>>(
  members: readonly Member[],
): readonly (readonly Member[])[] {
  const located = members.map((member) => ({ member, location: members.length === 1 ? "" : getLocationKey(member) }));
  if (new Set(located.map((it) => it.location)).size === members.length) return [members];
  const groups: { readonly members: Member[]; readonly locations: Set<string> }[] = [];
  for (const { member, location } of located) {
    const locations = member.source.clusterKeys().map((it) => `${it} ${location}`);
    let group = groups.find((it) => locations.every((one) => !it.locations.has(one)));
    if (group === undefined) {
      group = { members: [], locations: new Set() };
      groups.push(group);
    }
    group.members.push(member);
    for (const it of locations) group.locations.add(it);
  }
  return groups.map((it) => it.members);
}
