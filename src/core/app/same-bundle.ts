import { isCutName } from "../fleet/bundle-name.ts";
import type { AppName, BundleRecord } from "../fleet/record.ts";
import { patternOf, stagePlaceOf, stageWordIn, wordsOf } from "../fleet/stage-words.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import { type AppFolder, appFolderIn } from "./folder.ts";
import { type AppSource, type Named, commonWords, gitRepoOf, joined, tenantOf, without } from "./same-app.ts";
import { certainlyParted, parted } from "./stage.ts";

/** One bundle of one GitRepo, as Fleet's objects or its histories show it. */
export interface BundleSource extends AppSource {
  readonly bundle: Pick<BundleRecord, "name"> & {
    /** See `shortNaming`. */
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
interface Alone<Source> {
  readonly source: Source;
  readonly folder: AppFolder;
  readonly own: AppName;
  /** True if `own` is the name of a Helm release, and not that of a folder. */
  readonly isRelease: boolean;
}

/**
 * Groups bundles into apps, and names the apps. Bundles of one repository and tenant are one app if they share a name (`keysOf`) and are
 * deployed to different places. An app has a `stage` only if that differs from its GitRepo's stage.
 */
export function groupedByBundle<Source extends BundleSource>(sources: readonly Source[]): Named<Source>[][] {
  const shortNameOf = withUncutNames(sources);
  const all = [...Map.groupBy(sources, gitRepoOf).values()].flatMap((it) => namedAlone(it, shortNameOf));
  return withOtherClusters(joined(all, keysOf))
    .flatMap(apart)
    .map((same) => {
      const name = commonName(same);
      return same.map((it) => {
        const stage = ownStage(it, { name, hasSiblings: same.length > 1 });
        return { source: it.source, app: { name, ...(stage && { stage }) } };
      });
    });
}

/**
 * Names each bundle by its Helm release, or else by its folder. Two apps can each have a release "postgres". So bundles with the
 * same release name on the same cluster are named by their folders.
 */
function namedAlone<Source extends BundleSource>(
  ofGitRepo: readonly Source[],
  shortNameOf: (source: Source) => string,
): Alone<Source>[] {
  const placed = ofGitRepo.map((source) => ({
    source,
    folder: appFolderIn({ name: source.bundle.name, shortName: shortNameOf(source) }, source.paths),
  }));
  const rivals = Map.groupBy(placed, (it) => it.source.bundle.releaseName ?? it.folder.name);
  return [...rivals].flatMap(([wanted, same]) => {
    const clusters = same.length === 1 ? [] : same.flatMap((it) => [...new Set(it.source.clusterKeys())]);
    const isAmbiguous = new Set(clusters).size < clusters.length;
    return same.map((it) => ({
      ...it,
      own: withoutOwnStage(isAmbiguous ? it.folder.name : wanted, it.source),
      isRelease: !isAmbiguous && it.source.bundle.releaseName !== undefined,
    }));
  });
}

/** Splits a stage off the name, unless the GitRepo has another stage: in production, `mirror-staging` is the name of an app. */
function withoutOwnStage(name: string, { gitRepoApp }: BundleSource): AppName {
  const parts = certainlyParted(name);
  if (parts === undefined || stagePlaceOf(gitRepoApp.stage ?? parts.stage) !== stagePlaceOf(parts.stage)) return { name };
  return { name: parts.stem, stage: parts.stage };
}

/**
 * Two bundles that have one of these keys in common may be stages of one app. Many products have a subfolder `database`, so a
 * folder's name counts only together with something else that the bundles share.
 */
function keysOf({ source, folder, own, isRelease }: Alone<BundleSource>): readonly string[] {
  const word = stageWordIn(wordsOf(folder.name));
  const pattern = word && patternOf(word);
  const isOnlyStage = folder.name === "" || pattern === "*";
  const names = [own.name, folder.name, isOnlyStage ? "" : (pattern ?? "")].filter(Boolean);
  const keys = [
    ...(isRelease && own.name !== "" ? [`release ${own.name}`] : []),
    ...(isOnlyStage ? [`* ${gitRepoOf(source)}`] : []),
    ...[...new Set(names)].flatMap((name) => surroundingsOf(source).map((it) => `${name} ${it}`)),
  ];
  const repository = repositoryOf(source);
  return keys.map((it) => `${repository} ${it}`);
}

/** Joins the groups that have only a folder's name in common if each has clusters of its own, as with a folder for each cluster. */
function withOtherClusters<Member extends Alone<BundleSource>>(groups: readonly Member[][]): readonly Member[][] {
  const keyOf = (group: readonly Member[]) =>
    group[0]?.own.name && group.every((it) => !it.isRelease) ? `${repositoryOf(group[0].source)} ${group[0].own.name}` : group;
  return [...Map.groupBy(groups, keyOf).values()].flatMap((same) => {
    const each = same.length === 1 ? [] : same.map((group) => [...new Set(group.flatMap((it) => it.source.clusterKeys()))]);
    const areApart = each.every((it) => it.length > 0) && new Set(each.flat()).size === each.flat().length;
    return areApart ? [same.flat()] : same;
  });
}

function repositoryOf(source: BundleSource): string {
  return `${tenantOf(source)} ${repositoryKeyOf(source.repo) || gitRepoOf(source)}`;
}

/** The app of the bundle's GitRepo, its namespace without a stage, and its whole path. */
function surroundingsOf({ gitRepo, gitRepoApp, bundle }: BundleSource): readonly string[] {
  const { name, releaseNamespace = "" } = bundle;
  return [
    `of ${gitRepoApp.name}`,
    `in ${parted(releaseNamespace)?.stem ?? releaseNamespace}`,
    `at ${name.slice(gitRepo.length)}`,
  ];
}

function commonName(same: readonly Alone<BundleSource>[]): string {
  const [first] = same as [Alone<BundleSource>];
  const lists = [same.map((it) => it.own.name), same.map((it) => it.folder.name)];
  const agreed = lists.map((names) => (new Set(names).size === 1 ? names[0] : commonWords(names.map(wordsOf)).join("-")));
  // Folders that are called only `dev` and `prod` are the stages of their GitRepo.
  const isOnlyStage = first.own.name === "" || parted(first.own.name) !== undefined;
  return agreed.find(Boolean) ?? (isOnlyStage ? first.source.gitRepoApp.name : first.own.name);
}

/**
 * The bundle's stage, from its folder or from what its name has beyond the app's name. undefined if it is the GitRepo's stage.
 */
function ownStage(
  { source, folder, own }: Alone<BundleSource>,
  { name, hasSiblings }: { readonly name: string; readonly hasSiblings: boolean },
): string | undefined {
  const { labels, gitRepoApp } = source;
  if (labels?.stage !== undefined) return undefined;
  const lostFrom = (whole: string) => (hasSiblings ? parted(without(wordsOf(whole), wordsOf(name)).join("-"))?.stage : undefined);
  const usual = folder.stage ?? own.stage ?? lostFrom(own.name) ?? lostFrom(folder.name);
  if (gitRepoApp.stage === undefined) return usual ?? (hasSiblings ? folder.overlay : undefined);
  return usual === undefined || stagePlaceOf(usual) === stagePlaceOf(gitRepoApp.stage) ? undefined : usual;
}

/**
 * Returns a function that gives a bundle's short name. Fleet cuts a long name at a different letter in each GitRepo, so the
 * longest form is used. Two bundles of one GitRepo whose cut names are equal keep their full Bundle names.
 */
function withUncutNames(sources: readonly BundleSource[]): (source: BundleSource) => string {
  const names = new Map<BundleSource, string>();
  for (const same of Map.groupBy(sources, (it) => `${tenantOf(it)} ${repositoryKeyOf(it.repo)}`).values()) {
    const all = [...new Set(same.map((it) => it.bundle.shortName))].sort((one, other) => other.length - one.length);
    const twins = Map.groupBy(same, (it) => `${gitRepoOf(it)} ${it.bundle.shortName}`);
    for (const source of same) {
      const { name, shortName } = source.bundle;
      const isCut = isCutName(name) && name.slice(0, -"-hash5".length).endsWith(shortName);
      const [longest = shortName, ...others] = isCut ? all.filter((it) => it.startsWith(shortName)) : [];
      const isUnique = twins.get(`${gitRepoOf(source)} ${shortName}`)?.length === 1;
      const isTaken = longest !== shortName && twins.has(`${gitRepoOf(source)} ${longest}`);
      const uncut = others.every((it) => longest.startsWith(it)) ? longest : shortName;
      names.set(source, isCut && (!isUnique || isTaken) ? name : uncut);
    }
  }
  return (it) => names.get(it) ?? it.bundle.shortName;
}

/**
 * A key for the place of a bundle within a cluster. Manifests can name their own namespace, which no Bundle shows. So bundles
 * that are named after different stages count as different places.
 */
function placeOnCluster({ source, folder }: Alone<BundleSource>): string {
  const { bundle, hasSiblings } = source;
  const isStaged = folder.overlay !== undefined || parted(bundle.shortName) !== undefined;
  return JSON.stringify([bundle.releaseNamespace, hasSiblings && gitRepoOf(source), isStaged && bundle.shortName]);
}

/** Divides bundles so that no group has two in one place of one cluster. */
function apart<Member extends Alone<BundleSource>>(members: readonly Member[]): readonly (readonly Member[])[] {
  const placed = members.map((member) => ({ member, place: members.length === 1 ? "" : placeOnCluster(member) }));
  if (new Set(placed.map((it) => it.place)).size === members.length) return [members];
  const groups: { readonly members: Member[]; readonly places: Set<string> }[] = [];
  for (const { member, place } of placed) {
    const places = member.source.clusterKeys().map((it) => `${it} ${place}`);
    const group = groups.find((it) => places.every((one) => !it.places.has(one))) ?? { members: [], places: new Set<string>() };
    if (group.members.push(member) === 1) groups.push(group);
    for (const it of places) group.places.add(it);
  }
  return groups.map((it) => it.members);
}
