import { type Version, shortImageName } from "./version.ts";

/**
 * The version that the app's owner would name, or none: the pin, the app's own image, or its chart. An image that the last change
 * moved leads the other images, but replaces no chart unless it is named like the app.
 */
export function ownVersionOf(appName: string, versions: readonly Version[] | undefined): Version | undefined {
  const { pin = [], chart = [], image = [] } = Object.groupBy(versions ?? [], (it) => it.kind);
  const own = ownImages(appName, versions ?? []);
  const moved = (chart.length > 0 ? own : [...own, ...image]).find((it) => it.isMoved);
  return pin[0] ?? moved ?? own[0] ?? ownCharts(appName, chart)[0];
}

/** False for the version of a part, such as a sidecar. A text must then say whose it is. */
export function standsForApp(appName: string, version: Version, versions: readonly Version[]): boolean {
  const charts = versions.filter((it) => it.kind === "chart");
  return version.kind === "pin" || [...ownImages(appName, versions), ...ownCharts(appName, charts)].includes(version);
}

function ownImages(appName: string, versions: readonly Version[]): readonly Version[] {
  const images = versions.filter((it) => it.kind === "image");
  const isSole = images.every((one) => versions.every((it) => isAlike(one, it)));
  return isSole ? images : [...images.filter((it) => it.name === ""), ...namedLikeApp(appName, images)];
}

function ownCharts(appName: string, charts: readonly Version[]): readonly Version[] {
  const agree = charts.every((it) => it.name === charts[0]?.name) || charts.every((it) => it.version === charts[0]?.version);
  return agree ? charts : namedLikeApp(appName, charts);
}

/** Those with the app's name, or else those whose name is a part of it: `shop` for `shop-prod`, but not `shop-exporter` for `shop`. */
export function namedLikeApp<Named extends { readonly name: string }>(appName: string, all: readonly Named[]): readonly Named[] {
  const letters = (name: string) => name.toLowerCase().replaceAll(/[-_.]/g, "");
  const same = all.filter((it) => it.name !== "" && letters(shortImageName(it.name)) === letters(appName));
  return same.length > 0 ? same : all.filter((it) => it.name !== "" && `-${appName}-`.includes(`-${shortImageName(it.name)}-`));
}

export function isAlike(one: Version, other: Version): boolean {
  return one.kind === other.kind && shortImageName(one.name) === shortImageName(other.name);
}
