import { type DeliveryState, streamsNamed } from "../delivery/stream/state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoReference } from "../fleet/record.ts";
import { placeOfRepository } from "../group/repository-group.ts";

/** The streams of these GitRepos, and of all groups of their repositories in their namespaces. A GitRepo may be deleted. */
export function streamsOf(delivery: DeliveryState, gitRepos: readonly GitRepoReference[]): StreamState[] {
  const names = new Set(gitRepos.flatMap((it) => [`${it.namespace}/${it.name}`, placeOfRepository(it)]));
  return [...names].flatMap((name) => streamsNamed(delivery, name));
}
