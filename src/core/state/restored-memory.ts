import type { CoreState } from "./core-state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { findMemberMemory } from "../group/member-memories.ts";
import { isGroupStream } from "../group/repository-group.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import { type RolloutMemory, recordShownCommit } from "../verdict/tracking/memory.ts";
import { restoreMemory } from "../verdict/tracking/stored-memory.ts";
import { listGitRepoStreams } from "./git-repo-streams.ts";

/** The stored memory of a GitRepo's rollout, even of a deleted GitRepo. */
export function restoreGitRepoMemory(
  state: CoreState,
  gitRepo: Pick<GitRepoRecord, "uid" | "namespace" | "name" | "repo">,
): RolloutMemory | null {
  return findStoredMemory(listGitRepoStreams(state.delivery, [gitRepo]), gitRepo.uid);
}

/**
 * Finds a GitRepo's memory in its own streams, or in those that report it together with others (`group: repository`). A stream
 * that has lost its rule or its GitRepo (`orphanedFor`) may have an older copy, so it is the last choice.
 */
export function findStoredMemory(all: readonly StreamState[], uid: string): RolloutMemory | null {
  const streams = all.filter(
    ({ rolloutMemory, gitRepoUid, identity }) => rolloutMemory !== "" && (gitRepoUid === uid || isGroupStream(identity)),
  );
  const found = streams.flatMap(({ gitRepoUid, rolloutMemory, repo, orphanedFor }) => {
    const memory = gitRepoUid === uid ? restoreMemory(rolloutMemory) : findMemberMemory(rolloutMemory, uid);
    return memory === null ? [] : [{ memory, repo, isAttached: orphanedFor === "" }];
  });
  const kept = found.find((it) => it.isAttached) ?? found[0];
  if (kept === undefined) return null;
  const { memory, repo } = kept;
  recordShownCommit(memory, { commit: memory.key?.commit ?? "", repository: parseRepositoryKey(repo) });
  return memory;
}
