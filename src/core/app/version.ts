import { getShortImageName } from "../fleet/image-name.ts";
import type { Version } from "../fleet/version.ts";

/** A version, and what it is the version of. Every output shows `of`, so a version without it is always the app's own. */
export interface AppVersion extends Pick<Version, "version" | "isSetInValues"> {
  /** Set unless the version is certain to be the app's own: the short name of its image, or "chart". */
  readonly of?: string | undefined;
}

/** The one version to show for an app. It depends on the content alone, and not on the last change. undefined if none stands out. */
export function selectAppVersion(appName: string, versions: readonly Version[] = []): AppVersion | undefined {
  const chosen = findPrimaryVersion(appName, versions);
  return chosen && addVersionOwner(appName, chosen, versions);
}

/** The pin, else the app's image, else its chart, else its only image. */
export function findPrimaryVersion(appName: string, versions: readonly Version[]): Version | undefined {
  const { pin = [], chart = [], image = [] } = Object.groupBy(versions, (it) => it.kind);
  const only = versions.every((it) => it.kind === "image" && isSameArtifact(it, image[0] ?? it)) ? image : [];
  const unnamed = image.find((it) => it.name === "");
  return pin[0] ?? unnamed ?? filterByAppName(appName, image)[0] ?? findPrimaryCharts(appName, chart)[0] ?? only[0];
}

/** Adds `of` to the chosen version. undefined if some clusters have another version, since it must not be reported for all. */
export function addVersionOwner(appName: string, chosen: Version, versions: readonly Version[]): AppVersion | undefined {
  if (versions.some((it) => isSameArtifact(it, chosen) && it.version !== chosen.version)) return undefined;
  const { version, isSetInValues } = chosen;
  const of = getVersionOwner(appName, chosen);
  return { version, ...(of && { of }), ...(isSetInValues && { isSetInValues }) };
}

/**
 * The value of `AppVersion.of`; "" if the version is the app's own. A chart's version never counts as the app's: the team may not
 * bump it, or Helm values may set another image. A tag of an unknown image has its own note (`formatValuesNote`).
 */
export function getVersionOwner(appName: string, { kind, name }: Pick<Version, "kind" | "name">): string {
  if (kind === "chart") return "chart";
  return kind === "pin" || matchesAppName(appName, name) ? "" : getShortImageName(name);
}

function findPrimaryCharts(appName: string, charts: readonly Version[]): readonly Version[] {
  const agree = charts.every((it) => it.name === charts[0]?.name) || charts.every((it) => it.version === charts[0]?.version);
  return agree ? charts : filterByAppName(appName, charts);
}

/**
 * The images or charts that have the app's name, or else those whose name occurs in the app's name: `radio` for the app
 * `media-radio`, but not `shop-exporter` for the app `shop`.
 */
export function filterByAppName<Named extends { readonly name: string }>(
  appName: string,
  all: readonly Named[],
): readonly Named[] {
  const same = all.filter((it) => matchesAppName(appName, it.name));
  return same.length > 0
    ? same
    : all.filter((it) => it.name !== "" && `-${appName}-`.includes(`-${getShortImageName(it.name)}-`));
}

function matchesAppName(appName: string, imageOrChart: string): boolean {
  const letters = (name: string) => name.toLowerCase().replaceAll(/[-_.]/g, "");
  return imageOrChart !== "" && letters(getShortImageName(imageOrChart)) === letters(appName);
}

function isSameArtifact(one: Version, other: Version): boolean {
  return one.kind === other.kind && getShortImageName(one.name) === getShortImageName(other.name);
}
