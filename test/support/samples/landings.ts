import type { CommitGraph } from "../../../src/core/state/commit-graph.ts";
import { type Landing, parseChangedFile } from "../../../src/core/git/landing.ts";
import type { PullRequest } from "../../../src/core/git/relation.ts";
import type { Entry } from "../../../src/core/pull-requests/entry.ts";
import type { EntryState } from "../../../src/core/pull-requests/entry-state.ts";

type OfLandings = Pick<CommitGraph, "landings" | "pullRequest">;

/** A pull request that adds a line of its own. */
export function sampleLanding(pullRequest: PullRequest): Landing {
  const file = parseChangedFile({ path: "web/values.yaml", oldPath: "web/values.yaml", patch: `+change ${pullRequest.number}` });
  return { commit: pullRequest.mergeCommit, pullRequest, files: [file], carries: [] };
}

/** A host that lists these pull requests for each range. null: it has not responded yet. */
export function listing(pullRequestsIn: (base: string, head: string) => readonly PullRequest[] | null): OfLandings {
  const seen = new Map<number, PullRequest>();
  return {
    landings(base, head) {
      const pullRequests = pullRequestsIn(base, head);
      for (const it of pullRequests ?? []) seen.set(it.number, it);
      return pullRequests === null ? "unknownYet" : { landings: pullRequests.map(sampleLanding), root: base };
    },
    pullRequest: (number) => seen.get(number) ?? "unknownEver",
  };
}

export const withoutLandings = listing(() => []);

/** Pull request `number`, which changed the target and has had this status since the commit c4. */
export function sampleEntry(number: number, state: Partial<EntryState>, fields: Partial<Entry> = {}): Entry {
  return {
    number,
    commit: "c3",
    hashes: "",
    content: "whole",
    location: "inside",
    impact: "own",
    introducedBy: "c4",
    version: 2,
    details: {},
    state: { status: "deployed", commit: "c4", ms: 0, ready: 3, total: 3, ...state },
    ...fields,
  };
}
