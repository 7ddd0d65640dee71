import { type DeliveryState, listStreamsByName } from "../delivery/stream/state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoReference } from "../fleet/record.ts";
import { getGroupKeyPrefix } from "../group/repository-group.ts";

/**
 * The streams of these GitRepos, which may already have been deleted. Includes the streams that report several GitRepos as one
 * (`group: repository`), for each of their repositories and namespaces.
 */
export function listGitRepoStreams(delivery: DeliveryState, gitRepos: readonly GitRepoReference[]): StreamState[] {
  const names = new Set(gitRepos.flatMap((it) => [`${it.namespace}/${it.name}`, getGroupKeyPrefix(it)]));
  return [...names].flatMap((name) => listStreamsByName(delivery, name));
}
