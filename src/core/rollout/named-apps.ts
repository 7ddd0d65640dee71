import { bundleNaming } from "../fleet/app-name.ts";
import { shortNaming } from "../fleet/bundle-name.ts";
import { isAlike, ownVersionOf, standsForApp } from "../fleet/own-version.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { shortImageName, type Version } from "../fleet/version.ts";
import { limits } from "../limits.ts";
import type { BeforeAndAfter, BundleChange, Changes } from "./bundle-changes.ts";
import type { BundleFacts, ClusterCounts, Rollout, TargetBundle } from "./rollout.ts";

/** The apps that a first line names. All texts are untrusted. */
export interface NamedApps {
  /** The versions are those of this commit. */
  readonly commit: string;
  /** The first few. Never empty. */
  readonly listed: readonly NamedApp[];
  /** The number of further apps. */
  readonly more?: number | undefined;
  /** The GitRepo's label for its stage. */
  readonly stage?: string | undefined;
  /** Set if the target has one cluster. */
  readonly cluster?: string | undefined;
  /** Only in a message about some of several bundles, whose rollout counts the clusters of all. */
  readonly counts?: (Pick<ClusterCounts, "ready" | "total"> & { readonly failed?: number | undefined }) | undefined;
  /** Only in a message about the failure of some of several bundles: the message's landings that changed them. 0 is its commit. */
  readonly landings?: readonly number[] | undefined;
  /** Only in a message: set if Fleet's ids have changed, but no file that the target's clusters read. */
  readonly isUnchanged?: true | undefined;
}

export interface NamedApp {
  readonly name: string;
  /** Absent if none is known, or none stands for the app. */
  readonly version?: string | undefined;
  /** Set if the rollout has replaced another version. */
  readonly before?: string | undefined;
  /** Set if the version may not be the app's own: the name of its image, or "chart". */
  readonly of?: string | undefined;
  /** See `Version.isSetInValues`. */
  readonly isSetInValues?: true | undefined;
  readonly isRemoved?: true | undefined;
}

interface Naming {
  readonly rollout: Rollout;
  /** The bundles to name, and their number if the list is cut. An empty list stands for the whole GitRepo. */
  readonly bundles: readonly string[];
  readonly count: number;
  readonly changes: Changes | undefined;
  readonly labels: { readonly app?: string | undefined; readonly stage?: string | undefined } | undefined;
  /** See `Ledger.isDivided`. */
  readonly isDivided?: boolean | undefined;
  /** The versions of one bundle, or else of the whole GitRepo. */
  readonly versionsOf: (facts?: BundleFacts) => readonly Version[];
}

/** As on the board, a GitRepo is one app if it has only ever had one bundle, or has the label of an app. Otherwise each bundle is one. */
function isOneAppWith(
  bundles: readonly string[],
  { rollout, labels, isDivided }: Pick<Naming, "rollout" | "labels" | "isDivided">,
): boolean {
  const { size } = new Set([...(rollout.targetBundles?.byName.keys() ?? []), ...bundles]);
  return labels?.app !== undefined || (size <= 1 && isDivided !== true);
}

/** Returns a function that gives the name of a bundle's app. `bundles` are those that will be asked for, if some of them may be gone. */
export function appNaming(naming: Pick<Naming, "rollout" | "labels" | "bundles" | "isDivided">): (bundle: string) => string {
  const { gitRepo, targetBundles } = naming.rollout;
  if (isOneAppWith(naming.bundles, naming)) return () => naming.labels?.app ?? gitRepo.name;
  const shortNameOf = shortNaming(gitRepo);
  let nameOf: ((bundle: TargetBundle) => string) | undefined;
  return (bundle) => {
    const found = targetBundles?.byName.get(bundle);
    if (found?.record.releaseName === undefined) return shortNameOf(bundle);
    nameOf ??= bundleNaming(targetBundles?.byName.values() ?? [], ({ record, clusters }) => ({
      releaseName: record.releaseName,
      shortName: shortNameOf(record.name),
      clusters: () => clusters().map((it) => it.key),
    }));
    return nameOf(found);
  };
}

