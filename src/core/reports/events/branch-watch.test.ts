import { expect, test } from "vitest";
import { projectGitRepo } from "../../fleet/project-git-repo.ts";
import { createRepositoryPolicy } from "../../notification/resolving/repository-policy.ts";
import { newMemory } from "../../verdict/tracking/memory.ts";
import { newCoreState } from "../../state/core-state.ts";
import { getPollingDelayMs, watchBranchHead } from "./branch-watch.ts";

function gitRepoWith(spec: object, namespace = "fleet-default") {
  const metadata = { uid: "shop", namespace, name: "shop" };
  return projectGitRepo({ metadata, spec: { repo: "https://github.com/acme/shop.git", ...spec } })!;
}

test.each([
  [{}, 16_500],
  [{ pollingInterval: "1h" }, 3_960_000],
  [{ pollingInterval: "61m" }, 0],
  [{ pollingInterval: "1h", disablePolling: true }, 0],
])("polling with %j explains %i ms", (spec, ms) => {
  expect(getPollingDelayMs(gitRepoWith(spec))).toBe(ms);
});

test.each([
  ["fleet-default", Infinity, 1],
  ["team-a", Infinity, 0],
  ["team-a", 0, 0],
])(
  "a branch is watched only with a grant, even if Fleet has applied its commit: %s, applied at %d",
  (namespace, firstAppliedMs, count) => {
    const state = newCoreState({ shard: "", repositoryPolicy: createRepositoryPolicy([]) });
    watchBranchHead(state, { gitRepo: gitRepoWith({}, namespace), memory: { ...newMemory(), firstAppliedMs }, neededMs: [] }, 0);
    expect(state.gitCaches.takeDue(0)).toHaveLength(count);
  },
);
