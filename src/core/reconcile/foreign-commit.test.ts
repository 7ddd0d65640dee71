import { expect, test } from "vitest";
import { sampleGitRepo, sampleRollout } from "../../../test/support/samples/rollout.ts";
import { hideForeignCommit } from "./foreign-commit.ts";
import { newMemory } from "../verdict/tracking/memory.ts";
import type { Rollout } from "../verdict/rollout.ts";

const [old, other] = ["https://github.com/acme/old", "https://github.com/acme/other"];
/** The rollout of a GitRepo with this `spec.repo`; `isObserved`: Fleet has observed the spec. */
const shows = (repo: string, commit: string, { phase = "deploying", wanted = false, isObserved = true }: Seen = {}) =>
  sampleRollout(commit, phase, {
    gitRepo: sampleGitRepo({ repo, commit, generation: 2, observedGeneration: isObserved ? 2 : 1 }),
    wanted,
  });
interface Seen {
  readonly phase?: Rollout["phase"];
  readonly wanted?: boolean;
  readonly isObserved?: boolean;
}

/** The reported commits, in order. */
const reported = (...rollouts: readonly Rollout[]) => {
  const memory = newMemory();
  return rollouts.map((it) => hideForeignCommit(memory, it).key.commit);
};

test.each<[why: string, rollouts: readonly Rollout[], commits: readonly string[]]>([
  [
    "until Fleet has polled the new one",
    [shows(old, "a"), shows(other, "a", { isObserved: false }), shows(other, "x")],
    ["a", "", "x"],
  ],
  ["while a Job is made for it first", [shows(old, "a"), shows(other, "a"), shows(other, "x")], ["a", "", "x"]],
  ["even if it fails", [shows(old, "a"), shows(other, "a", { phase: "failed", isObserved: false })], ["a", ""]],
  ["unless both repositories have it", [shows(old, "a"), shows(other, "a"), shows(other, "a", { wanted: true })], ["a", "", "a"]],
  [
    "also if the GitRepo is pointed back",
    [shows(old, "a"), shows(other, "x", { isObserved: false }), shows(old, "x", { isObserved: false })],
    ["a", "", ""],
  ],
  ["and at first sight not before the spec is observed", [shows(old, "a", { isObserved: false }), shows(old, "a")], ["", "a"]],
  [
    "unless only the URL's spelling changed",
    [shows(old, "a"), shows("git@github.com:acme/old.git", "a", { isObserved: false })],
    ["a", "a"],
  ],
])("a previous repository's commit is not reported for the new repository, %s", (_, rollouts, commits) => {
  expect(reported(...rollouts)).toEqual(commits);
});
