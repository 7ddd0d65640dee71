import { type FinalState, wasThere } from "./final-state.ts";
import type { ObservedWorld } from "./observed-world.ts";

/** One destination's stream about a GitRepo. */
export interface StreamOfGitRepo {
  /** The Notification's name. */
  readonly by: string;
  readonly destination: string;
  readonly gitRepo: string;
}

/**
 * True if a process could treat the final state as existing before its first observation (docs/guarantees.md, delivery). A
 * process that starts after the stream was stored has a record of the earlier reports, and must report any difference.
 */
export function isFirstSight(world: ObservedWorld, { gitRepo, commit, mayBeOld }: FinalState, stream: StreamOfGitRepo): boolean {
  const { tree } = gitRepo.repository.commit(commit);
  // Stored streams prove nothing here: a target may be newer than the stored ones, and the state of a deleted GitRepo is dropped.
  if (world.isDivided || gitRepo.absences.length > 0) return mayBeOld;
  return mayBeOld && wasThere(world, { ...stream, tree, knownMs: storedFromMs(world, stream) });
}

/** When an acknowledged or possible position of the stream was first stored; Infinity if never. */
export function storedFromMs(world: ObservedWorld, stream: StreamOfGitRepo): number {
  return world.ledger.of("save").find(({ streams }) => streams.some((it) => tellsOf(it, stream)))?.ms ?? Infinity;
}

function tellsOf(stored: string, { by, destination, gitRepo }: StreamOfGitRepo): boolean {
  const { identity, acknowledged, possible } = JSON.parse(stored) as StoredStream;
  const isIt = identity.notification.name === by && identity.destination === destination && identity.gitRepoName === gitRepo;
  return isIt && (acknowledged !== null || possible.length > 0);
}

/** The fields that this checker reads of core/delivery/storage/stored-stream.ts. */
interface StoredStream {
  readonly identity: {
    readonly notification: { readonly name: string };
    readonly destination: string;
    readonly gitRepoName: string;
  };
  readonly acknowledged: unknown;
  readonly possible: readonly unknown[];
}
