import { printable } from "../../fields/found.ts";
import { objectOf } from "../../fleet/raw-value.ts";
import { limits } from "../../limits.ts";
import { nearest } from "../../text/suggest.ts";
import type { Problem } from "../rule.ts";
import { notificationSchema } from "./resource-schema.ts";

const writtenFields = ["name", "namespace", "labels", "annotations"];
const identityFields = ["generateName", "uid", "resourceVersion", "generation", "selfLink", "managedFields", "ownerReferences"];
const lifecycleFields = ["creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "finalizers"];
/** The fields of Kubernetes' ObjectMeta. */
const knownFields = new Set([...writtenFields, ...identityFields, ...lifecycleFields]);

/** Finds the fields that no object's metadata has. Use it only for files, because a newer API server may add fields. */
export function metadataProblems(raw: unknown): readonly Problem[] {
  const unknown = Object.keys(objectOf(objectOf(raw)["metadata"])).filter((it) => !knownFields.has(it));
  return unknown.slice(0, limits.problemsMax).map((field) => {
    const message = `Unknown field ${printable(field)}. ${remedyFor(field)}`;
    return { code: "UnknownField", path: ["metadata", field], message };
  });
}

function remedyFor(field: string): string {
  if (Object.hasOwn(notificationSchema.shape.spec.shape, field)) return 'It belongs under "spec".';
  if (Object.hasOwn(notificationSchema.shape, field)) return 'It belongs at the same level as "metadata".';
  const meant = nearest(field, knownFields);
  return meant === null ? `Remove it, or use one of ${writtenFields.join(", ")}.` : `Did you mean "${meant}"?`;
}
