import { z } from "zod";
import { commentDataSchema } from "../event-schema/comment-data.ts";
import { filterDataSchema, statusContextSchema, streamDataSchema, templateContextSchema } from "../event-schema/event-data.ts";

/** The static type of a value, with enough detail to check the field names that follow it. */
export type ValueShape =
  /** `values`: the possible values, if the text is an enum. */
  | { readonly kind: "text"; readonly values?: readonly string[] }
  | { readonly kind: "number" | "boolean" | "nothing" }
  | { readonly kind: "list"; readonly item: ValueShape }
  /** `others`: the shape of every key that is not in `fields`, as for labels. */
  | { readonly kind: "object"; readonly fields: ReadonlyMap<string, ValueShape>; readonly others?: ValueShape };

/** The part of JSON Schema that our own schemas become. */
interface JsonSchema {
  readonly type?: string;
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
}

/** The data for templates (core/event-schema/event-data.ts). */
export const contextShape: ValueShape = toValueShape(z.toJSONSchema(templateContextSchema) as JsonSchema);

/** The data for conditions. */
export const eventShape: ValueShape = toValueShape(z.toJSONSchema(filterDataSchema) as JsonSchema);

/** The data for the name of a commit status. */
export const streamShape: ValueShape = toValueShape(z.toJSONSchema(streamDataSchema) as JsonSchema);

/** The data for the description of a commit status. */
export const statusShape: ValueShape = toValueShape(z.toJSONSchema(statusContextSchema) as JsonSchema);

/** The data for the body of a pull request's comment. */
export const commentShape: ValueShape = toValueShape(z.toJSONSchema(commentDataSchema) as JsonSchema);

/** The data for the templates of a webhook's follow-up. `names` are the keys of its `remember`. */
export function buildFollowUpShape(names: readonly string[]): ValueShape {
  const remembered: ValueShape = { kind: "object", fields: new Map(names.map((it) => [it, { kind: "text" }])) };
  return {
    kind: "object",
    fields: new Map([...(contextShape.kind === "object" ? contextShape.fields : []), ["remembered", remembered]]),
  };
}

/** The shape of a field, an item (`.[0]`) or a length; null if there is none of that name. */
export function getFieldShape(shape: ValueShape, name: string): ValueShape | null {
  if (shape.kind === "object") return shape.fields.get(name) ?? shape.others ?? null;
  const hasLength = shape.kind === "list" || shape.kind === "text";
  if (hasLength && name === "length") return { kind: "number" };
  return shape.kind === "list" && /^\d+$/.test(name) ? shape.item : null;
}

/** The shape of the field with this full name, like `gitRepo.name`; null if there is none. */
export function getShapeAtPath(root: ValueShape, name: string): ValueShape | null {
  return name.split(".").reduce<ValueShape | null>((shape, part) => shape && getFieldShape(shape, part), root);
}

/** The names that may follow a value of this shape. */
export function listFieldNames(shape: ValueShape): readonly string[] {
  if (shape.kind === "object") return [...shape.fields.keys()];
  return shape.kind === "list" || shape.kind === "text" ? ["length"] : [];
}

/** Every field of the context by its full name, the shallow ones first: `gitRepo.name`. Items of lists are omitted. */
export function listFullFieldNames(shape: ValueShape): readonly string[] {
  const names: string[] = [];
  const open: { prefix: string; shape: ValueShape }[] = [{ prefix: "", shape }];
  for (let next = open.shift(); next !== undefined; next = open.shift()) {
    if (next.shape.kind !== "object") continue;
    for (const [name, field] of next.shape.fields) {
      names.push(next.prefix + name);
      open.push({ prefix: `${next.prefix}${name}.`, shape: field });
    }
  }
  return names;
}

function toValueShape(schema: JsonSchema): ValueShape {
  const alternative = schema.anyOf?.find((it) => it.type !== "null");
  if (alternative !== undefined) return toValueShape(alternative);
  switch (schema.type) {
    case "object":
      return {
        kind: "object",
        fields: new Map(Object.entries(schema.properties ?? {}).map(([name, it]) => [name, toValueShape(it)])),
        ...(typeof schema.additionalProperties === "object" && { others: toValueShape(schema.additionalProperties) }),
      };
    case "array":
      return { kind: "list", item: toValueShape(schema.items ?? {}) };
    case "integer":
    case "number":
      return { kind: "number" };
    case "boolean":
      return { kind: "boolean" };
    case undefined:
    default:
      return { kind: "text", ...(schema.enum !== undefined && { values: schema.enum }) };
  }
}
