import { type BundleDifference, compareBundleFacts } from "../verdict/bundles/bundle-difference.ts";
import type { BundleFacts } from "../verdict/bundles/facts.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import { listFilesInBundle } from "./bundle-folders.ts";
import { type FileLocation, anyFolder, isLocationRuledOut, mayAffectGitRepo, pickNearestLocation } from "./folders.ts";
import type { Entry } from "./entry.ts";
import { filterOrAll } from "./ledger.ts";
import { type StageNames, isForAllStages, inferStageOfFiles } from "./stage-files.ts";
import {
  type EquivalentClusters,
  toClusterSelection,
  selectChangedClusters,
  listTouchedClusters,
} from "../verdict/bundles/cluster-selection.ts";
import { getClusterFacts } from "../verdict/bundles/parts.ts";
import { type ClusterSelection, getClusterStageName } from "../verdict/stage.ts";

// Attributes the change of one bundle to landings. If the files of some landings explain the change, the others are excluded: if
// #7 edits `shop/values-dev.yaml` and #8 edits `shop/values-prod.yaml`, the change on the prod clusters belongs to #8 alone.

/** A landing that arrived together with the change, and the location of its files relative to this bundle. */
export interface AttributionCandidate {
  readonly entry: Entry;
  readonly location: FileLocation;
  /** True if one of the landing's files is in a bundle that has nested bundles. A nested bundle can have any name. */
  readonly isInParent: boolean;
}

export interface ChangedBundle {
  readonly gitRepo: string;
  readonly name: string;
  /** undefined if the bundle was removed. */
  readonly bundle: TargetBundle | undefined;
  readonly before: BundleFacts | undefined;
  readonly stages: StageNames;
}

/** certain: the landing's own files explain the change. possible: another landing alone may have caused the change. */
export type Attribution = ReadonlyMap<Entry, "certain" | "possible">;

export interface ClusterAttribution {
  readonly attribution: Attribution;
  /** The clusters on which an attributed landing changed the bundle; undefined if that may be all of them. */
  readonly getChangedClusters: (entry: Entry) => ClusterSelection | undefined;
}

/**
 * Attributes each changed part of the bundle separately, because one rollout can bring landings for different clusters. A part is
 * a group of clusters that get the same content of the bundle.
 */
export function attributeBundleChange(changed: ChangedBundle, candidates: readonly AttributionCandidate[]): ClusterAttribution {
  const { bundle, before } = changed;
  // The changed parts, each as its list of clusters. They need not be told apart if there is only one landing.
  const touched = bundle === undefined || candidates.length < 2 ? [] : listTouchedClusters(before, bundle);
  if (bundle === undefined || touched.length === 0)
    return {
      attribution: attributeByFiles(applySingleStage(changed), candidates),
      getChangedClusters: () => selectChangedClusters(before, bundle),
    };
  const perPart = touched.map((clusters) => {
    const [cluster] = clusters;
    const stages = getPartStages(clusters, bundle, changed.stages);
    const partFacts = {
      before: before && getClusterFacts(before, cluster),
      bundle: { ...bundle, facts: getClusterFacts(bundle.facts, cluster) },
    };
    return { clusters, found: attributeByFiles({ ...changed, ...partFacts, stages }, candidates) };
  });
  // A landing is "certain" only if it is so in each of its parts, so "possible" comes last and wins in the map.
  const all = perPart.flatMap((it) => [...it.found]);
  const certain = all.filter(([, it]) => it === "certain");
  const possible = all.filter(([, it]) => it === "possible");
  return {
    attribution: new Map([...certain, ...possible]),
    getChangedClusters: (entry) =>
      toClusterSelection(
        perPart.flatMap((it) => (it.found.has(entry) ? it.clusters : [])),
        bundle,
      ),
  };
}

/** The stage and cluster names against which file names are matched for one part. */
function getPartStages(clusters: EquivalentClusters, bundle: TargetBundle, fallback: StageNames): StageNames {
  const [{ stage }] = clusters;
  const own = getClusterStageName(stage);
  const others = bundle.facts.stages?.filter((it) => it !== own) ?? [];
  const names = { own: clusters.map((it) => it.name), all: bundle.clusters().map((it) => it.name) };
  const hasOwnStage = own === stage.name;
  return { ...(hasOwnStage ? { own, others } : fallback), clusters: names };
}

