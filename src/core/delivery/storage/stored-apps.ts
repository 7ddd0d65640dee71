import { z } from "zod";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import { podFailureKinds } from "../../verdict/rollout.ts";
import { failureSeverities } from "../../event-schema/app-data.ts";
import { type ReportedAppRecord, type ReportedApps, type ReportedFailure, getAppRecordKey } from "../stream/reported-apps.ts";
import { deflateJson, inflateJson } from "../../fleet/deflate-json.ts";
import { storedBundleFacts, packBundles } from "./stored-bundles.ts";
import { storedAppIdentity, storedStage } from "./stored-named-apps.ts";
import type { Shape } from "./shape.ts";
import { isSameExceptStages } from "../../verdict/bundles/parts.ts";

const text = z.string();
const texts = z.array(text);

const storedApp = z.object({
  identity: storedAppIdentity,
  clusterStage: text.optional(),
  stages: z.array(storedStage).optional(),
  serial: z.number(),
  /** true means that the facts equal the bundle's facts in the stream's last success. */
  ran: z.union([z.literal(true), storedBundleFacts]).optional(),
  landings: texts,
  failure: z
    .object({
      stamp: text,
      versions: text.optional(),
      cause: text,
      harm: z.enum(failureSeverities).optional(),
      clusters: texts.optional(),
      clusterCount: z.number().optional(),
      hasOutage: z.boolean().optional(),
      isEscalated: z.literal(true).optional(),
      expected: texts.optional(),
      isUnheard: z.literal(true).optional(),
    } satisfies Shape<Omit<ReportedFailure, "isUnreported"> & { isUnheard: true }>)
    .transform(({ isUnheard, ...failure }) => ({ ...failure, ...(isUnheard && { isUnreported: isUnheard }) }))
    .optional(),
  underWay: z.object({ stamp: text, cause: text }).optional(),
  warning: z.object({ stamp: text, versions: text.optional(), fault: z.enum(podFailureKinds) }).optional(),
  isReduced: z.literal(true).optional(),
  isGone: z.literal(true).optional(),
} satisfies Shape<ReportedAppRecord>);

export const storedReportedApps = z.object({
  commit: text,
  rolledBackFrom: text,
  forceSyncGeneration: z.number(),
  records: text.transform(inflateJson).pipe(z.array(storedApp)),
} satisfies Shape<ReportedApps>);

type LastRunBundles = readonly BundleFacts[] | undefined;

/** Enough for some 2,000 apps whose versions are stored in their records. The API server rejects a stream at 256 KiB. */
const packedLengthMax = 65_536;

/** A cache, because every save serializes each stream of a Delivery, and most records have not changed. */
const packedCache = new WeakMap<ReportedApps["records"], { readonly ran: LastRunBundles; readonly text: string }>();

/**
 * Serializes the records of apps. `ran` has the bundles of the stream's last success. Nearly every record has the same facts as
 * its bundle there, and such facts are not stored twice.
 */
export function storeReportedApps(apps: ReportedApps, ran: LastRunBundles): unknown {
  const cached = packedCache.get(apps.records);
  const records = cached !== undefined && cached.ran === ran ? cached.text : packRecords([...apps.records.values()], ran);
  packedCache.set(apps.records, { ran, text: records });
  return { ...apps, records };
}

/**
 * Compresses the records, without their versions if the text would be too long. After a restart, the next message about such an
 * app does not show which version it replaces.
 */
function packRecords(records: readonly ReportedAppRecord[], ran: LastRunBundles): string {
  // A record may refer to the bundles of the last success only if those are small enough to be stored.
  const base = new Map(ran === undefined || packBundles(ran) === undefined ? [] : ran.map((it) => [it.name, it]));
  const packWith = (selectFacts: (facts: BundleFacts) => BundleFacts) =>
    deflateJson(
      records.map((it) => ({
        ...it,
        failure: it.failure && storeFailure(it.failure),
        // `true` replaces facts that equal those of the last success.
        ran: it.ran && (isSameExceptStages(it.ran, base.get(it.ran.name)) || selectFacts(it.ran)),
      })),
    );
  const complete = packWith((it) => it);
  return complete.length <= packedLengthMax ? complete : packWith(({ name, revision, digest }) => ({ name, revision, digest }));
}

function storeFailure({ isUnreported, ...failure }: ReportedFailure): unknown {
  return { ...failure, isUnheard: isUnreported };
}

export function restoreReportedApps({ records, ...apps }: z.infer<typeof storedReportedApps>, ran: LastRunBundles): ReportedApps {
  const base = new Map(ran?.map((it) => [it.name, it]));
  const restored = records.map((it): ReportedAppRecord => ({
    ...it,
    ran: it.ran === true ? base.get(it.identity.bundle) : it.ran,
  }));
  return { ...apps, records: new Map(restored.map((it) => [getAppRecordKey(it), it])) };
}
