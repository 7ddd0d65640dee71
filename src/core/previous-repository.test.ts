import { describe, expect, test } from "vitest";
import { cluster, notification, shaOf } from "../../bench/rollout-objects.ts";
import { CorePlayer } from "../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../test/support/samples/rollout-inputs.ts";
import type { SendOutcome } from "./delivery/stream/outcome.ts";
import type { CoreInput } from "./step.ts";

const [mistyped, corrected] = ["https://github.com/acme/shpo", "https://github.com/acme/shop"];
const missing: SendOutcome = { kind: "park", code: "NotFound", reason: "GitHub 404" };
const down: SendOutcome = { kind: "retry", reason: "GitHub 502", notBeforeMs: 0, endpointUntilMs: 0, endpoint: "answered" };
const delivered: SendOutcome = { kind: "delivered" };

/** The GitRepo "shop" waits for its cluster in the mistyped repository, whose host responds with `former`. */
function story(commitStatus: object, former: SendOutcome) {
  const object = notification([{ name: "status", github: { commitStatus } }], "failure");
  const world = (repo: string): CoreInput[] => [
    { kind: "notification", change: { kind: "put", object } },
    ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"),
    ...modifiedRollout({ gitRepo: "shop", commit: shaOf(repo), repo, clusters: ["c0"] }),
  ];
  const host = { former };
  const player = new CorePlayer();
  player.outcome = ({ message }) => (message.gitRepo.repo === mistyped ? host.former : delivered);
  player.pass(30_000, ...world(mistyped));
  const inFormer = () => [...player.state.delivery.streams.values()].filter((it) => it.repo === mistyped);
  return {
    player,
    host,
    // Only the GitRepo changes: an edit of the Notification would end the parking.
    correct: () => player.pass(30_000, ...world(corrected).slice(1)),
    restart: () => player.restart(...world(corrected)),
    waiting: () => inFormer().flatMap((it) => it.queue),
    closed: () =>
      player.notes.flatMap((it) =>
        it.kind === "delivered" && it.message.gitRepo.repo === mistyped ? it.message.commitResults : [],
      ),
  };
}

describe.each([
  ["its own status", {}, "GitRepo fleet-default/shop"],
  ["a group's status", { group: "repository" }, "the group of GitRepo fleet-default/shop"],
])("a GitRepo with %s, whose repository is corrected", (_, commitStatus, subject) => {
  test.each([
    [missing, "NotFound", "GitHub 404"],
    [down, "Retrying", "GitHub 502"],
  ])("is named in the condition before that", (outcome, code, reason) => {
    const { player } = story(commitStatus, outcome);
    expect(player.report?.failing).toEqual({ code, message: `${reason} (${subject}, destination "status")` });
  });

  test.each(["while it runs", "while it is stopped"])("leaves nothing behind in a repository that denied access: %s", (when) => {
    const { player, correct, restart, waiting } = story(commitStatus, missing);
    if (when === "while it runs") correct();
    else restart();
    player.pass(60_000);
    expect(player.report).toMatchObject({ failing: null, lastError: "", streams: { pending: 0, failing: 0 } });
    expect(waiting()).toEqual([]);
  });

  test("still closes a pending status that was written, when the host is back", () => {
    const { player, host, correct, restart, closed } = story(commitStatus, delivered);
    host.former = down;
    correct();
    restart();
    player.pass(3_600_000);
    expect([player.report?.failing, closed()]).toEqual([null, []]);
    host.former = delivered;
    player.pass(1_000_000);
    expect(closed()).toEqual([{ commit: shaOf(mistyped), result: "unreported" }]);
  });
});
