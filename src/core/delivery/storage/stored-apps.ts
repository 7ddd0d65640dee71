import { z } from "zod";
import { type BundleFacts, podFaults } from "../../verdict/rollout.ts";
import { harms } from "../../event-schema/app-data.ts";
import { type ToldApp, type ToldApps, type ToldFailure, recordKeyOf } from "../stream/told-apps.ts";
import { deflated, inflated } from "../../fleet/deflated.ts";
import { bundleFacts, packBundles } from "./stored-bundles.ts";
import { storedIdentity, storedStage } from "./stored-named-apps.ts";
import type { Shape } from "./shape.ts";
import { areAlikeFacts } from "../../verdict/bundles/parts.ts";

const text = z.string();
const texts = z.array(text);

const storedApp = z.object({
  identity: storedIdentity,
  clusterStage: text.optional(),
  stages: z.array(storedStage).optional(),
  serial: z.number(),
  /** true means that the facts equal the bundle's facts in the stream's last success. */
  ran: z.union([z.literal(true), bundleFacts]).optional(),
  landings: texts,
  failure: z
    .object({
      stamp: text,
      versions: text.optional(),
      cause: text,
      harm: z.enum(harms).optional(),
      clusters: texts.optional(),
      clusterCount: z.number().optional(),
      hasOutage: z.boolean().optional(),
      isEscalated: z.literal(true).optional(),
      expected: texts.optional(),
      isUnheard: z.literal(true).optional(),
    } satisfies Shape<Omit<ToldFailure, "isUnreported"> & { isUnheard: true }>)
    .transform(({ isUnheard, ...failure }) => ({ ...failure, ...(isUnheard && { isUnreported: isUnheard }) }))
    .optional(),
  underWay: z.object({ stamp: text, cause: text }).optional(),
  warning: z.object({ stamp: text, versions: text.optional(), fault: z.enum(podFaults) }).optional(),
  isReduced: z.literal(true).optional(),
  isGone: z.literal(true).optional(),
} satisfies Shape<ToldApp>);

export const storedToldApps = z.object({
  commit: text,
  rolledBackFrom: text,
  forceSyncGeneration: z.number(),
  records: text.transform(inflated).pipe(z.array(storedApp)),
} satisfies Shape<ToldApps>);

type Ran = readonly BundleFacts[] | undefined;

/** Enough for some 2,000 apps whose versions are stored in their records. The API server refuses a stream at 256 KiB. */
const packedLengthMax = 65_536;

/** A cache, because every save serializes each stream of a Delivery, and most records have not changed. */
const packed = new WeakMap<ToldApps["records"], { readonly ran: Ran; readonly text: string }>();

/**
 * Serializes the records of apps. `ran` has the bundles of the stream's last success. Nearly every record has the same facts as
 * its bundle there, and such facts are not stored twice.
 */
export function storeApps(apps: ToldApps, ran: Ran): unknown {
  const known = packed.get(apps.records);
  const records = known !== undefined && known.ran === ran ? known.text : pack([...apps.records.values()], ran);
  packed.set(apps.records, { ran, text: records });
  return { ...apps, records };
}

/**
 * Compresses the records, without their versions if the text would be too long. After a restart, the next message about such an
 * app does not say which version it replaces.
 */
function pack(records: readonly ToldApp[], ran: Ran): string {
  const base = new Map(ran === undefined || packBundles(ran) === undefined ? [] : ran.map((it) => [it.name, it]));
  const packWith = (kept: (facts: BundleFacts) => BundleFacts) =>
    deflated(
      records.map((it) => ({
        ...it,
        failure: it.failure && storeFailure(it.failure),
        ran: it.ran && (areAlikeFacts(it.ran, base.get(it.ran.name)) || kept(it.ran)),
      })),
    );
  const whole = packWith((it) => it);
  return whole.length <= packedLengthMax ? whole : packWith(({ name, revision, digest }) => ({ name, revision, digest }));
}

function storeFailure({ isUnreported, ...failure }: ToldFailure): unknown {
  return { ...failure, isUnheard: isUnreported };
}

export function restoreApps({ records, ...apps }: z.infer<typeof storedToldApps>, ran: Ran): ToldApps {
  const base = new Map(ran?.map((it) => [it.name, it]));
  const restored = records.map((it): ToldApp => ({ ...it, ran: it.ran === true ? base.get(it.identity.bundle) : it.ran }));
  return { ...apps, records: new Map(restored.map((it) => [recordKeyOf(it), it])) };
}
