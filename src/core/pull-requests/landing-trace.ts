import type { Landing } from "../git/landing.ts";
import type { Entry, PendingMatch } from "./entry.ts";
import {
  type FileLocation,
  type FileLocator,
  listOwnFiles,
  listRelevantFolders,
  mayAffectGitRepo,
  pickNearestLocation,
} from "./folders.ts";
import { type HashedDiff, buildHashedDiff } from "./hashed-diff.ts";
import { type Trace, createTrace } from "./trace.ts";

// Derives the fields of an entry from the files of its landing.

export function locateLanding({ files }: Landing, locate: FileLocator): FileLocation {
  return pickNearestLocation(files?.map(locate) ?? []);
}

/** The trace and the location of a landing. If the landing has files in the GitRepo's folders, only those files are traced. */
export function traceLanding(
  landing: Landing,
  locate: FileLocator,
  origin = { isCarried: true },
): Trace & Pick<Entry, "location"> {
  const location = locateLanding(landing, locate);
  const files = landing.files?.filter((it) => location !== "inside" || locate(it) === "inside");
  return { ...createTrace(files === undefined ? null : buildHashedDiff(files), origin), location };
}

/**
 * Drops the files of other apps, if the landing has files in the GitRepo's folders. They are irrelevant then, and one push can
 * have a file for each of hundreds of GitRepos.
 */
export function dropUnrelatedFiles(landing: Landing, locate: FileLocator): Landing {
  const files = landing.files?.filter((it) => mayAffectGitRepo(locate(it))) ?? [];
  return files.some((it) => locate(it) === "inside") ? { ...landing, files } : landing;
}

export function createPendingMatch(files: Landing["files"], locate: FileLocator): PendingMatch {
  return { folders: listRelevantFolders(files, locate), files: listOwnFiles(files, locate) };
}

/** Diffs are cached because every stream of a repository reads the same landings. */
const diffCache = new WeakMap<Landing, HashedDiff>();

/** null if the host did not list the landing's files. */
export function getLandingDiff(landing: Landing): HashedDiff | null {
  if (landing.files === null) return null;
  const diff = diffCache.get(landing) ?? buildHashedDiff(landing.files);
  diffCache.set(landing, diff);
  return diff;
}
