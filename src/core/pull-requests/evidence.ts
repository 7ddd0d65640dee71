import { computeBundleName } from "../fleet/bundle-name.ts";
import { mayDifferByCluster } from "../verdict/bundles/target-bundles.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { listFilesInBundle, listEnclosingFolders } from "./bundle-folders.ts";
import type { Entry } from "./entry.ts";
import { anyFolder, isUndeployedFolder } from "./folders.ts";
import { type Ledger, isEntryAbsent } from "./ledger.ts";
import { type StageNames, isForAllStages, inferStageOfFiles } from "./stage-files.ts";

// A change can succeed only through a bundle that shows evidence of it. The usual evidence is the difference between the bundle
// before and after (match-bundles.ts). This file covers the two situations in which that difference is not available.

/**
 * After a period without clusters, every bundle is new on the target, so only an entry's files link it to a bundle. Returns the
 * `bundles` whose folders contain the entry's files; undefined if the usual comparison applies.
 */
export function findBundlesByFiles(
  entry: Entry,
  ledger: Ledger,
  { gitRepo, bundles }: { readonly gitRepo: string; readonly bundles: readonly string[] },
): readonly string[] | undefined {
  const folders = entry.pendingMatch?.folders ?? [];
  const hadNoClusters = ledger.bundles?.length === 0;
  const hasSeveralBundles = bundles.length > 1 || ledger.hasHadSeveralBundles === true;
  const hasKnownFolders = entry.location === "inside" && !folders.includes(anyFolder) && !folders.every(isUndeployedFolder);
  if (!hadNoClusters || !hasSeveralBundles || !hasKnownFolders) return undefined;
  const folderBundles = new Set(folders.flatMap(listEnclosingFolders).map((it) => computeBundleName(gitRepo, it)));
  // The name of a bundle with its own `name:` does not reveal its folder, so the bundle could belong to any other app.
  return bundles.filter((it) => folderBundles.has(it));
}

interface Target {
  readonly rollout: Rollout;
  readonly stages: StageNames;
}

/**
 * True if the entry may share the success of a commit that Fleet has since replaced. An entry that was not matched by then needs
 * other evidence: it alone explains the commit's new deployment ids, or it has a file that the target's clusters read.
 */
export function maySharePastSuccess(entry: Entry, ledger: Ledger, { rollout, stages }: Target): boolean {
  if (entry.pendingMatch === undefined || entry.impact !== "own") return true;
  // A failed Job has kept the change from the clusters.
  if (entry.state.jobError !== undefined) return false;
  // Without earlier bundles to compare with, a later match would show no more.
  if (ledger.bundles === undefined) return true;
  const isInSameRollout = (it: Entry) =>
    it.commit !== entry.commit && !isEntryAbsent(it) && it.impact === "own" && it.introducedBy === entry.introducedBy;
  const hadClusters = ledger.bundles.length > 0;
  if (hadClusters && !ledger.entries.some(isInSameRollout)) return true;
  const { gitRepo, targetBundles } = rollout;
  const present = [...(targetBundles?.byName.values() ?? [])].flatMap((it) => (it.isOnTarget ? it.facts : []));
  return [...ledger.bundles, ...present].some(({ name }) => {
    const files = listFilesInBundle(entry, { gitRepo: gitRepo.name, bundle: name }) ?? [];
    const record = targetBundles?.byName.get(name)?.record;
    const isSameOnAllClusters = record !== undefined && !mayDifferByCluster(record);
    const stage = inferStageOfFiles(files, stages);
    if (stage === "own" || files.some(isForAllStages)) return true;
    // The files are named after no stage, so they are known to reach the target only if every cluster gets the same content.
    return files.length > 0 && stage === "any" && isSameOnAllClusters;
  });
}
