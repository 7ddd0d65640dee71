import type { JobError } from "../fleet/errors/job-error.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { listFleetYamlFolders, listEnclosingFolders, locateEntryFiles } from "./bundle-folders.ts";
import type { Entry } from "./entry.ts";
import { anyFolder, getParentFolder, isFleetYaml, isChartDependencyFile } from "./folders.ts";
import { type Ledger, isEntryAbsent, isCertainCause, isRevertEntry, formatEntryName, filterOrAll } from "./ledger.ts";
import { isOverwritten } from "./trace.ts";
import { listBundlesInJobError, hasFilesIn, listJobErrors } from "./unwritten-bundles.ts";

// A change is blamed for a failed Job only if Fleet has not applied it yet, and the error does not point elsewhere. If Fleet's
// Job fails, no deployment id shows what the commit would change. So the landings' files decide.

interface BlameContext {
  readonly rollout: Rollout;
  /** The changes that the Job keeps from the clusters. */
  readonly unapplied: readonly Entry[];
  readonly numberPrefix: string;
}

/** For each fault of the rollout's Job, the entries that are blamed for it. Any of the lists may be empty. */
export function findJobCulprits(
  ledger: Ledger,
  { rollout, unapplied, numberPrefix }: BlameContext,
): readonly (readonly Entry[])[] {
  const { causeCommit } = rollout.failure ?? {};
  const fixed = ledger.entries.filter((it) => it.state.hasFailed === true && !unapplied.includes(it));
  const isFixed = (name: string) => fixed.some((it) => formatEntryName(it, numberPrefix) === name);
  // A change that came after the same error is not blamed.
  const arrivedWithError = ({ introducedBy, state }: Entry) =>
    causeCommit === undefined ? state.status === "open" || introducedBy === rollout.key.commit : introducedBy === causeCommit;
  const isUndoing = (it: Entry) => isRevertEntry(it, ledger, numberPrefix);
  const testsByLikelihood: readonly ((entry: Entry) => boolean)[] = [
    (it) => arrivedWithError(it) && !isUndoing(it),
    (it) => it.state.status === "failed",
    // Fleet 0.16 shows only one error. So an earlier error may have hidden the present one.
    (it) => it.state.status === "heldUp" && (causeCommit === undefined || it.state.by?.every(isFixed) === true),
    arrivedWithError,
  ];
  // A change that an earlier Job has read cannot be what this one fails for, even if it still waits for its outcome.
  const unread = unapplied.filter((it) => it.introducedBy !== rollout.targetBundles?.appliedBefore);
  return listJobErrors(rollout).map((jobError) => {
    const suspects = findSuspects(jobError, unread, rollout);
    const found = testsByLikelihood.map((test) => suspects.filter(test)).find((it) => it.length > 0) ?? [];
    const blamed = filterOrAll(
      filterOrAll(found, (it) => !isOverwritten(it)),
      isCertainCause,
    );
    // The same error has the same culprits, also if an earlier version of Signalman has chosen them.
    return blamed.length === 0 && causeCommit !== undefined ? unapplied.filter(isBlamedForJob) : blamed;
  });
}

/** The entries whose files can have caused the fault. */
function findSuspects(jobError: JobError, unapplied: readonly Entry[], { gitRepo, targetBundles }: Rollout): readonly Entry[] {
  if (isOutsideRepository(jobError)) return [];
  const { cause, folder } = jobError;
  const inFolder = unapplied.filter((it) => folder === undefined || hasFilesIn(folder, it));
  const unlisted = unapplied.filter((it) => it.pendingMatch?.folders.includes(anyFolder) === true);
  if (cause === "chart" || cause === "dependency") {
    const referencing = inFolder.filter(
      (it) => it.pendingMatch?.files?.some((path) => mayReferenceChart(path, jobError)) ?? true,
    );
    return referencing.length > 0 ? referencing : unlisted;
  }
  if (inFolder.length > 0)
    return cause === "fleetYaml" ? filterOrAll(inFolder, (it) => listFleetYamlFolders(it).length > 0) : inFolder;
  // A fleet.yaml can name a chart or values outside its folder.
  const bundles = { gitRepo: gitRepo.name, names: new Set(targetBundles?.byName.keys()) };
  return unapplied.filter((it) => unlisted.includes(it) || locateEntryFiles(it, bundles).isOutside);
}

/** True if the file can name the chart that was not fetched. Fleet updates the dependencies of each chart below the bundle's folder. */
function mayReferenceChart(path: string, { cause, folder = getParentFolder(path) }: JobError): boolean {
  if (cause === "chart") return isFleetYaml(path) && getParentFolder(path) === folder;
  return isChartDependencyFile(path) && listEnclosingFolders(getParentFolder(path)).includes(folder);
}

/** True if no file of the repository can have caused the fault. */
function isOutsideRepository({ cause }: JobError): boolean {
  return cause === "clone" || cause === "server";
}

/** True if the entry is blamed for the failure of Fleet's Job. */
export function isBlamedForJob(entry: Entry): boolean {
  return entry.state.status === "failed" && entry.state.jobError !== undefined && !isEntryAbsent(entry);
}

/**
 * True if no change is to blame for the rollout's stall or failed Job. A ledger that does not list the commit's landings knows that only if
 * the commit already runs, or if the error points outside the repository.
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
