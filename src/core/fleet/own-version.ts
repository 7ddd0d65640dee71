import { type Version, shortImageName } from "./version.ts";

/** The version that the app's owner would name, or none. */
export function ownVersionOf(appName: string, versions: readonly Version[] | undefined = []): Version | undefined {
  const isOwn = (it: Version) =>
    it.kind === "pin" ||
    (it.kind === "image" &&
      (it.name === "" || `-${appName}-`.includes(`-${shortImageName(it.name)}-`) || versions.every((one) => isAlike(one, it))));
  return versions.find(isOwn) ?? versions.find((it) => it.kind === "chart");
}

export function isAlike(one: Version, other: Version): boolean {
  return one.kind === other.kind && shortImageName(one.name) === shortImageName(other.name);
}
