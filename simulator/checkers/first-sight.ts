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
 * True where a process could take the final state for one that was there before anybody looked (docs/guarantees.md, first sight): whoever begins after the
 * stream was stored knows what was told, and has to tell what is otherwise.
 */
export function isFirstSight(world: ObservedWorld, { gitRepo, commit, mayBeOld }: FinalState, stream: StreamOfGitRepo): boolean {
  const { tree } = gitRepo.repository.commit(commit);
  // Stored streams prove nothing here: a target may be newer than the stored ones, and a deleted GitRepo is forgotten.
  if (world.isDivided || gitRepo.absences.length > 0) return mayBeOld;
  return mayBeOld && wasThere(world, { ...stream, tree, knownMs: storedFromMs(world, stream) });
}

/** From when on a process that begins knows what was told, or may have been; Infinity where that was never stored. */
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
