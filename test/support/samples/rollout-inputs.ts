import { bundle, bundleDeployment, gitRepo, job, type Rollout } from "../../../bench/rollout-objects.ts";
import { projectObject } from "../../../src/core/fleet/project.ts";
import type { FleetRecord } from "../../../src/core/fleet/record.ts";
import type { CoreEffect } from "../../../src/core/state/core-effect.ts";
import type { CoreInput } from "../../../src/core/step.ts";

/** Responds to a query for other shards' state with an empty result. Ignores other effects. */
export function noOthers(effect: CoreEffect): CoreInput[] {
  if (effect.kind !== "takeOver") return [];
  return [{ kind: "takenOver", gitRepoUids: effect.gitRepoUids, others: { kind: "read", documents: [] } }];
}

/** The core's input for an object written under this uid, with `fields` overridden. Empty for an unknown kind. */
export function put(
  object: { readonly kind: string; readonly metadata: object },
  uid: string,
  fields: Partial<FleetRecord> = {},
): CoreInput[] {
  const record = projectObject({ ...object, metadata: { ...object.metadata, uid, generation: 1 } });
  return record === null ? [] : [{ kind: "fleet", change: { kind: "put", record: { ...record, ...fields } as FleetRecord } }];
}

/** The inputs for an unfinished rollout: a GitRepo whose only bundle is applied on cluster c0, and modified there. */
export function modifiedRollout(rollout: Rollout): CoreInput[] {
  const { gitRepo: name } = rollout;
  return [
    ...put({ ...gitRepo(rollout), kind: "GitRepo" }, name),
    ...put({ ...job(rollout, { uid: name, generation: 1 }), kind: "Job" }, `${name}-job`),
    ...put({ ...bundle(rollout), kind: "Bundle" }, `${name}-bundle`),
    ...put({ ...bundleDeployment(rollout, "c0", "modified"), kind: "BundleDeployment" }, `${name}-deployment`),
  ];
}
