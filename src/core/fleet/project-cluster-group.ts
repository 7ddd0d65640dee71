import type { LabelExpression, LabelSelector } from "./label-selector.ts";
import { readMetadata } from "./metadata.ts";
import { type RawObject, toArray, toName, toObject, toStringMap } from "./raw-value.ts";
import type { ClusterGroupRecord } from "./record.ts";

/** The limit for the terms of a ClusterGroup's selector, and for the values of one expression. People write only a few. */
const clusterGroupTermsMax = 1_000;

/** A ClusterGroup of `fleet.cattle.io/v1alpha1`; null if it has no identity. */
export function projectClusterGroup(object: RawObject): ClusterGroupRecord | null {
  const metadata = readMetadata(object);
  if (metadata === null) return null;
  const { uid, namespace, name } = metadata;
  return { kind: "ClusterGroup", uid, namespace, name, selector: parseClusterSelector(toObject(object["spec"])["selector"]) };
}

/** null if the selector is absent or invalid. Fleet ignores such a group, so it has no clusters. */
export function parseClusterSelector(raw: unknown): LabelSelector | null {
  if (raw === undefined || raw === null) return null;
  const { matchLabels, matchExpressions } = toObject(raw);
  const labels = toStringMap(matchLabels);
  const expressions = toArray(matchExpressions).map((it) => parseExpression(toObject(it)));
  if (Object.keys(labels).length + expressions.length > clusterGroupTermsMax || expressions.includes(null)) return null;
  return { matchLabels: labels, matchExpressions: expressions.filter((it) => it !== null) };
}

function parseExpression({ key, operator, values }: RawObject): LabelExpression | null {
  const texts = toArray(values).slice(0, clusterGroupTermsMax).map(toName);
  switch (operator) {
    case "In":
    case "NotIn":
      return texts.length === 0 ? null : { key: toName(key), operator, values: texts };
    case "Exists":
    case "DoesNotExist":
      return texts.length === 0 ? { key: toName(key), operator } : null;
    default:
      return null;
  }
}
