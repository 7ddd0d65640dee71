import { z } from "zod";

/** The schema of the value at a path; null if the schema has no such path. */
export function getSchemaAtPath(schema: z.core.$ZodType, path: readonly PropertyKey[]): z.core.$ZodType | null {
  let current: z.core.$ZodType | null = unwrap(schema);
  for (const key of path) {
    if (current === null) return null;
    const next: z.core.$ZodType | null = getChildSchema(current, key);
    current = next === null ? null : unwrap(next);
  }
  return current;
}

/** The fields of an object's schema; null if it is not an object with fields of its own. */
export function getSchemaFields(schema: z.core.$ZodType | null): Readonly<Record<string, z.core.$ZodType>> | null {
  return schema instanceof z.ZodObject ? schema.shape : null;
}

/** True if the field at the path is required in its object. */
export function isFieldRequired(schema: z.core.$ZodType, path: readonly PropertyKey[]): boolean {
  const field = getSchemaFields(getSchemaAtPath(schema, path.slice(0, -1)))?.[String(path.at(-1))];
  return field !== undefined && !z.safeParse(field, undefined).success;
}

/** The fields that an object requires: all of `needed`, or at least one of `choice`. Both are empty if `{}` is valid. */
export function getRequiredFields(
  schema: z.core.$ZodType,
  path: readonly PropertyKey[],
): { readonly needed: readonly string[]; readonly choice: readonly string[] } {
  const object = getSchemaAtPath(schema, path);
  const names = Object.keys(getSchemaFields(object) ?? {});
  const needed = names.filter((it) => isFieldRequired(schema, [...path, it]));
  const isEmptyRejected = object !== null && !z.safeParse(object, {}).success;
  return { needed, choice: needed.length === 0 && isEmptyRejected ? names : [] };
}

function getChildSchema(schema: z.core.$ZodType, key: PropertyKey): z.core.$ZodType | null {
  if (schema instanceof z.ZodObject) {
    const shape: Readonly<Record<string, z.core.$ZodType>> = schema.shape;
    return typeof key === "string" && Object.hasOwn(shape, key) ? (shape[key] ?? null) : null;
  }
  if (schema instanceof z.ZodArray) return schema.element;
  if (schema instanceof z.ZodRecord) return schema.valueType;
  return null;
}

function unwrap(schema: z.core.$ZodType): z.core.$ZodType {
  let current = schema;
  while (current instanceof z.ZodOptional || current instanceof z.ZodNullable) current = current.unwrap();
  return current;
}
