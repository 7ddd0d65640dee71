import { gzipSync } from "node:zlib";
import * as z from "zod";
import type { Shape } from "../core/delivery/storage/shape.ts";
import type { HistoryCluster } from "../core/message/history/placement.ts";
import type { BundleHistory, PastRollout } from "../core/history/rollout-history.ts";
import { gunzipText } from "./packed-cells.ts";
import { serializeRollouts, deserializeRollouts } from "./packed-rollouts.ts";
import { bundleNamesSchema, rolloutHistorySpecSchema } from "./rollout-history-schema.ts";

/**
 * The text of `spec.bundles` is the JSON `[clusters, bundles]`, compressed with gzip, in base64. A bundle refers to its clusters
 * by their indexes in the first list. Its rollouts are the JSON of packed-rollouts.ts as a string, which is parsed only when they
 * are read.
 */

/**
 * With the rest of a history, this stays below etcd's limit of 1.5 MB. 1,500 bundles without past rollouts use a seventh of it.
 */
const packedLengthMax = 700_000;
const unpackedBytesMax = 16_777_216;

const {
  clusters: clustersSchema,
  stamp,
  hasOwnValues,
  knownSinceMs,
  current,
  running,
  deletedMs,
  rollouts,
} = rolloutHistorySpecSchema.shape;
const packedSchema = z.tuple([
  clustersSchema.unwrap(),
  z.array(
    z.object({
      stamp,
      hasOwnValues,
      knownSinceMs,
      current,
      running,
      deletedMs,
      rollouts,
      bundle: bundleNamesSchema,
      clusters: z.array(z.number()).optional(),
      unreadyCause: z.string().optional(),
      isSkipped: z.literal(true).optional(),
    } satisfies Shape<BundleHistory>),
  ),
]);

/** undefined if they do not fit. Readers then report that the bundles are not listed. */
export function packBundleHistories(bundles: readonly BundleHistory[]): string | undefined {
  const clusterIndexes = new Map<string, number>();
  const getClusterIndex = (cluster: HistoryCluster) => {
    const json = JSON.stringify(cluster);
    if (!clusterIndexes.has(json)) clusterIndexes.set(json, clusterIndexes.size);
    return clusterIndexes.get(json);
  };
  const rows = bundles.map((it) => ({
    ...it,
    clusters: it.clusters?.map(getClusterIndex),
    rollouts: serializeRollouts(it.rollouts),
  }));
  const json = Buffer.from(`[[${[...clusterIndexes.keys()].join()}],${JSON.stringify(rows)}]`);
  const packed = gzipSync(json).toString("base64");
  return json.length <= unpackedBytesMax && packed.length <= packedLengthMax ? packed : undefined;
}

/** undefined if the text was not produced by `packBundleHistories`, for example after a manual edit. */
export function unpackBundleHistories(packed: string): readonly BundleHistory[] | undefined {
  try {
    const [clusters, rows] = packedSchema.parse(JSON.parse(gunzipText(packed, unpackedBytesMax)));
    return rows.map(({ rollouts: json, ...fields }) => {
      let rollouts: readonly PastRollout[] | undefined;
      return {
        ...fields,
        clusters: fields.clusters?.flatMap((it) => clusters[it] ?? []),
        get rollouts() {
          return (rollouts ??= deserializeRollouts(json).rollouts);
        },
      };
    });
  } catch {
    return undefined;
  }
}