/**
 * If all clusters of the bundle have the same stage, files are matched against that stage. The stage usually comes from the
 * bundle's parts, but a bundle on a single cluster has no parts.
 */
function applySingleStage(changed: ChangedBundle): ChangedBundle {
  const { bundle, before } = changed;
  const [own, ...others] = new Set([before, bundle?.facts].flatMap((it) => it?.stages ?? []));
  if (own === undefined || others.length > 0 || bundle?.clusters().some((it) => it.stage.name !== own)) return changed;
  return { ...changed, stages: { own, others } };
}

function attributeByFiles(changed: ChangedBundle, candidates: readonly AttributionCandidate[]): Attribution {
  const closest = pickNearestLocation(candidates.map((it) => it.location));
  const explainedCommits = new Set(candidates.filter((it) => it.location === "inside").map((it) => it.entry.introducedBy));
  const remaining = candidates.filter(
    (it) => !isLocationRuledOut(it.location, closest) && !isUnrelated(it, explainedCommits, changed),
  );
  const inside = remaining.filter((it) => it.location === "inside").map((it) => it.entry);
  const others = remaining.filter((it) => it.location !== "inside").map((it) => [it.entry, "possible"] as const);
  return new Map([...others, ...attributeWithinFolder(inside, changed)]);
}

/**
 * True if the landing only arrived at the same time as the bundle's change. `explainedCommits` are Fleet's commits that changed
 * files in the bundle's own folder.
 */
function isUnrelated(
  { entry, location, isInParent }: AttributionCandidate,
  explainedCommits: ReadonlySet<string>,
  { bundle }: ChangedBundle,
): boolean {
  // Any commit recreates a manually deleted Bundle, so a new Bundle proves nothing about the files of other GitRepos.
  if (!mayAffectGitRepo(entry.location) && bundle?.record.generation === 1) return true;
  // A landing outside the GitRepo is ruled out if another landing of its commit explains the change, and its folders are known.
  const hasUnknownFolders = entry.pendingMatch?.folders.includes(anyFolder) === true;
  if (entry.location !== "inside") return explainedCommits.has(entry.introducedBy) && !hasUnknownFolders;
  // Fleet changes some bundles by itself, so a landing in another app's folder does not count. The exception is a bundle that has
  // just become unhealthy, because a symbolic link can reach into another app.
  return location === "elsewhere" && !isInParent && !isNewlyUnhealthy(bundle);
}

function isNewlyUnhealthy(bundle: TargetBundle | undefined): boolean {
  return (
    bundle?.problem?.isPreexisting !== true &&
    bundle?.clusters().some((it) => it.symptom === "error" || it.symptom === "NotReady") === true
  );
}

/** Attributes the change among the landings with files in the bundle's folder. Some of them may be for other stages. */
function attributeWithinFolder(entries: readonly Entry[], changed: ChangedBundle): Attribution {
  const { gitRepo, name: bundle, stages } = changed;
  if (entries.length < 2 || !differsByTarget(changed)) return new Map(entries.map((it) => [it, "certain"]));
  const listFiles = (entry: Entry) => listFilesInBundle(entry, { gitRepo, bundle }) ?? [];
  const forThisStage = filterOrAll(entries, (it) => inferStageOfFiles(listFiles(it), stages) !== "other");
  const isCertain = (entry: Entry) =>
    // Equal hashes mean the same change, such as a cherry-pick and its original.
    forThisStage.every((it) => it.hashes === entry.hashes) ||
    inferStageOfFiles(listFiles(entry), stages) === "own" ||
    // The bundle's files differ, and this entry has changed a file that every stage reads.
    (getBundleDifference(changed) === "files" && listFiles(entry).some(isForAllStages));
  return new Map(forThisStage.map((it) => [it, isCertain(it) ? "certain" : "possible"]));
}

function getBundleDifference({ bundle, before }: ChangedBundle): BundleDifference {
  return bundle === undefined || before === undefined ? "unknown" : compareBundleFacts(before, bundle.facts);
}

/** True if a file of the bundle may be meant for other clusters only. */
function differsByTarget(changed: ChangedBundle): boolean {
  const { digests, gitValues } = changed.bundle?.record ?? {};
  // If Helm values come from both a Secret and git, the Bundle's record does not show whether all targets have the same values.
  const hasOtherOptions = gitValues === undefined && getBundleDifference(changed) === "options";
  return digests !== undefined || gitValues === "byTarget" || hasOtherOptions;
}
