import { safeText } from "../../core/fleet/errors/read-error.ts";
import { patchWithoutValues } from "../../core/fleet/patched-fields.ts";
import { type RawObject, listOf, objectOf } from "../../core/fleet/raw-value.ts";

/** The fields of a status, at any depth, whose texts are names, ids, states or times. */
const plainFields = new Set(
  [
    "apiVersion kind namespace name type status state bundleState gitJobStatus readyClusters readyBundleDeployments",
    "commit pollingCommit webhookCommit version appliedDeploymentID release resourcesSha256Sum",
    "lastUpdateTime lastTransitionTime lastPollingTriggered lastWebhookTime lastSeen startTime completionTime",
  ].flatMap((it) => it.split(" ")),
);

interface Owner {
  readonly kind: string;
  readonly hasSecretValues: boolean;
}

/**
 * Keeps numbers, flags and plain fields. The errors that Signalman reads are kept as it reads them, and a patch keeps its fields.
 * Every other text is left out: Fleet repeats errors in summaries and displays, on objects that do not show what feeds them.
 */
export function stripStatus(status: unknown, { kind, hasSecretValues }: Owner): unknown {
  if (status === undefined) return undefined;
  const entries = (field: string, restore: (entry: RawObject) => RawObject) => {
    const list = objectOf(status)[field];
    return list === undefined ? {} : { [field]: listOf(list).map((it) => ({ ...plainObject(it), ...restore(objectOf(it)) })) };
  };
  return {
    ...plainObject(status),
    ...entries("conditions", ({ type, reason, message }) => {
      const isFromBelow = type === "Ready" && kind !== "Bundle" && kind !== "BundleDeployment";
      const isRead = kind !== "Cluster" && kind !== "ClusterGroup";
      return {
        reason: isRead ? reason : undefined,
        message: (isRead && safeText(message, hasSecretValues || isFromBelow)) || undefined,
      };
    }),
    ...entries("nonReadyStatus", (entry) => {
      const texts = listOf(objectOf(entry["summary"])["message"]);
      const message = texts.map((it) => safeText(it, hasSecretValues || entry["kind"] === "Secret"));
      return { summary: { ...plainObject(entry["summary"]), message } };
    }),
    ...entries("modifiedStatus", ({ patch }) => ({ patch: patchWithoutValues(patch) || undefined })),
  };
}

function plainObject(value: unknown): RawObject {
  return Object.fromEntries(
    Object.entries(objectOf(value)).flatMap(([field, inner]): [string, unknown][] => {
      if (typeof inner === "string") return plainFields.has(field) ? [[field, inner]] : [];
      if (Array.isArray(inner)) return [[field, inner.filter((it) => typeof it === "object").map(plainObject)]];
      return [[field, typeof inner === "object" && inner !== null ? plainObject(inner) : inner]];
    }),
  );
}
