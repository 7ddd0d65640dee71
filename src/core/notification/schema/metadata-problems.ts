import { quotePrintable } from "../../fields/format-value.ts";
import { toObject } from "../../fleet/raw-value.ts";
import { limits } from "../../limits.ts";
import { findClosestMatch } from "../../text/suggest.ts";
import type { Problem } from "../rule.ts";
import { notificationSchema } from "./resource-schema.ts";

const userFields = ["name", "namespace", "labels", "annotations"];
const identityFields = ["generateName", "uid", "resourceVersion", "generation", "selfLink", "managedFields", "ownerReferences"];
const lifecycleFields = ["creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "finalizers"];
/** The fields of Kubernetes' ObjectMeta. */
const knownFields = new Set([...userFields, ...identityFields, ...lifecycleFields]);

/** Finds the fields that no object's metadata has. Use it only for files, because a newer API server may add fields. */
export function findMetadataProblems(raw: unknown): readonly Problem[] {
  const unknown = listUnknownMetadataFields(raw);
  return unknown.slice(0, limits.problemsMax).map((field) => {
    const message = `Unknown field ${quotePrintable(field)}. ${suggestRemedy(field)}`;
    return { code: "UnknownField", path: ["metadata", field], message };
  });
}

export function listUnknownMetadataFields(raw: unknown): readonly string[] {
  return Object.keys(toObject(toObject(raw)["metadata"])).filter((it) => !knownFields.has(it));
}

function suggestRemedy(field: string): string {
  if (Object.hasOwn(notificationSchema.shape.spec.shape, field)) return 'It belongs under "spec".';
  if (Object.hasOwn(notificationSchema.shape, field)) return 'It belongs at the same level as "metadata".';
  const suggestion = findClosestMatch(field, knownFields);
  return suggestion === null ? `Remove it, or use one of ${userFields.join(", ")}.` : `Did you mean "${suggestion}"?`;
}
