import { computeBundleName } from "../fleet/bundle-name.ts";
import { type JobError, parseJobErrors } from "../fleet/errors/job-error.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { findBundlesContainingFiles, listFleetYamlFolders, listEnclosingFolders, locateEntryFiles } from "./bundle-folders.ts";
import { mayAffectGitRepo } from "./folders.ts";
import type { Entry } from "./entry.ts";

// Finds the bundles of a landing that a failed Job has not written, and those that it could not read.

/** Empty unless the rollout's Job has failed. */
export function listJobErrors({ failure }: Rollout): readonly JobError[] {
  return failure?.kind === "job" ? parseJobErrors(failure.message) : [];
}

/** The bundles of the folders that the Job's error mentions. */
export function listBundlesInJobError(rollout: Rollout): readonly string[] {
  const folders = listJobErrors(rollout).flatMap((it) => it.folder ?? []);
  return [...new Set(folders.map((it) => computeBundleName(rollout.gitRepo.name, it)))];
}

export function hasFilesIn(folder: string, { pendingMatch }: Entry): boolean {
  return pendingMatch?.folders.some((it) => listEnclosingFolders(it).includes(folder)) === true;
}

/** The folders that the Job's error mentions, and in which the entry has files. */
export function listEntryFoldersInJobError(entry: Entry, rollout: Rollout): readonly string[] {
  return listJobErrors(rollout).flatMap(({ folder }) => (folder !== undefined && hasFilesIn(folder, entry) ? folder : []));
}

/**
 * The bundles that may contain the entry's files, and that a partly successful Job has not written. The list can be empty,
 * because a file outside all bundles may belong to a folder without a Bundle. undefined if Fleet has applied the whole entry.
 */
export function findUnwrittenBundles(entry: Entry, rollout: Rollout): readonly string[] | undefined {
  const { gitRepo, targetBundles, failure } = rollout;
  if (failure?.kind !== "job" || entry.pendingMatch === undefined || entry.impact === "none" || targetBundles === undefined)
    return undefined;
  const { byName } = targetBundles;
  const { locateForBundle, isOutside } = locateEntryFiles(entry, { gitRepo: gitRepo.name, names: new Set(byName.keys()) });
  const skipped = [...byName.values()]
    .filter((it) => it.isSkipped && it.record.commit !== entry.introducedBy)
    .map((it) => it.facts.name);
  // These folders of the entry should each have a Bundle. If one has none, the Job has not created it.
  const expectedNames = [...listFleetYamlFolders(entry), ...listEntryFoldersInJobError(entry, rollout)].map((it) =>
    computeBundleName(gitRepo.name, it),
  );
  const own = [...skipped.filter((it) => locateForBundle(it) === "inside"), ...expectedNames.filter((it) => !byName.has(it))];
  const isBlocked = own.length > 0 || isOutside || skipped.some((it) => mayAffectGitRepo(locateForBundle(it)));
  return isBlocked ? [...new Set(own)] : undefined;
}

/** The bundles of a failed entry that Fleet cannot read, as far as the error and the files show. */
export function findEntryUnreadableBundles(entry: Entry, rollout: Rollout): readonly string[] {
  const isFleetYamlError = listJobErrors(rollout).some((it) => it.cause === "fleetYaml");
  const inError = listEntryFoldersInJobError(entry, rollout);
  const folders = inError.length === 0 && isFleetYamlError ? listFleetYamlFolders(entry) : inError;
  if (folders.length > 0) return folders.map((it) => computeBundleName(rollout.gitRepo.name, it));
  return findBundlesContainingFiles(entry, rollout) ?? listBundlesInJobError(rollout);
}

/**
 * The bundles that Fleet cannot read: those of the `culprits`, or else those in the error, or else those that the Job skipped.
 */
export function findUnreadableBundles(culprits: readonly Entry[], rollout: Rollout): readonly string[] {
  const skipped = [...(rollout.targetBundles?.byName ?? [])].flatMap(([name, it]) => (it.isSkipped ? name : []));
  const byLikelihood = [
    culprits.flatMap((it) => findEntryUnreadableBundles(it, rollout)),
    listBundlesInJobError(rollout),
    skipped,
  ];
  return [...new Set(byLikelihood.find((it) => it.length > 0))];
}
