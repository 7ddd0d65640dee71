import { describe, expect, test } from "vitest";
import { shaOf } from "../../bench/rollout-objects.ts";
import { modifiedRollout, noOthers } from "../../test/support/samples/rollout-inputs.ts";
import { newCoreState } from "./state/core-state.ts";
import { allowAnyRepository } from "./notification/resolving/repository-policy.ts";
import { type CoreInput, step } from "./step.ts";

const repository = { host: "github.com", owner: "acme", name: "shop" };
const pair = { repository, base: "a", head: "b" };
const pushed: CoreInput = { kind: "pushed", repository, commits: [{ sha: "b", parents: ["a"] }] };
const gitReposOf = (repo: string) => modifiedRollout({ gitRepo: "shop", commit: shaOf("shop"), repo, clusters: ["c0"] });

/** The pushed commit's relation to its parent after the core has handled these inputs, step by step. */
function relationAfter(...turns: readonly (readonly CoreInput[])[]) {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  let answers: CoreInput[] = [{ kind: "loaded", documents: [] }, { kind: "synced" }];
  let now = 1;
  for (const inputs of [[], ...turns, []]) {
    answers = step(state, [...answers, ...inputs], now).flatMap(noOthers);
    now += 1_000;
  }
  return state.gitCaches.get("").relation(pair, now);
}

describe("a push", () => {
  test.each(["https://github.com/acme/shop", "git@github.com:ACME/Shop.git", "ssh://git@ssh.github.com:443/acme/shop.git"])(
    "to a GitRepo's repository, in any spelling, is cached: %s",
    (repo) => {
      expect(relationAfter(gitReposOf(repo), [], [pushed])).toBe("ahead");
    },
  );

  test("to any other repository is ignored, because an App receives a whole organisation's pushes", () => {
    expect(relationAfter([pushed])).toBe("unknownYet");
    expect(relationAfter(gitReposOf("https://github.com/acme/other"), [], [pushed])).toBe("unknownYet");
    const removed: CoreInput = { kind: "fleet", change: { kind: "remove", recordKind: "GitRepo", uid: "shop" } };
    expect(relationAfter(gitReposOf("https://github.com/acme/shop"), [], [removed], [pushed])).toBe("unknownYet");
  });

  test("just before its GitRepo is created is ignored, so the relation must be requested", () => {
    expect(relationAfter([pushed], gitReposOf("https://github.com/acme/shop"))).toBe("unknownYet");
    expect(relationAfter([pushed], gitReposOf("https://github.com/acme/shop"), [], [pushed])).toBe("ahead");
  });
});
