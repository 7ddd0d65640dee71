import { bundleNameOf } from "../fleet/bundle-name.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { bundlesWithFiles, configuredFolders, placesAmong } from "./bundle-folders.ts";
import { mayConcern, withParents } from "./folders.ts";
import type { Entry } from "./entry.ts";

// Which of a landing's bundles has a failed Job not written, and which of them could it not read?

export interface FailedJob {
  readonly rollout: Rollout;
  /** One line, untrusted. From Fleet 0.17 on, each error in the line begins with the folder that caused it. */
  readonly error: string;
}

/**
 * The bundles that may have the entry's files, and that a partly successful Job has not written. The list can be empty, because a
 * file outside all bundles may belong to a folder without a Bundle. undefined if Fleet has applied all of the entry.
 */
export function unwrittenBundlesOf(entry: Entry, { rollout, error }: FailedJob): readonly string[] | undefined {
  const { gitRepo, targetBundles } = rollout;
  if (entry.matching === undefined || entry.impact === "none" || targetBundles === undefined) return undefined;
  const { byName } = targetBundles;
  const { placeIn, isOutside } = placesAmong(entry, { gitRepo: gitRepo.name, names: new Set(byName.keys()) });
  const skipped = [...byName.values()]
    .filter((it) => it.isSkipped && it.record.commit !== entry.cameWith)
    .map((it) => it.facts.name);
  const ownNames = [...configuredFolders(entry), ...foldersNamedIn(error, entry)].map((it) => bundleNameOf(gitRepo.name, it));
  const own = [...skipped.filter((it) => placeIn(it) === "inside"), ...ownNames.filter((it) => !byName.has(it))];
  const isBlocked = own.length > 0 || isOutside || skipped.some((it) => mayConcern(placeIn(it)));
  return isBlocked ? [...new Set(own)] : undefined;
}

export function foldersNamedIn(error: string, { matching }: Entry): readonly string[] {
  return [...new Set(matching?.folders.flatMap(withParents))].filter((it) => it !== "" && ` ${error}`.includes(` ${it}: `));
}

/** The bundles of a failed entry that Fleet cannot read, as far as the error and the files tell. */
export function unreadableBundlesOf(entry: Entry, rollout: Rollout): readonly string[] {
  const { jobError = "" } = entry.state;
  const likeliestFirst = [foldersNamedIn(jobError, entry), isAboutFleetYaml(jobError) ? configuredFolders(entry) : []];
  const folders = likeliestFirst.find((it) => it.length > 0);
  return folders?.map((it) => bundleNameOf(rollout.gitRepo.name, it)) ?? bundlesWithFiles(entry, rollout) ?? [];
}

export function isAboutFleetYaml(error: string): boolean {
  return /\bfleet\.ya?ml\b/.test(error);
}
