import { expect, test } from "vitest";
import { sampleGitRepo, sampleRollout } from "../../test/samples/rollout.ts";
import { ofItsRepository } from "./of-its-repository.ts";
import { newMemory } from "./rollout/memory.ts";
import type { Rollout } from "./rollout/rollout.ts";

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

/** The commits that are told of, one after the other. */
const reported = (...rollouts: readonly Rollout[]) => {
  const memory = newMemory();
  return rollouts.map((it) => ofItsRepository(memory, it).key.commit);
};

test.each<[why: string, rollouts: readonly Rollout[], commits: readonly string[]]>([
  [
    "until Fleet has polled the other one",
    [shows(old, "a"), shows(other, "a", { isObserved: false }), shows(other, "x")],
    ["a", "", "x"],
  ],
  ["while a Job is made for it first", [shows(old, "a"), shows(other, "a"), shows(other, "x")], ["a", "", "x"]],
  ["and its failure neither", [shows(old, "a"), shows(other, "a", { phase: "failed", isObserved: false })], ["a", ""]],
  ["but where both have it", [shows(old, "a"), shows(other, "a"), shows(other, "a", { wanted: true })], ["a", "", "a"]],
  [
    "and not where it is pointed back",
    [shows(old, "a"), shows(other, "x", { isObserved: false }), shows(old, "x", { isObserved: false })],
    ["a", "", ""],
  ],
  ["and at first sight not before the spec is observed", [shows(old, "a", { isObserved: false }), shows(old, "a")], ["", "a"]],
  [
    "but of the same repository, written otherwise, it is",
    [shows(old, "a"), shows("git@github.com:acme/old.git", "a", { isObserved: false })],
    ["a", "a"],
  ],
])("the commit of a former repository is not taken for one of the other, %s", (_, rollouts, commits) => {
  expect(reported(...rollouts)).toEqual(commits);
});
