import * as z from "zod";
import { isSameValue } from "../../fleet/same-record.ts";
import type { SeenBundle } from "../../pull-requests/ledger.ts";
import { deflateJson, inflateJson } from "../../fleet/deflate-json.ts";
import { storedAppName, storedBundlePart } from "./stored-named-apps.ts";
import { storedVersion } from "../../fleet/stored-version.ts";

const content = {
  digest: z.string().optional(),
  chartVersion: z.string().optional(),
  versions: z.array(storedVersion).optional(),
  running: z
    .array(z.object({ cluster: z.string(), variant: z.string(), id: z.string(), images: z.array(storedVersion) }))
    .optional(),
};

export const storedBundleFacts = z.object({
  name: z.string(),
  app: storedAppName.optional(),
  revision: z.string(),
  ...content,
  formerDigest: z.string().optional(),
  byVariant: z.record(z.string(), z.array(storedVersion)).optional(),
  stages: z.array(z.string()).optional(),
  parts: z.array(storedBundlePart.extend(content)).optional(),
  ownFiles: z.string().optional(),
  sourceLabels: z.record(z.string(), z.string()).optional(),
  keepsResources: z.literal(true).optional(),
} satisfies Record<keyof SeenBundle, z.ZodType>);

/** A list with more bundles than this is compressed, into a field that earlier releases ignore. */
export const plainBundlesMax = 4;

/**
 * Enough for some 2,000 bundles with a version each. A stream has at most two such lists, and the API server rejects a stream at
 * 256 KiB.
 */
const packedLengthMax = 65_536;

export const packedBundles = z.string().transform(inflateJson).pipe(z.array(storedBundleFacts));

/** A cache, because every save serializes each stream of a Delivery, and most lists have not changed. */
const packedCache = new WeakMap<readonly SeenBundle[], string | undefined>();

/**
 * Compresses the bundles, without their versions if the text would be too long; undefined if it is still too long. Either loss
 * affects only the first rollout after a restart.
 */
export function packBundles(bundles: readonly SeenBundle[]): string | undefined {
  const stripVersions = ({ versions: _versions, byVariant: _byVariant, running: _running, parts: _parts, ...it }: SeenBundle) =>
    it;
  if (!packedCache.has(bundles)) packedCache.set(bundles, compress(bundles) ?? compress(bundles.map(stripVersions)));
  return packedCache.get(bundles);
}

function compress(bundles: readonly SeenBundle[]): string | undefined {
  const text = deflateJson(bundles);
  return text.length <= packedLengthMax ? text : undefined;
}

type Bundles = readonly SeenBundle[] | undefined;

/**
 * The bundles that differ from `base`. A removed bundle is listed with an empty revision. A ledger stores only this difference,
 * because its bundles nearly always equal the bundles of the last success.
 */
export function diffBundles(base: Bundles, bundles: readonly SeenBundle[]): readonly SeenBundle[] {
  const baseByName = new Map(base?.map((it) => [it.name, it]));
  const names = new Set(bundles.map((it) => it.name));
  const removed = [...baseByName.keys()].filter((it) => !names.has(it)).map((name) => ({ name, revision: "" }));
  return [...bundles.filter((it) => !isSameValue(it, baseByName.get(it.name))), ...removed];
}
