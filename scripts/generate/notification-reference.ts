import { customResources } from "./resources.ts";
import type { StructuralSchema } from "./structural-schema.ts";
import { tableRow } from "./table-row.ts";
import { type FieldRow, withoutRepeats } from "./without-repeats.ts";
import { formerEventsNames } from "../../src/core/notification/schema/former-events.ts";

/** docs/reference/notification.md */
export function notificationReference(): string {
  const [notification, clusterNotification] = customResources;
  if (notification === undefined || clusterNotification === undefined) throw new Error("the resources are not there");
  const own = rowsOf(notification.spec, "spec");
  const known = new Set(own.map(tableRow));
  const clusterOnly = rowsOf(clusterNotification.spec, "spec").filter((it) => !known.has(tableRow(it)));
  return `${introduction}
## Notification

${notification.description}

${table(withoutRepeats(own))}

## ClusterNotification

${clusterNotification.description} A ClusterNotification has the same fields as a Notification, with these differences:

${table(clusterOnly)}

## Status

${table(rowsOf(notification.status ?? {}, "status"))}
`;
}

const introduction = `<!-- Made by \`npm run generate\` from the schema in src/core/notification. Do not edit. -->
# Notification and ClusterNotification

Group \`signalman.dev\`, version \`v1alpha1\`. See [Configuration](configuration.md) for how the fields work together.

Fields in bold are required. A Secret reference has a \`name\` and, where shown, a \`key\`. In a ClusterNotification, it also
requires a \`namespace\`.
`;

function table(rows: readonly FieldRow[]): string {
  return ["| Field | Type | Description |", "|---|---|---|", ...rows.map(tableRow)].join("\n");
}

/** One row a field, parents before their children; the fields that are needed are bold. */
function rowsOf(schema: StructuralSchema, path: string): readonly FieldRow[] {
  const required = (schema["required"] ?? []) as readonly string[];
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    if (formerEventsNames.some((it) => it === name)) return [];
    const fieldPath = `${path}.${name}`;
    const mark = required.includes(name) ? "**" : "";
    const shownPath = `${mark}\`${fieldPath}\`${mark}`;
    const meaning = field.description ?? "";
    if (isDescribedAbove(fieldPath)) return [[shownPath, typeOf(field), `${meaning} ${sameFields}`]];
    if (name === "overridable") return [[shownPath, overridableType, meaning]];
    if (/secretRef$/i.test(name)) return [[shownPath, secretReferenceType(field), meaning]];
    const row = [shownPath, typeOf(field), meaning];
    return [row, ...rowsOf(field, fieldPath), ...(field.items === undefined ? [] : rowsOf(field.items, `${fieldPath}[]`))];
  });
}

/** Its values would repeat the paths of the table above it. */
const overridableType = "list of field paths, such as `webhook.body` or `github.commitStatus.context`";

const sameFields = "Same fields as in `spec`.";

/** A target's `destinations` and `timing` have the same fields as those of the spec, so they are listed only once. */
function isDescribedAbove(path: string): boolean {
  return path === "spec.targets[].destinations" || path === "spec.targets[].timing";
}

/** The introduction explains the fields of a reference, and that a ClusterNotification adds the namespace. */
function secretReferenceType(schema: StructuralSchema): string {
  const names = Object.keys(schema.properties ?? {}).filter((it) => it !== "namespace");
  return `\`{${names.join(", ")}}\``;
}

function typeOf(schema: StructuralSchema): string {
  const values = schema["enum"] as readonly string[] | undefined;
  if (values !== undefined) return values.map((it) => `\`${it}\``).join(", ");
  switch (schema.type) {
    case "array":
      return `list of ${listed(schema.items ?? {})}${bounds(schema, "Items")}`;
    case "object":
      return schema.additionalProperties === undefined
        ? "object"
        : `map of ${listed(schema.additionalProperties as StructuralSchema)}`;
    case "string":
      return isDuration(schema) ? "duration" : "string";
    case "boolean":
      return "boolean";
    default:
      return schema.type ?? (schema["x-kubernetes-int-or-string"] === true ? "integer or string" : "");
  }
}

function listed(item: StructuralSchema): string {
  const type = typeOf(item);
  if (item["enum"] !== undefined) return type;
  return type === "string" ? "strings" : "objects";
}

function bounds(schema: StructuralSchema, what: "Items"): string {
  const max = schema[`max${what}`];
  return max === undefined ? "" : `, at most ${JSON.stringify(max)}`;
}

function isDuration(schema: StructuralSchema): boolean {
  return JSON.stringify(schema["x-kubernetes-validations"] ?? "").includes("duration(self)");
}
