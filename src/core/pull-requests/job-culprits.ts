import type { JobError } from "../fleet/errors/job-error.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { listFleetYamlFolders, listEnclosingFolders, locateEntryFiles } from "./bundle-folders.ts";
import type { Entry } from "./entry.ts";
import { anyFolder, getParentFolder, isFleetYaml, isChartDependencyFile } from "./folders.ts";
import { type Ledger, isEntryAbsent, isCertainCause, isRevertEntry, formatEntryName, filterOrAll } from "./ledger.ts";
import { isOverwritten } from "./trace.ts";
import { listBundlesInJobError, hasFilesIn, listJobErrors } from "./unwritten-bundles.ts";

// A change is blamed for a failed Job only if Fleet has not applied it yet, and the error does not point elsewhere. After a
// failed Job, no deployment id shows what the commit would change, so the decision uses the landings' files.

interface BlameContext {
  readonly rollout: Rollout;
  /** The changes that the failed Job blocks. */
  readonly unapplied: readonly Entry[];
  readonly numberPrefix: string;
}

/** For each error of the rollout's Job, the entries that are blamed for it. Any of the lists may be empty. */
export function findJobCulprits(
  ledger: Ledger,
  { rollout, unapplied, numberPrefix }: BlameContext,
): readonly (readonly Entry[])[] {
  const { causeCommit } = rollout.failure ?? {};
  const fixed = ledger.entries.filter((it) => it.state.hasFailed === true && !unapplied.includes(it));
  const isFixed = (name: string) => fixed.some((it) => formatEntryName(it, numberPrefix) === name);
  // A change that arrived after the same error began is not blamed.
  const arrivedWithError = ({ introducedBy, state }: Entry) =>
    causeCommit === undefined ? state.status === "open" || introducedBy === rollout.key.commit : introducedBy === causeCommit;
  const isUndoing = (it: Entry) => isRevertEntry(it, ledger, numberPrefix);
  // The first test that matches any suspect selects the culprits.
  const testsByLikelihood: readonly ((entry: Entry) => boolean)[] = [
    (it) => arrivedWithError(it) && !isUndoing(it),
    (it) => it.state.status === "failed",
    // Fleet 0.16 shows only one error, so an earlier error may have hidden the current one.
    (it) => it.state.status === "heldUp" && (causeCommit === undefined || it.state.by?.every(isFixed) === true),
    arrivedWithError,
  ];
  // A change that an earlier Job has read cannot have broken this Job, even if it still waits for its outcome.
  const unread = unapplied.filter((it) => it.introducedBy !== rollout.targetBundles?.appliedBefore);
  return listJobErrors(rollout).map((jobError) => {
    const suspects = findSuspects(jobError, unread, rollout);
    const found = testsByLikelihood.map((test) => suspects.filter(test)).find((it) => it.length > 0) ?? [];
    const notOverwritten = filterOrAll(found, (it) => !isOverwritten(it));
    const blamed = filterOrAll(notOverwritten, isCertainCause);
    // The same error keeps the same culprits, even if an earlier version of Signalman chose them.
    return blamed.length === 0 && causeCommit !== undefined ? unapplied.filter(isBlamedForJob) : blamed;
  });
}

/** The entries whose files may have caused the error. */
function findSuspects(jobError: JobError, unapplied: readonly Entry[], { gitRepo, targetBundles }: Rollout): readonly Entry[] {
  if (isOutsideRepository(jobError)) return [];
  const { cause, folder } = jobError;
  const inFolder = unapplied.filter((it) => folder === undefined || hasFilesIn(folder, it));
  const withUnknownFolders = unapplied.filter((it) => it.pendingMatch?.folders.includes(anyFolder) === true);
  if (cause === "chart" || cause === "dependency") {
    const referencing = inFolder.filter(
      (it) => it.pendingMatch?.files?.some((path) => mayReferenceChart(path, jobError)) ?? true,
    );
    return referencing.length > 0 ? referencing : withUnknownFolders;
  }
  if (inFolder.length > 0)
    return cause === "fleetYaml" ? filterOrAll(inFolder, (it) => listFleetYamlFolders(it).length > 0) : inFolder;
  // A fleet.yaml can reference a chart or values outside its folder.
  const bundles = { gitRepo: gitRepo.name, names: new Set(targetBundles?.byName.keys()) };
  return unapplied.filter((it) => withUnknownFolders.includes(it) || locateEntryFiles(it, bundles).isOutside);
}

/**
 * True if the file may reference the chart that could not be fetched. Fleet updates the dependencies of each chart below the
 * bundle's folder.
 */
function mayReferenceChart(path: string, { cause, folder = getParentFolder(path) }: JobError): boolean {
  if (cause === "chart") return isFleetYaml(path) && getParentFolder(path) === folder;
  return isChartDependencyFile(path) && listEnclosingFolders(getParentFolder(path)).includes(folder);
}

/** True if no file of the repository can have caused the error. */
function isOutsideRepository({ cause }: JobError): boolean {
  return cause === "clone" || cause === "server";
}

export function isBlamedForJob(entry: Entry): boolean {
  return entry.state.status === "failed" && entry.state.jobError !== undefined && !isEntryAbsent(entry);
}

/**
 * True if no change is to blame for the rollout's stall or failed Job. If the ledger does not list the commit's landings, that is
 * certain only if the commit already runs, or if the error points outside the repository.
 */
export function isNoChangeToBlame({ commit, entries }: Ledger, rollout: Rollout): boolean {
  const { failure, key, targetBundles } = rollout;
  if (failure?.kind !== "job" || entries.some(isBlamedForJob)) return failure?.isStall === true;
  const isListed = commit === key.commit && entries.some((it) => it.commit === commit);
  const bundles = [...(targetBundles?.byName.values() ?? [])];
  const isNewFolder = listBundlesInJobError(rollout).some((it) => targetBundles?.byName.has(it) !== true);
  const isRunning = targetBundles?.isWritten === true && !isNewFolder && bundles.every((it) => !it.isSkipped);
  return isListed || isRunning || listJobErrors(rollout).every(isOutsideRepository);
}
