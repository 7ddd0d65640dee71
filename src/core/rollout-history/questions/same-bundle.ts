import { bundleNaming } from "../../fleet/app-name.ts";
import { isCutName } from "../../fleet/bundle-name.ts";
import { repositoryKeyOf } from "../../git/parse-repository.ts";
import type { BundleNames } from "../../message/bundles-report.ts";
import { type App, type Member, gitRepoOf, hasEnded } from "./apps.ts";
import { commonWords, joined, ownerOf, wordsOfBundle } from "./same-app.ts";
import { patternOf, stageWordIn, wordsOf } from "../../fleet/stage-words.ts";

/** One bundle of one GitRepo, with the histories of its targets. */
export interface BundleMember extends Member {
  readonly bundle: BundleNames;
  /** The app that its GitRepo is, taken as a whole. */
  readonly gitRepoApp: App;
}

/** Divides bundles into apps. Those of one repository and owner are one app if a name agrees, and their places differ. */
export function groupedByBundle(all: readonly BundleMember[]): { name: string; members: readonly BundleMember[] }[] {
  const members = withoutMoved(all);
  const shortNameOf = withUncutNames(members);
  const read = (it: BundleMember) => ({
    releaseName: it.bundle.releaseName,
    shortName: shortNameOf(it),
    clusters: () => clustersOf(it),
  });
  const namings = new Map([...Map.groupBy(members, gitRepoOf)].map(([gitRepo, own]) => [gitRepo, bundleNaming(own, read)]));
  const nameOf = (it: BundleMember) => namings.get(gitRepoOf(it))?.(it) ?? shortNameOf(it);
  const keysOf = (it: BundleMember) => {
    const word = stageWordIn(wordsOf(shortNameOf(it)));
    const names = [
      nameOf(it),
      shortNameOf(it),
      ...(word && patternOf(word) !== "*" ? [patternOf(word)] : word ? [`* ${gitRepoOf(it)}`] : []),
    ];
    const repository = `${ownerOf(it)} ${repositoryKeyOf(it.repo) || gitRepoOf(it)}`;
    return names.map((name) => `${repository} ${name}`);
  };
  return joined(members, keysOf)
    .flatMap((same) => apart(same, placeOnCluster))
    .map((same) => ({ name: commonName(same, [nameOf, shortNameOf]), members: same }));
}

/** After a move of its folder, an app runs as another bundle. The removed one would only take its name away. */
function withoutMoved(members: readonly BundleMember[]): readonly BundleMember[] {
  const keyOf = (it: BundleMember) => `${gitRepoOf(it)} ${it.bundle.shortName} ${it.bundle.releaseNamespace}`;
  const isGone = (it: BundleMember) => it.targets.every((one) => hasEnded(one) || one.current.clusters.total === 0);
  const running = new Set(members.filter((it) => !isGone(it)).map(keyOf));
  return members.filter((it) => !isGone(it) || !running.has(keyOf(it)));
}

function clustersOf({ targets, namespace }: BundleMember): readonly string[] {
  return targets.flatMap((it) => (hasEnded(it) ? [] : (it.clusters ?? []))).map((it) => it.key ?? `${namespace}/${it.name}`);
}

function commonName(members: readonly BundleMember[], namings: readonly ((member: BundleMember) => string)[]): string {
  const lists = namings.map((it) => [...new Set(members.map(it))]);
  const agreed = lists.map((names) => (names.length === 1 ? names[0] : commonWords(names.map(wordsOf)).join("-")));
  const [name = ""] = lists[0] ?? [];
  // Folders that are called only `dev` and `prod` are the stages of their GitRepo.
  return agreed.find(Boolean) ?? (stageWordIn(wordsOf(name)) === undefined ? name : (members[0]?.gitRepoApp.name ?? name));
}

/** Fleet cuts a long name, and at another letter in each GitRepo. */
function withUncutNames(members: readonly BundleMember[]): (member: BundleMember) => string {
  const names = new Map<BundleMember, string>();
  for (const same of Map.groupBy(members, (it) => `${ownerOf(it)} ${repositoryKeyOf(it.repo)}`).values()) {
    const all = [...new Set(same.map((it) => it.bundle.shortName))].sort((one, other) => other.length - one.length);
    const twins = Map.groupBy(same, (it) => `${gitRepoOf(it)} ${it.bundle.shortName}`);
    for (const member of same) {
      const { name, shortName } = member.bundle;
      const [longest = shortName, ...others] = isCutName(name) ? all.filter((it) => it.startsWith(shortName)) : [];
      const isUnique = twins.get(`${gitRepoOf(member)} ${shortName}`)?.length === 1;
      names.set(member, !isUnique ? name : others.every((it) => longest.startsWith(it)) ? longest : shortName);
    }
  }
  return (it) => names.get(it) ?? it.bundle.shortName;
}

/** Manifests can name their own namespace, which no Bundle shows. So stages that are named as such count as different places. */
function placeOnCluster(member: BundleMember): string {
  const { bundle, gitRepoApp } = member;
  const isStaged = gitRepoApp.stages.some((it) => it.history.gitRepo !== member.gitRepo);
  return JSON.stringify([
    bundle.releaseNamespace,
    isStaged && gitRepoOf(member),
    stageWordIn(wordsOfBundle(member)) && bundle.shortName,
  ]);
}

/** Divides bundles so that no group has two in one place of one cluster. */
function apart(
  members: readonly BundleMember[],
  placeOf: (member: BundleMember) => string,
): readonly (readonly BundleMember[])[] {
  if (members.length === 1) return [members];
  const groups: { readonly members: BundleMember[]; readonly places: Set<string> }[] = [];
  for (const member of members) {
    const place = placeOf(member);
    const places = clustersOf(member).map((it) => `${it} ${place}`);
    const group = groups.find((it) => places.every((one) => !it.places.has(one))) ?? { members: [], places: new Set<string>() };
    if (group.members.push(member) === 1) groups.push(group);
    for (const it of places) group.places.add(it);
  }
  return groups.map((it) => it.members);
}
