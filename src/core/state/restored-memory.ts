import type { CoreState } from "./core-state.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { memoryIn } from "../group/member-memories.ts";
import { isOfGroup } from "../group/repository-group.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import { type RolloutMemory, noteShown } from "../verdict/tracking/memory.ts";
import { restoreMemory } from "../verdict/tracking/stored-memory.ts";
import { streamsOf } from "./streams-of.ts";

/** The stored memory of a GitRepo's rollout, even of a deleted GitRepo. */
export function restoredMemory(
  state: CoreState,
  gitRepo: Pick<GitRepoRecord, "uid" | "namespace" | "name" | "repo">,
): RolloutMemory | null {
  return memoryAmong(streamsOf(state.delivery, [gitRepo]), gitRepo.uid);
}

/** Finds a GitRepo's memory in its own streams or in its group's. An orphan's copy may be older, so it is the last choice. */
export function memoryAmong(all: readonly StreamState[], uid: string): RolloutMemory | null {
  const streams = all.filter(
    ({ rolloutMemory, gitRepoUid, identity }) => rolloutMemory !== "" && (gitRepoUid === uid || isOfGroup(identity)),
  );
  const found = streams.flatMap(({ gitRepoUid, rolloutMemory, repo, orphanedFor }) => {
    const memory = gitRepoUid === uid ? restoreMemory(rolloutMemory) : memoryIn(rolloutMemory, uid);
    return memory === null ? [] : [{ memory, repo, isAttached: orphanedFor === "" }];
  });
  const kept = found.find((it) => it.isAttached) ?? found[0];
  if (kept === undefined) return null;
  const { memory, repo } = kept;
  noteShown(memory, { commit: memory.key?.commit ?? "", repository: repositoryKeyOf(repo) });
  return memory;
}
