import type { JobFault } from "../fleet/errors/job-error.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { configuredFolders, foldersAround, placesAmong } from "./bundle-folders.ts";
import type { Entry } from "./entry.ts";
import { anyFolder, folderOf, isFleetYaml, namesDependencies } from "./folders.ts";
import { type Ledger, hasLeft, isCertain, isRevert, nameOf, narrowed } from "./ledger.ts";
import { isOverwritten } from "./trace.ts";
import { faultyBundlesOf, hasFilesIn, jobFaultsOf } from "./unwritten-bundles.ts";

// A change is blamed for a failed Job only if Fleet has not applied it yet, and the error does not point elsewhere. If Fleet's
// Job fails, no deployment id shows what the commit would change. So the landings' files decide.

interface Blaming {
  readonly rollout: Rollout;
  /** The changes that the Job keeps from the clusters. */
  readonly unapplied: readonly Entry[];
  readonly numberPrefix: string;
}

/** For each fault of the rollout's Job, the entries that are blamed for it. Any of the lists may be empty. */
export function jobCulprits(ledger: Ledger, { rollout, unapplied, numberPrefix }: Blaming): readonly (readonly Entry[])[] {
  const { causeCommit } = rollout.failure ?? {};
  const repaired = ledger.entries.filter((it) => it.state.hasFailed === true && !unapplied.includes(it));
  const isRepaired = (name: string) => repaired.some((it) => nameOf(it, numberPrefix) === name);
  // A change that came after the same error is not blamed.
  const cameWithError = ({ cameWith, state }: Entry) =>
    causeCommit === undefined ? state.word === "open" || cameWith === rollout.key.commit : cameWith === causeCommit;
  const isUndoing = (it: Entry) => isRevert(it, ledger, numberPrefix);
  const likeliestFirst: readonly ((entry: Entry) => boolean)[] = [
    (it) => cameWithError(it) && !isUndoing(it),
    (it) => it.state.word === "failed",
    // Fleet 0.16 shows only one error. So an earlier error may have hidden the present one.
    (it) => it.state.word === "heldUp" && (causeCommit === undefined || it.state.by?.every(isRepaired) === true),
    cameWithError,
  ];
  // A change that an earlier Job has read cannot be what this one fails for, even if it still waits for its outcome.
  const unread = unapplied.filter((it) => it.cameWith !== rollout.targetBundles?.appliedBefore);
  return jobFaultsOf(rollout).map((fault) => {
    const suspects = suspectsOf(fault, unread, rollout);
    const found = likeliestFirst.map((test) => suspects.filter(test)).find((it) => it.length > 0) ?? [];
    const blamed = narrowed(
      narrowed(found, (it) => !isOverwritten(it)),
      isCertain,
    );
    // The same error has the same culprits, also if an earlier version of Signalman has chosen them.
    return blamed.length === 0 && causeCommit !== undefined ? unapplied.filter(breaksJob) : blamed;
  });
}

/** The entries whose files can have caused the fault. */
function suspectsOf(fault: JobFault, unapplied: readonly Entry[], { gitRepo, targetBundles }: Rollout): readonly Entry[] {
  if (isOutsideRepository(fault)) return [];
  const { cause, folder } = fault;
  const inFolder = unapplied.filter((it) => folder === undefined || hasFilesIn(folder, it));
  const unlisted = unapplied.filter((it) => it.matching?.folders.includes(anyFolder) === true);
  if (cause === "chart" || cause === "dependency") {
    const naming = inFolder.filter((it) => it.matching?.files?.some((path) => namesChart(path, fault)) ?? true);
    return naming.length > 0 ? naming : unlisted;
  }
  if (inFolder.length > 0) return cause === "fleetYaml" ? narrowed(inFolder, (it) => configuredFolders(it).length > 0) : inFolder;
  // A fleet.yaml can name a chart or values outside its folder.
  const bundles = { gitRepo: gitRepo.name, names: new Set(targetBundles?.byName.keys()) };
  return unapplied.filter((it) => unlisted.includes(it) || placesAmong(it, bundles).isOutside);
}

/** True if the file can name the chart that was not fetched. Fleet updates the dependencies of each chart below the bundle's folder. */
function namesChart(path: string, { cause, folder = folderOf(path) }: JobFault): boolean {
  if (cause === "chart") return isFleetYaml(path) && folderOf(path) === folder;
  return namesDependencies(path) && foldersAround(folderOf(path)).includes(folder);
}

/** True if no file of the repository can have caused the fault. */
function isOutsideRepository({ cause }: JobFault): boolean {
  return cause === "clone" || cause === "server";
}

/** True if the entry is blamed for the failure of Fleet's Job. */
export function breaksJob(entry: Entry): boolean {
  return entry.state.word === "failed" && entry.state.jobError !== undefined && !hasLeft(entry);
}

/**
 * True if no change is to blame for the rollout's stall or failed Job. A ledger that does not list the commit's landings knows that only if
 * the commit already runs, or if the error points outside the repository.
 */
export function blamesNobody({ commit, entries }: Ledger, rollout: Rollout): boolean {
  const { failure, key, targetBundles } = rollout;
  if (failure?.kind !== "job" || entries.some(breaksJob)) return failure?.isStall === true;
  const isListed = commit === key.commit && entries.some((it) => it.commit === commit);
  const bundles = [...(targetBundles?.byName.values() ?? [])];
  const isNewFolder = faultyBundlesOf(rollout).some((it) => targetBundles?.byName.has(it) !== true);
  const isRunning = targetBundles?.isWritten === true && !isNewFolder && bundles.every((it) => !it.isSkipped);
  return isListed || isRunning || jobFaultsOf(rollout).every(isOutsideRepository);
}
