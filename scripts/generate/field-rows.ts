import { z } from "zod";

/** A row for each field that has no fields of its own, and for each list: name, type, meaning. */
export function fieldRows(schema: z.ZodType, path: string): string[][] {
  const inner = unwrapped(schema);
  const description = schema.description ?? inner.description ?? "";
  if (inner instanceof z.ZodObject) {
    const rows = Object.entries(inner.shape).flatMap(([name, field]) => {
      return fieldRows(field as z.ZodType, path === "" ? name : `${path}.${name}`);
    });
    const isNullable = schema instanceof z.ZodNullable;
    return isNullable ? [[`\`${path}\``, "object or null", description], ...rows] : rows;
  }
  if (inner instanceof z.ZodArray) {
    const item = inner.element as z.ZodType;
    const isOfObjects = unwrapped(item) instanceof z.ZodObject;
    const row = [`\`${path}\``, isOfObjects ? "list of objects" : "list of strings", description];
    return isOfObjects ? [row, ...fieldRows(item, `${path}[]`)] : [row];
  }
  if (inner instanceof z.ZodRecord) return [[`\`${path}\``, "map of strings", description]];
  const type = inner instanceof z.ZodEnum ? inner.options.map((it) => `\`${it || '""'}\``).join(", ") : scalarType(inner);
  return [[`\`${path}\``, type, description]];
}

function unwrapped(schema: z.ZodType): z.ZodType {
  return schema instanceof z.ZodNullable || schema instanceof z.ZodOptional ? (schema.unwrap() as z.ZodType) : schema;
}

function scalarType(schema: z.ZodType): string {
  if (schema instanceof z.ZodNumber) return "integer";
  return schema instanceof z.ZodBoolean ? "boolean" : "string";
}
