import { bundleNameOf } from "../fleet/bundle-name.ts";
import { type JobFault, readJobError } from "../fleet/errors/job-error.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { bundlesWithFiles, configuredFolders, foldersAround, placesAmong } from "./bundle-folders.ts";
import { mayConcern } from "./folders.ts";
import type { Entry } from "./entry.ts";

// Which of a landing's bundles has a failed Job not written, and which of them could it not read?

/** What has made the rollout's Job fail; empty unless it has failed. */
export function jobFaultsOf({ failure }: Rollout): readonly JobFault[] {
  return failure?.kind === "job" ? readJobError(failure.message) : [];
}

/** The bundles of the folders that the Job's error names. */
export function faultyBundlesOf(rollout: Rollout): readonly string[] {
  return [
    ...new Set(
      jobFaultsOf(rollout).flatMap(({ folder }) => (folder === undefined ? [] : bundleNameOf(rollout.gitRepo.name, folder))),
    ),
  ];
}

export function hasFilesIn(folder: string, { matching }: Entry): boolean {
  return matching?.folders.some((it) => foldersAround(it).includes(folder)) === true;
}

/** The folders that the Job's error names, and in which the entry has files. */
export function faultyFoldersOf(entry: Entry, rollout: Rollout): readonly string[] {
  return jobFaultsOf(rollout).flatMap(({ folder }) => (folder !== undefined && hasFilesIn(folder, entry) ? folder : []));
}

/**
 * The bundles that may have the entry's files, and that a partly successful Job has not written. The list can be empty, because a
 * file outside all bundles may belong to a folder without a Bundle. undefined if Fleet has applied all of the entry.
 */
export function unwrittenBundlesOf(entry: Entry, rollout: Rollout): readonly string[] | undefined {
  const { gitRepo, targetBundles, failure } = rollout;
  if (failure?.kind !== "job" || entry.matching === undefined || entry.impact === "none" || targetBundles === undefined)
    return undefined;
  const { byName } = targetBundles;
  const { placeIn, isOutside } = placesAmong(entry, { gitRepo: gitRepo.name, names: new Set(byName.keys()) });
  const skipped = [...byName.values()]
    .filter((it) => it.isSkipped && it.record.commit !== entry.cameWith)
    .map((it) => it.facts.name);
  const ownNames = [...configuredFolders(entry), ...faultyFoldersOf(entry, rollout)].map((it) => bundleNameOf(gitRepo.name, it));
  const own = [...skipped.filter((it) => placeIn(it) === "inside"), ...ownNames.filter((it) => !byName.has(it))];
  const isBlocked = own.length > 0 || isOutside || skipped.some((it) => mayConcern(placeIn(it)));
  return isBlocked ? [...new Set(own)] : undefined;
}

/** The bundles of a failed entry that Fleet cannot read, as far as the error and the files tell. */
export function unreadableBundlesOf(entry: Entry, rollout: Rollout): readonly string[] {
  const isOfFleetYaml = jobFaultsOf(rollout).some((it) => it.cause === "fleetYaml");
  const folders = [faultyFoldersOf(entry, rollout), isOfFleetYaml ? configuredFolders(entry) : []].find((it) => it.length > 0);
  if (folders !== undefined) return folders.map((it) => bundleNameOf(rollout.gitRepo.name, it));
  return bundlesWithFiles(entry, rollout) ?? faultyBundlesOf(rollout);
}

/** The bundles that Fleet cannot read. Without `culprits`, the error names them, or they are those that the Job has skipped. */
export function unreadableBundlesAmong(culprits: readonly Entry[], rollout: Rollout): readonly string[] {
  const skipped = [...(rollout.targetBundles?.byName ?? [])].flatMap(([name, it]) => (it.isSkipped ? name : []));
  const likeliestFirst = [culprits.flatMap((it) => unreadableBundlesOf(it, rollout)), faultyBundlesOf(rollout), skipped];
  return [...new Set(likeliestFirst.find((it) => it.length > 0))];
}
