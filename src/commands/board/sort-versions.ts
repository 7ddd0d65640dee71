import { filterByAppName } from "../../core/app/version.ts";
import { getArtifactName } from "../../core/history/display-texts.ts";
import type { CommitDescription, Version } from "../../core/history/rollout-history.ts";

/**
 * Sorts versions for a label that has room for only a few. First come those that differ among `others`, then the pin, then those
 * named like the app. The app's image comes before its chart, and a sidecar's image after it.
 */
export function sortVersionsByRelevance(
  { versions = [] }: CommitDescription,
  others: readonly CommitDescription[],
  app: string,
): readonly Version[] {
  const getWeight = (version: Version) => {
    const name = getArtifactName(version);
    const sameName = others.map((other) =>
      (other.versions ?? []).filter((it) => it.kind === version.kind && getArtifactName(it) === name),
    );
    const differs = sameName.some((some) => some.length > 0 && some.every((it) => it.version !== version.version));
    const isAppImage = version.kind === "image" && (version.isSetInValues === true || filterByAppName(app, [version]).length > 0);
    return 4 * Number(differs) + 2 * Number(version.kind === "pin") + Number(isAppImage);
  };
  return versions.toSorted((one, other) => getWeight(other) - getWeight(one));
}
