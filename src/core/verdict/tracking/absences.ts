import { z } from "zod";
import { deflateJson, inflateJson } from "../../fleet/deflate-json.ts";
import type { DeploymentLocation } from "../../fleet/bundle-record.ts";
import type { DeletedBundle } from "../../fleet/tombstones.ts";
import { storedVersion } from "../../fleet/stored-version.ts";

/**
 * What is gone although no commit, edit of the GitRepo or deletion of a cluster explains it. The values come from
 * reconcile/deleted-bundles.ts and reconcile/untargeted.ts.
 */
export interface Absences {
  /** `attempt` names the attempt in which the Bundle was deleted. The Job of a later attempt shows whether it is still in git. */
  readonly deleted: readonly (DeletedBundle & { readonly attempt: string })[];
  readonly untargeted: readonly UntargetedBundle[];
}

/** A bundle that Fleet has removed from a cluster, although the Bundle has not changed. */
export interface UntargetedBundle extends DeploymentLocation {
  /** When the first removal was seen among those that are reported together with this one. */
  readonly sinceMs: number;
  /** Fleet's commit at that time. */
  readonly commit: string;
  /** Set if the cluster's labels or groups have changed: the stage that it gave before, and the names of its targets. */
  readonly former?: { readonly stage: PreviousStage; readonly targets: readonly string[] } | undefined;
  /** Set once it is known that the cluster still exists, and has not got the same app from another bundle. Needs `former`. */
  readonly isConfirmed?: true | undefined;
}

interface PreviousStage {
  readonly name: string;
  readonly isProduction?: boolean | undefined;
}

/** If a cluster has been without an app for a day, that is assumed to be intended. */
export const untargetedKeptMs = 86_400_000;

export const noAbsences: Absences = { deleted: [], untargeted: [] };

const text = z.string();
const flag = z.literal(true).optional();
const cluster = { clusterNamespace: text, clusterName: text };

const bundle = z.object({
  uid: text,
  name: text,
  commit: text,
  generation: z.number(),
  labels: z.record(text, text).optional(),
  versions: z.record(text, z.array(storedVersion)).optional(),
  digests: z.record(text, text).optional(),
  releaseName: text.optional(),
  releaseNamespace: text.optional(),
  keepsResources: flag,
});

const deployment = z.object({
  ...cluster,
  namespace: text,
  deploymentId: text,
  variant: text.optional(),
  chartVersion: text.optional(),
  keepsResources: flag,
});

/** Parsing also drops the fields that are not stored. The uids of BundleDeployments are among them, as they do not compress. */
const storedSchema = z.object({
  deleted: z.array(z.object({ attempt: text, deletionMs: z.number(), bundle, deployments: z.array(deployment) })),
  untargeted: z.array(
    z.object({
      ...cluster,
      bundleName: text,
      sinceMs: z.number(),
      commit: text,
      former: z
        .object({ stage: z.object({ name: text, isProduction: z.boolean().optional() }), targets: z.array(text) })
        .optional(),
      isConfirmed: flag,
    }),
  ),
});

/** Enough for a Bundle on some 2,000 clusters. A longer text is not stored, so the absences are then lost at a restart. */
const storedLengthMax = 49_152;

/** A cache, because each verdict serializes the memory. */
const serializedCache = new WeakMap<Absences, string | undefined>();

/** undefined if there is nothing to store. */
export function serializeAbsences(absences: Absences): string | undefined {
  if (absences.deleted.length + absences.untargeted.length === 0) return undefined;
  if (!serializedCache.has(absences)) {
    const serialized = deflateJson(storedSchema.parse(absences));
    serializedCache.set(absences, serialized.length <= storedLengthMax ? serialized : undefined);
  }
  return serializedCache.get(absences);
}

export function restoreAbsences(serialized: string | undefined): Absences {
  const value = serialized === undefined ? undefined : storedSchema.safeParse(inflateJson(serialized)).data;
  if (value === undefined) return noAbsences;
  const deleted = value.deleted.map((it) => ({
    ...it,
    deployments: it.deployments.map((one, index) => ({ ...one, uid: `${it.bundle.uid}/${index}` })),
  }));
  // JSON has no undefined, so the optional fields are absent, as the records' types demand.
  return { deleted, untargeted: value.untargeted } as Absences;
}
