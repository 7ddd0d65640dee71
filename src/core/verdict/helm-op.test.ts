import { expect, test } from "vitest";
import { Inventory } from "../fleet/inventory.ts";
import { projectObject } from "../fleet/project.ts";
import { limits } from "../limits.ts";
import { timingDefaults } from "../notification/resolving/defaults.ts";
import { evaluateRollout } from "./evaluate.ts";
import { updateMemory } from "./tracking/track.ts";
import { newMemory } from "./tracking/memory.ts";

const registry = "oci://registry.example.com/shop";
const notFound = { type: "Accepted", status: "False", message: "could not get a chart version: no tag matches" };

/** A HelmOp that stays as it is for a quarter of an hour. */
function judged(version: string, status: object) {
  const inventory = new Inventory();
  const metadata = { uid: "u", namespace: "fleet-default", name: "shop", generation: 1 };
  const spec = { helm: { repo: registry, ...(version !== "" && { version }) } };
  const record = projectObject({ kind: "HelmOp", metadata, spec, status });
  if (record === null) throw new Error("a HelmOp has a record");
  inventory.apply({ kind: "put", record });
  const view = inventory.view("u");
  if (view === null) throw new Error("a HelmOp is found as a GitRepo is");
  const memory = newMemory();
  for (const now of [1_000, 1_000 + limits.rejectedMs, 901_000]) updateMemory(memory, view, now);
  const { key, phase, failure, waitingFor } = evaluateRollout(
    { view, memory, timing: timingDefaults, modified: "failure" },
    901_000,
  ).rollout;
  return [key.commit, phase, failure?.message ?? waitingFor[0]?.message];
}

test("a version that Fleet does not find has failed, with Fleet's reason, whatever was deployed before", () => {
  const found = { version: "1.2.3", conditions: [notFound] };
  expect(judged("9.9.9", found)).toEqual(["9.9.9", "failed", notFound.message]);
  expect(judged("9.x", found)).toEqual(["9.x", "failed", notFound.message]);
  expect(judged("9.x", { conditions: [notFound] })).toEqual(["9.x", "failed", notFound.message]);
});
