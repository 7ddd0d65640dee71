import { describe, expect, test } from "vitest";
import { bundleDeployment, cluster, notification, type Rollout, shaOf } from "../../bench/rollout-objects.ts";
import { CorePlayer } from "../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../test/support/samples/rollout-inputs.ts";
import type { SendOutcome } from "./delivery/stream/outcome.ts";
import { decidedObjectsMax, objectsInDecision } from "./reconcile/decide-queued.ts";
import { type CoreInput, getNextStepMs } from "./step.ts";

const delivered: SendOutcome = { kind: "delivered" };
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

describe("a change that affects every GitRepo", () => {
  test("is evaluated over several steps, so that the event loop is not blocked, and every message is still sent", () => {
    const player = playerWith(noticed("https://hooks.example.com/a", "failure", 1));
    const before = player.sent.length;
    const answers = player.turn(noticed("https://hooks.example.com/a", "ignore", 2));
    expect(player.state.toEvaluate.size).toBeGreaterThan(gitReposCount / 2);
    expect(getNextStepMs(player.state)).toBe(0);
    player.rest(...answers);
    expect(player.state.toEvaluate.size).toBe(0);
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

test("a GitRepo on 1,000 clusters is evaluated immediately after an idle time, and then once for all changes within 50 ms", () => {
  const rollout = { ...rolloutOf(0), clusters: Array.from({ length: 1_000 }, (_, index) => `c${index}`) };
  const reportOf = (name: string, stage: "applied" | "ready") => put(bundleDeployment(rollout, name, stage), `on-${name}`);
  const player = new CorePlayer(
    noticed("https://hooks.example.com/a", "failure", 1),
    ...modifiedRollout(rollout).slice(0, -1),
    ...rollout.clusters.flatMap((name) => [...put(cluster(name), name), ...reportOf(name, "applied")]),
  );
  const beganMs = player.now;
  const judgedMs = () => (player.state.evaluatedMs.get(rollout.gitRepo) ?? Number.NaN) - beganMs;
  player.pass(49, ...reportOf("c0", "ready"));
  player.turn(...rollout.clusters.flatMap((name) => reportOf(name, "ready")));
  expect({ judgedMs: judgedMs(), dueMs: getNextStepMs(player.state) - beganMs }).toEqual({ judgedMs: 0, dueMs: 50 });
  player.pass(100);
  expect(player.sent).toEqual([{ url: "https://hooks.example.com/a", gitRepo: rollout.gitRepo }]);
});
