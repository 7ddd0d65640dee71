import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";

/**
 * GitRepos move between shards: somebody changes the label by which Fleet's controllers divide them (docs/decisions/0013-a-git-repo-takes-its-streams-along.md). Told in prose:
 *
 * The shard that loses one (`leave`) says nothing more of it. What is on the wire comes to its end; from then on its streams are stored as
 * **moved**. The shard that gets one (`arrive`) decides nothing about it before it has read what the others have stored of it. While a stream of
 * it is anybody else's, it waits; then it goes on with the streams as after a restart (`takeOver`), and asks GitHub again what is shown. What a
 * shard has stored of a GitRepo that moved on is kept as long as that is there, since it may come back from a shard that never ran; of two copies of a stream the later one counts.
 */
export interface Handover {
  /** GitRepos that came and are not taken over yet, by uid. */
  readonly arrivals: Map<string, Arrival>;
  /** True while the question is out: one at a time, about all that wait. */
  isAsked: boolean;
  /** GitRepos that are there and another shard's, by `namespace/name`. */
  readonly elsewhere: Map<string, Pick<GitRepoRecord, "uid" | "namespace" | "repo">>;
}

export interface Arrival {
  /** `namespace/name`. */
  readonly gitRepo: string;
  /** When it was first asked for; Infinity where it was not. */
  sinceMs: number;
  askAtMs: number;
  /** What came of the last question; "" before. */
  outcome: string;
}

export function newHandover(): Handover {
  return { arrivals: new Map(), isAsked: false, elsewhere: new Map() };
}

/** True for a stream whose GitRepo is not here and another shard's; what became of it there is told there. */
export function hasMoved(handover: Handover, stream: StreamState): boolean {
  return stream.orphanedFor === "moved" || isElsewhere(handover, stream);
}

/** True while the stream's GitRepo is there and another shard's, or is on its way back. */
export function isInAnotherShard(handover: Handover, stream: StreamState): boolean {
  return isElsewhere(handover, stream) || handover.arrivals.has(stream.gitRepoUid);
}

function isElsewhere({ elsewhere }: Handover, stream: StreamState): boolean {
  return elsewhere.get(gitRepoNameOf(stream))?.uid === stream.gitRepoUid;
}

/** `namespace/name` of the GitRepo that the stream is about. */
export function gitRepoNameOf({ identity }: Pick<StreamState, "identity">): string {
  return `${identity.gitRepoNamespace}/${identity.gitRepoName}`;
}

export function handoverDueMs({ arrivals, isAsked }: Handover): number {
  let next = Infinity;
  if (!isAsked) for (const { askAtMs } of arrivals.values()) next = Math.min(next, askAtMs);
  return next;
}
