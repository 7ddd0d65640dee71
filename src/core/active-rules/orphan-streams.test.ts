import { expect, test, vi } from "vitest";
import { cluster, gitRepo, notification, type Rollout, shaOf } from "../../../bench/rollout-objects.ts";
import { CorePlayer } from "../../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../../test/support/samples/rollout-inputs.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { CoreInput } from "../step.ts";

function rollout(name: string, repository: string): Rollout {
  return { gitRepo: name, commit: shaOf(repository), repo: `https://github.com/acme/${repository}`, clusters: ["c0"] };
}

/** The GitRepo "shop" has a repository to itself; "pay" and "pay-jobs" share another. */
function playerWith(commitStatus: object): CorePlayer {
  const object = notification([{ name: "status", github: { commitStatus } }]);
  return new CorePlayer(
    { kind: "notification", change: { kind: "put", object } },
    ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"),
    ...[rollout("shop", "shop"), rollout("pay", "pay"), rollout("pay-jobs", "pay")].flatMap(modifiedRollout),
  );
}

const removed = (uid: string): CoreInput => ({ kind: "fleet", change: { kind: "remove", recordKind: "GitRepo", uid } });
const orphansOf = ({ state }: CorePlayer) =>
  [...state.delivery.streams.values()]
    .filter((it) => it.orphanedFor !== "")
    .map((it) => [it.identity.gitRepoName, it.orphanedFor]);

test("a GitRepo that is created or deleted causes no work for the GitRepos of other repositories", () => {
  const player = playerWith({});
  const rulesOf = vi.spyOn(player.state.notifications.resolution, "getRules");
  player.turn(...player.turn(...modifiedRollout(rollout("preview", "shop"))));
  player.turn(removed("preview"));
  expect(new Set(rulesOf.mock.calls.map(([it]) => it.name))).toEqual(new Set(["preview", "shop"]));
  expect(orphansOf(player)).toEqual([["preview", "removed"]]);
});

test("a stream is an orphan for as long as a sibling of its GitRepo owns the context", () => {
  const player = playerWith({ context: "deploy" });
  player.rest(...modifiedRollout(rollout("preview", "shop")));
  expect(orphansOf(player)).toEqual([["shop", "unreported"]]);
  player.rest(removed("preview"));
  expect(orphansOf(player)).toEqual([["preview", "removed"]]);
});

test("a group loses its member when a GitRepo of another repository takes the name, before the watch shows the deletion", () => {
  const player = playerWith({ group: "repository" });
  player.rest(...put({ ...gitRepo(rollout("shop", "store")), kind: "GitRepo" }, "new-shop"));
  expect(orphansOf(player)).toEqual([[`github.com/acme/shop@${shaOf("shop")}`, "removed"]]);
  player.rest(removed("shop"));
  expect(player.state.inventory.gitRepo("fleet-default", "shop")?.uid).toBe("new-shop");
});

/** The input for a GitRepo of the repository "shop" that has these fields now. */
const changed = (name: string, fields: Partial<GitRepoRecord>) =>
  put({ ...gitRepo(rollout(name, "shop")), kind: "GitRepo" }, name, fields);

test("the group of a pinned GitRepo becomes an orphan when the GitRepo joins the only branch that is left", () => {
  const player = playerWith({ group: "repository" });
  player.rest(...changed("a", { branch: "main", revision: "" }), ...changed("b", { branch: "release", revision: "" }));
  player.rest(removed("b"));
  player.rest(...changed("shop", { annotations: { note: "has it judged again" } }));
  expect(orphansOf(player)).toContainEqual([`github.com/acme/shop@${shaOf("shop")}`, "unreported"]);
});
