import { isBroken } from "./files.ts";
import type { GitRepoRecord, Merged, Rest, Said } from "./record.ts";
import { hasFaultOf, type Standing, standingOf } from "./standing.ts";
import type { Status } from "./team-host.ts";
import { says } from "./words.ts";

/** One pull request in one GitRepo. */
export interface Case extends Standing, Said {
  readonly record: GitRepoRecord;
  readonly request: Merged;
  readonly now: Rest;
  readonly before: Rest;
  /** The GitRepo runs what Fleet wants. */
  readonly isHealthy: boolean;
  /** The status of its head, unless that is also a commit of a branch that Fleet follows. */
  readonly onOwnHead: Status | undefined;
  /** A part of it has run, and it never failed. That counts as a success for statuses and lists, but not for its row. */
  readonly passesInPart: boolean;
  /** It had passed so before it failed, as when the undo of a later bump brings its broken line back. */
  readonly passedInPart: boolean;
  /** It never ran whole, and it broke the GitRepo or was told of a failure. Only all of its lines can make it green. */
  readonly hasFailed: boolean;
}

export function caseOf(record: GitRepoRecord, request: Merged, said: Said): Case {
  const [before, now] = record.rests.slice(-2) as [Rest, Rest];
  const standing = standingOf(record, request);
  // Timing decides whether a sound change shares a failure. What it was told can only count against a success.
  const firstFailure = record.rests.findIndex(
    (it) =>
      hasFaultOf(it.wanted, request.adds) ||
      says(it.said.get(request.name)?.rows ?? [], "failed") ||
      isReplacedAfterFailure(it.said.get(request.name)) ||
      listing(it, request, "GitRepoFailed").length > 0,
  );
  const hasFailed = !standing.hasRun && standing.mayHaveFailed && firstFailure !== -1;
  const isPartlyRun = ({ wanted }: Rest) => !isBroken(wanted.markers) && standing.contentIn(wanted) === "part";
  return {
    ...standing,
    ...said,
    record,
    request,
    now,
    before,
    onOwnHead: record.merged.some((it) => it.commit === request.head) ? undefined : said.onHead,
    isHealthy: !isBroken(now.wanted.markers),
    passesInPart: standing.hasRunInPart && !hasFailed,
    passedInPart: hasFailed && record.rests.slice(0, firstFailure).some(isPartlyRun),
    hasFailed,
  };
}

export function listing({ webhooks }: Rest, { number }: Merged, type: string): Rest["webhooks"] {
  return webhooks.filter((it) => it.type === type && it.pullRequests.includes(number));
}

/** Its row says "Replaced" also if nothing was wrong with it. Only its statuses tell the two apart. */
export function isReplacedAfterFailure(said: Said | undefined): boolean {
  const hasPassed = [said?.onHead, said?.onCommit].some((it) => it?.state === "success") || said?.exitCode === 0;
  return says(said?.rows ?? [], "replaced") && !hasPassed;
}
