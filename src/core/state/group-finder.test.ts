import { expect, test } from "vitest";
import { sampleGitRepo } from "../../../test/support/samples/rollout.ts";
import { newCoreState } from "./core-state.ts";
import { openStream } from "../delivery/stream/state.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { allowAnyRepository } from "../notification/resolving/repository-policy.ts";
import { createGroupFinder } from "./group-finder.ts";

const notification = { kind: "Notification", namespace: "fleet-default", name: "deployments" } as const;

/** The group branch of a GitRepo pinned to the tag "stable", given the followed branches and the reported groups. */
function branchOfHeld({ followed, reported }: { followed: readonly string[]; reported: readonly string[] }): string {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const put = (name: string, follows: Partial<GitRepoRecord>): GitRepoRecord => {
    const record: GitRepoRecord = { ...sampleGitRepo({ commit: "a" }), uid: name, name, ...follows };
    state.gitRepos.replace(record.uid, record);
    return record;
  };
  const held = put("held", { branch: "", revision: "stable" });
  for (const branch of followed) put(`on-${branch}`, { branch, revision: "" });
  const nameOf = (branch: string) => createGroupFinder(state)({ ...held, branch, revision: "" }).name;
  for (const branch of reported) {
    const named = { gitRepoNamespace: held.namespace, gitRepoName: nameOf(branch), target: "", subject: "" };
    openStream(state.delivery, { notification, destination: "group", ...named });
  }
  return createGroupFinder(state)(held).branch;
}

test.each([
  ["the only branch that is followed", { followed: ["main"], reported: [] }, "main"],
  ["the only reported branch, if all are pinned", { followed: [], reported: ["main"] }, "main"],
  ["its own group if two branches are followed", { followed: ["main", "release"], reported: [] }, "stable"],
  ["its own group while a former branch is still reported", { followed: ["main"], reported: ["release"] }, "stable"],
  ["the only branch again, after it had its own group", { followed: ["main"], reported: ["main", "stable"] }, "main"],
])("a GitRepo pinned to a revision belongs to %s", (_, groups, branch) => {
  expect(branchOfHeld(groups)).toBe(branch);
});
