import { describe, expect, test } from "vitest";
import { cluster, notification, shaOf } from "../../../bench/rollout-objects.ts";
import { CorePlayer } from "../../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../../test/support/samples/rollout-inputs.ts";
import { defectPauseMs } from "./decide-queued.ts";
import type { CoreInput } from "../step.ts";

const rolloutOf = (name: string) => {
  const repo = `https://git.example.com/acme/${name}.git`;
  return modifiedRollout({ gitRepo: name, commit: shaOf(name), repo, clusters: ["c0"] });
};

/** Includes a GitRepo whose evaluation throws. */
function unjudgeable(inputs: readonly CoreInput[]): CoreInput[] {
  return inputs.map((it) => {
    if (it.kind !== "fleet" || it.change.kind !== "put" || it.change.record.kind !== "GitRepo") return it;
    const record = Object.defineProperty({ ...it.change.record }, "pollingCommit", {
      get: () => {
        throw new Error("a defect");
      },
    });
    return { kind: "fleet", change: { kind: "put", record } };
  });
}

describe("a GitRepo that cannot be evaluated because of a bug", () => {
  const noticed = (modified: "failure" | "ignore", generation: number): CoreInput => {
    const object = notification([{ name: "hook", webhook: { url: "https://hooks.example.com/a" } }], modified);
    return { kind: "notification", change: { kind: "put", object: { ...object, metadata: { ...object.metadata, generation } } } };
  };
  const clusters = put({ ...cluster("c0"), kind: "Cluster" }, "c0");
  const player = new CorePlayer(noticed("failure", 1), ...clusters, ...unjudgeable(rolloutOf("broken")), ...rolloutOf("shop"));
  const defects = () => player.notes.filter((it) => it.kind === "defect");

  test("does not block reports about other GitRepos", () => {
    player.rest(noticed("ignore", 2));
    expect(player.sent).toEqual([{ url: "https://hooks.example.com/a", gitRepo: "shop" }]);
  });

  test("is logged with a stack trace, and evaluated again later", () => {
    const reason = expect.stringMatching(/^Error: a defect\n[^]*decide-git-repo/) as string;
    expect(defects().slice(0, 1)).toEqual([{ kind: "defect", gitRepo: "fleet-default/broken", reason }]);
    const { length } = defects();
    player.rest();
    expect(defects().length).toBe(length);
    player.now += defectPauseMs;
    player.rest();
    expect(defects().length).toBe(length + 1);
  });
});
