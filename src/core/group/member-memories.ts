import { limits } from "../limits.ts";
import type { RolloutMemory } from "../verdict/tracking/memory.ts";
import { restoreMemory } from "../verdict/tracking/stored-memory.ts";
import type { EvaluatedMember } from "./repository-groups.ts";

/** Half of what the CRD allows for one stream. The memory of a GitRepo grows with its clusters. */
const memoriesBytesMax = 131_072;

/**
 * Serializes the rollout memories that a group's stream stores, one per line, so that a restart does not postpone a deadline.
 * Keeps only the oldest rollouts that have not been ready for a while: one failed member is enough for the group to fail.
 */
export function serializeMemberMemories(evaluated: readonly EvaluatedMember[], now: number): string {
  let bytes = 0;
  return evaluated
    .filter(
      ({ memory, rollout }) => memory !== "" && rollout.phase !== "ready" && now - rollout.startedMs >= limits.storedSinceMs,
    )
    .toSorted(({ rollout: one }, { rollout: other }) => {
      return one.startedMs - other.startedMs || (one.gitRepo.name < other.gitRepo.name ? -1 : 1);
    })
    .slice(0, limits.storedMembersMax)
    .map((it) => it.memory)
    .filter((it) => (bytes += it.length) <= memoriesBytesMax)
    .join("\n");
}

/** Finds one GitRepo's memory in the output of `serializeMemberMemories`; null if it is not there. */
export function findMemberMemory(text: string, uid: string): RolloutMemory | null {
  for (const line of text.split("\n")) {
    const memory = line.includes(uid) ? restoreMemory(line) : null;
    if (memory?.key?.gitRepoUid === uid) return memory;
  }
  return null;
}
