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
  /** The GitRepo runs Fleet's desired state. */
  readonly isHealthy: boolean;
  /** The status of its head, unless that is also a commit of a branch that Fleet follows. */
  readonly onOwnHead: Status | undefined;
  /** A part of it has run, and it never failed. That counts as a success for statuses and lists, but not for its row. */
  readonly passesInPart: boolean;
  /** It had passed in part before it failed, as when the undo of a later bump restores its broken line. */
  readonly passedInPart: boolean;
  /** It never ran completely, and it broke the GitRepo or had a failure reported. It can be green only with all of its lines. */
  readonly hasFailed: boolean;
}

export function caseOf(record: GitRepoRecord, request: Merged, said: Said): Case {
  const [before, now] = record.rests.slice(-2) as [Rest, Rest];
  const standing = standingOf(record, request);
  // Timing decides whether a valid change shares a failure. What was reported for it can only count against a success.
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

/** Its row shows "Replaced" even if nothing was wrong with it. Only its statuses distinguish the two cases. */
export function isReplacedAfterFailure(said: Said | undefined): boolean {
  const hasPassed = [said?.onHead, said?.onCommit].some((it) => it?.state === "success") || said?.exitCode === 0;
  return says(said?.rows ?? [], "replaced") && !hasPassed;
}
