import { sanitizeError } from "../../core/fleet/errors/read-error.ts";
import { stripPatchValues } from "../../core/fleet/patched-fields.ts";
import { type RawObject, toArray, toObject } from "../../core/fleet/raw-value.ts";

/** The fields of a status, at any depth, whose texts are names, ids, states or times. */
const plainFields = new Set(
  [
    "apiVersion kind namespace name type status state bundleState gitJobStatus readyClusters readyBundleDeployments",
    "commit pollingCommit webhookCommit version appliedDeploymentID release resourcesSha256Sum",
    "lastUpdateTime lastTransitionTime lastPollingTriggered lastWebhookTime lastSeen startTime completionTime",
  ].flatMap((it) => it.split(" ")),
);

interface StripOptions {
  readonly kind: string;
  readonly mayQuoteSecret: boolean;
}

/**
 * Keeps numbers, flags and plain fields. The errors that Signalman reads are kept in the form in which it reads them, and a patch
 * keeps its field names. All other text is omitted: Fleet repeats errors in summary and display fields, on objects that do not
 * show whether their values come from a Secret.
 */
export function stripStatus(status: unknown, { kind, mayQuoteSecret }: StripOptions): unknown {
  if (status === undefined) return undefined;
  const stripList = (field: string, restore: (entry: RawObject) => RawObject) => {
    const list = toObject(status)[field];
    return list === undefined
      ? {}
      : { [field]: toArray(list).map((it) => ({ ...keepPlainFields(it), ...restore(toObject(it)) })) };
  };
  return {
    ...keepPlainFields(status),
    ...stripList("conditions", ({ type, reason, message }) => {
      const isAggregated = type === "Ready" && kind !== "Bundle" && kind !== "BundleDeployment";
      const isRead = kind !== "Cluster" && kind !== "ClusterGroup";
      return {
        reason: isRead ? reason : undefined,
        message: (isRead && sanitizeError(message, mayQuoteSecret || isAggregated)) || undefined,
      };
    }),
    ...stripList("nonReadyStatus", (entry) => {
      const texts = toArray(toObject(entry["summary"])["message"]);
      const message = texts.map((it) => sanitizeError(it, mayQuoteSecret || entry["kind"] === "Secret"));
      return { summary: { ...keepPlainFields(entry["summary"]), message } };
    }),
    ...stripList("modifiedStatus", ({ patch }) => ({ patch: stripPatchValues(patch) || undefined })),
  };
}

function keepPlainFields(value: unknown): RawObject {
  return Object.fromEntries(
    Object.entries(toObject(value)).flatMap(([field, inner]): [string, unknown][] => {
      if (typeof inner === "string") return plainFields.has(field) ? [[field, inner]] : [];
      if (Array.isArray(inner)) return [[field, inner.filter((it) => typeof it === "object").map(keepPlainFields)]];
      return [[field, typeof inner === "object" && inner !== null ? keepPlainFields(inner) : inner]];
    }),
  );
}
