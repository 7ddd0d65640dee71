import { describe, expect, test } from "vitest";
import { cluster, notification, type Rollout, shaOf } from "../../bench/rollout-objects.ts";
import { CorePlayer } from "../../test/samples/core-player.ts";
import { modifiedRollout, put } from "../../test/samples/rollout-inputs.ts";
import type { Outcome } from "./delivery/stream/outcome.ts";
import { decidedObjectsMax, objectsInDecision } from "./decide-touched.ts";
import { type CoreInput, dueMs } from "./step.ts";

const delivered: Outcome = { kind: "delivered" };
const gitReposCount = 4 * Math.ceil(decidedObjectsMax / objectsInDecision);

function rolloutOf(index: number): Rollout {
  const name = `repo-${index}`;
  return { gitRepo: name, commit: shaOf(name), repo: `https://git.example.com/acme/${name}.git`, clusters: ["c0"] };
}

const noticed = (url: string, modified: "failure" | "ignore", generation: number): CoreInput => {
  const object = notification([{ name: "hook", webhook: { url } }], modified);
  return { kind: "notification", change: { kind: "put", object: { ...object, metadata: { ...object.metadata, generation } } } };
};

const rolloutInputs = Array.from({ length: gitReposCount }, (_, index) => modifiedRollout(rolloutOf(index))).flat();
const clusterInputs = put({ ...cluster("c0"), kind: "Cluster" }, "c0");
const playerWith = (first: CoreInput) => new CorePlayer(first, ...clusterInputs, ...rolloutInputs);

describe("a change that touches every GitRepo", () => {
  test("is judged in turns, so that the event loop is not blocked, and every message is still sent", () => {
    const player = playerWith(noticed("https://hooks.example.com/a", "failure", 1));
    const before = player.sent.length;
    const answers = player.turn(noticed("https://hooks.example.com/a", "ignore", 2));
    expect(player.state.toJudge.size).toBeGreaterThan(gitReposCount / 2);
    expect(dueMs(player.state)).toBe(0);
    player.rest(...answers);
    expect(player.state.toJudge.size).toBe(0);
    expect(player.sent.length - before).toBe(gitReposCount);
  });

  test("sends and retries nothing under the old rules", () => {
    const player = playerWith(noticed("https://hooks.example.com/wrong", "failure", 1));
    player.outcome = { kind: "park", code: "Refused", reason: "404" };
    player.rest(noticed("https://hooks.example.com/wrong", "ignore", 2));
    expect(player.sent.length).toBe(gitReposCount);
    player.sent.length = 0;
    player.outcome = delivered;
    player.rest(noticed("https://hooks.example.com/right", "ignore", 3));
    expect(new Set(player.sent.map((it) => it.url))).toEqual(new Set(["https://hooks.example.com/right"]));
  });
});
