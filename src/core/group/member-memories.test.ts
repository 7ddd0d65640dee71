import { expect, test } from "vitest";
import { sampleGitRepo, sampleRollout, sampleRule } from "../../../test/support/samples/rollout.ts";
import { limits } from "../limits.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { newMemory } from "../verdict/tracking/memory.ts";
import { serializeMemory } from "../verdict/tracking/stored-memory.ts";
import { serializeMemberMemories, findMemberMemory } from "./member-memories.ts";

const rule = sampleRule("commitStatus");
const member = (uid: string, startedMs: number, phase: Rollout["phase"] = "deploying") => {
  const key = { gitRepoUid: uid, commit: "a", generation: 1, forceSyncGeneration: 0 };
  const rollout = sampleRollout("a", phase, { startedMs, gitRepo: sampleGitRepo({ name: uid }) });
  return { rule, rollout, memory: serializeMemory({ ...newMemory(), key, startedMs, commitMs: startedMs }).text };
};

test("only the memories of the oldest long-running rollouts are kept", () => {
  const now = 1_000_000;
  const stuck = Array.from({ length: 2 * limits.storedMembersMax }, (_, index) => member(`stuck-${index}`, 100 - index));
  const text = serializeMemberMemories([member("ready", 1, "ready"), member("young", now - 1), ...stuck], now);
  const kept = [...stuck, member("ready", 1), member("young", 1)].filter(
    (it) => findMemberMemory(text, it.rollout.gitRepo.name) !== null,
  );
  expect(kept.map((it) => it.rollout.gitRepo.name)).toEqual(
    stuck.slice(limits.storedMembersMax).map((it) => it.rollout.gitRepo.name),
  );
  expect(findMemberMemory(text, "stuck-19")?.startedMs).toBe(81);
  // A prefix of another uid does not match.
  expect(findMemberMemory(text, "stuck-1")).toBeNull();
});
