import { expect, test } from "vitest";
import { bundleDeployment, cluster, gitRepo, notification, type Rollout, shaOf } from "../../../bench/rollout-objects.ts";
import { modifiedRollout, noOthers, put } from "../../../test/support/samples/rollout-inputs.ts";
import { newCoreState } from "../state/core-state.ts";
import { allowAnyRepository } from "../notification/resolving/repository-policy.ts";
import { type CoreInput, getNextStepMs, step } from "../step.ts";

const startMs = Date.UTC(2026, 10, 23, 14);
const rolloutOf = (name: string): Rollout => ({
  gitRepo: name,
  commit: shaOf("app"),
  repo: "https://github.com/acme/app.git",
  clusters: ["c0"],
});
const notified = (suspend: boolean): CoreInput => {
  const object = notification([{ name: "group", suspend, github: { commitStatus: { group: "repository" } } }], "failure");
  return { kind: "notification", change: { kind: "put", object } };
};
const deleting = (name: string): CoreInput[] => {
  const object = gitRepo(rolloutOf(name));
  return put({ ...object, metadata: { ...object.metadata, deletionTimestamp: "2026-11-23T14:00:00Z" } }, name);
};

interface Change {
  readonly inputs: readonly CoreInput[];
  /** The time until the next change. */
  readonly lastsMs: number;
}

/** The events reported for the repository as the changes arrive, in order. */
function reported(changes: readonly Change[]): readonly string[] {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const texts: string[] = [];
  let now = startMs;
  for (const { inputs, lastsMs } of changes) {
    let waiting = inputs;
    for (
      const endMs = now + lastsMs;
      now < endMs;
      now = Math.min(endMs, Math.max(now + 1, waiting.length > 0 ? 0 : getNextStepMs(state)))
    ) {
      waiting = step(state, waiting, now).flatMap((effect): CoreInput[] => {
        if (effect.kind === "save") return [{ kind: "saved", namespace: effect.document.namespace, name: effect.document.name }];
        if (effect.kind !== "send") return noOthers(effect);
        const { message, stream } = effect.send;
        const isFirst = !texts.includes(message.event);
        texts.push(message.event);
        // A failed message is decided again before its retry.
        const failed = { kind: "retry", reason: "502", notBeforeMs: 0, endpointUntilMs: 0 } as const;
        const isLost = message.event === "GitRepoRemoved" && isFirst;
        return [{ kind: "sent", stream, outcome: isLost ? failed : { kind: "delivered" } }];
      });
    }
  }
  return texts;
}

const all = [
  { kind: "loaded", documents: [] } as const,
  notified(false),
  ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"),
  ...modifiedRollout(rolloutOf("pay")),
  ...modifiedRollout(rolloutOf("shop")),
  { kind: "synced" } as const,
];

test("a GitRepo that is being deleted does not make a suspended group report again", () => {
  const ready = put({ ...bundleDeployment(rolloutOf("pay"), "c0", "ready"), kind: "BundleDeployment" }, "pay-deployment");
  const changes = [
    { inputs: all, lastsMs: 10_000 },
    { inputs: ready, lastsMs: 5_000 },
    { inputs: deleting("pay"), lastsMs: 5_000 },
    { inputs: [notified(true)], lastsMs: 600_000 },
  ];
  expect(reported(changes)).toEqual(["GitRepoDeploying", "GitRepoRemoved", "GitRepoRemoved"]);
});