export function namedApps(naming: Naming): NamedApps {
  const { rollout, changes, labels, versionsOf } = naming;
  const { gitRepo, targetBundles, key } = rollout;
  const all = [...(targetBundles?.byName.values() ?? [])];
  const moved = [...(changes?.changed ?? []), ...(changes?.added ?? [])];
  // A landing is tied to no bundle if there is only one.
  const isOfSole = naming.bundles.length === 0 && all.length === 1;
  const bundles = isOfSole ? all.map((it) => it.facts.name) : withoutParents(naming, moved);
  const count = naming.count - naming.bundles.length + bundles.length;
  const isOneApp = isOneAppWith(naming.bundles, naming);
  const nameOf = appNaming(naming);
  const ofBundle = (bundle: string): NamedApp => {
    const [found, name] = [targetBundles?.byName.get(bundle), nameOf(bundle)];
    if (found === undefined || (found.isKnown && !found.isOnTarget)) return { name, isRemoved: true };
    const own = moved.filter((it) => it.name === bundle);
    return withVersion(name, found.isKnown ? versionsOf(found.facts) : [], own);
  };
  const named = isOneApp ? [] : bundles.toSorted().slice(0, limits.namesInDescriptionMax).map(ofBundle);
  // An app can have a bundle for each cluster.
  const kept = named.filter((app, index) => app.isRemoved !== true && named.findIndex((it) => isSameValue(it, app)) === index);
  // An app whose folder was moved has lost one bundle and got another.
  const removed = named.filter((app) => kept.every((it) => it.name !== app.name));
  const isWhole = named.length === 0;
  const listed = isWhole
    ? [withVersion(labels?.app ?? gitRepo.name, isOneApp ? versionsOf() : [], moved)]
    : [...kept, ...removed];
  const cluster = rollout.clusters.total === 1 && all.find((it) => it.isOnTarget)?.clusters()[0]?.name;
  return {
    commit: key.commit,
    listed,
    ...(!isWhole && count > named.length && { more: count - named.length }),
    ...(labels?.stage && { stage: labels.stage }),
    ...(cluster && { cluster }),
  };
}

/** A parent folder's bundle changes with the apps below it. Beside them, it is named only for its own failure or version. */
function withoutParents({ bundles, rollout }: Naming, moved: readonly BundleChange[]): readonly string[] {
  const named = new Set(bundles);
  return bundles.filter((name) => {
    const { record, failed } = rollout.targetBundles?.byName.get(name) ?? {};
    const hasMoved = moved.some((it) => it.name === name && (it.images !== undefined || chartMove(it).length > 0));
    return failed !== undefined || hasMoved || record?.below?.some((it) => it !== name && named.has(it)) !== true;
  });
}

/** Names what the change has moved, the app's own version first. If nothing has moved, it names the app's own. */
function withVersion(name: string, versions: readonly Version[], changes: readonly BundleChange[]): NamedApp {
  const moveTo = ({ kind, name: image, version }: Version) =>
    changes
      .flatMap((it) => (kind === "chart" ? chartMove(it) : (it.images?.filter((one) => one.name === image) ?? [])))
      .find((it) => it.after === version && it.before !== version);
  const isOwn = (it: Version) => standsForApp(name, it, versions);
  const changed = versions.filter((it) => moveTo(it) !== undefined);
  // All versions of a new app are new, so none of its parts stands out.
  const replaced = changed.find((it) => moveTo(it)?.before !== "");
  const own = changed.filter(isOwn);
  const chosen = own.find((it) => it.kind === "image") ?? own[0] ?? replaced ?? ownVersionOf(name, versions);
  // A version that only some clusters get must not be said of all.
  if (chosen === undefined || versions.some((it) => isAlike(it, chosen) && it.version !== chosen.version)) return { name };
  const { version, isSetInValues } = chosen;
  const before = moveTo(chosen)?.before;
  // A chart in the repository often keeps its first number for ever. It stands for the app only when somebody raises it.
  const of = isOwn(chosen) ? chosen.kind === "chart" && !before && "chart" : shortImageName(chosen.name);
  return { name, version, ...(before && { before }), ...(of && { of }), ...(isSetInValues && { isSetInValues }) };
}

/** A bundle of several charts lists all their versions on each side. */
function chartMove({ chartVersion }: BundleChange): readonly BeforeAndAfter[] {
  const [before = [], after = []] = [chartVersion?.before, chartVersion?.after].map((it) => it?.split(", "));
  const left = before.filter((it) => !after.includes(it));
  const came = after.filter((it) => !before.includes(it));
  return came.map((it) => ({ before: came.length === 1 ? left.join(", ") : "", after: it }));
}
