import { z } from "zod";

export interface StructuralSchema {
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, StructuralSchema>>;
  readonly additionalProperties?: StructuralSchema;
  readonly items?: StructuralSchema;
  readonly [keyword: string]: unknown;
}

type JsonSchema = Readonly<Record<string, unknown>>;

/** Keywords that a structural schema accepts unchanged. */
const kept = [
  "description",
  "type",
  "format",
  "enum",
  "required",
  "pattern",
  "minLength",
  "maxLength",
  "minimum",
  "maximum",
  "minItems",
  "maxItems",
  "maxProperties",
  "x-kubernetes-int-or-string",
  "x-kubernetes-list-type",
  "x-kubernetes-list-map-keys",
  "x-kubernetes-validations",
];
/**
 * Keys of zod's schema that Kubernetes handles differently. It prunes or rejects unknown fields, depending on `fieldValidation`,
 * and it does not check the keys of maps.
 */
const dropped = new Set(["$schema", "additionalProperties", "propertyNames", "const", "properties", "items", "id"]);

/**
 * Converts a zod schema to the structural OpenAPI schema that a CustomResourceDefinition requires. Throws on a construct that has
 * no structural form (a union, a reference), so write the schema without those.
 */
export function structuralSchema(schema: z.ZodType): StructuralSchema {
  return structural(z.toJSONSchema(schema, { reused: "inline", io: "input" }), "");
}

function structural(schema: JsonSchema, path: string): StructuralSchema {
  for (const keyword of Object.keys(schema)) {
    if (!kept.includes(keyword) && !dropped.has(keyword))
      throw new Error(`${path || "the schema"}: "${keyword}" has no structural form`);
  }
  const { properties, items, additionalProperties } = schema as { properties?: Record<string, JsonSchema> } & JsonSchema;
  return {
    ...Object.fromEntries(kept.filter((it) => schema[it] !== undefined).map((it) => [it, schema[it]])),
    ...("const" in schema && { enum: [schema["const"]] }),
    ...(properties !== undefined &&
      Object.keys(properties).length > 0 && {
        properties: Object.fromEntries(
          Object.entries(properties).map(([name, it]) => [name, structural(it, `${path}.${name}`)] as const),
        ),
      }),
    ...(isSchema(items) && { items: structural(items, `${path}[]`) }),
    ...(isSchema(additionalProperties) && { additionalProperties: structural(additionalProperties, `${path}{}`) }),
  };
}

/** `false` (no other fields) and `{}` (any) do not count as schemas. */
function isSchema(value: unknown): value is JsonSchema {
  return typeof value === "object" && value !== null && Object.keys(value).length > 0;
}
